// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** An answer that browsers must not store, and that may not load from or into other sites. */
public final class Response {
  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
          + " base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
          + " require-trusted-types-for 'script'";

  /** The form of RFC 9110, which unlike that of RFC 1123 has two digits for every day. */
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM uuuu HH:mm:ss 'GMT'", Locale.ENGLISH)
          .withZone(ZoneOffset.UTC);

  private final FullHttpResponse message;
  private long delayMillis;

  /** An answer with a body in UTF-8, which is not copied. */
  public Response(HttpResponseStatus status, String type, byte[] body) {
    message =
        new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, Unpooled.wrappedBuffer(body));
    message
        .headers()
        .set("Content-Type", type + "; charset=utf-8")
        .set("Content-Length", body.length)
        .set("Cache-Control", "no-store")
        .set("Content-Security-Policy", POLICY)
        .set("Cross-Origin-Resource-Policy", "same-origin")
        .set("X-Content-Type-Options", "nosniff");
  }

  /** One line of text. */
  public static Response text(HttpResponseStatus status, String line) {
    return new Response(status, "text/plain", (line + "\n").getBytes(UTF_8));
  }

  public static Response notFound() {
    return text(HttpResponseStatus.NOT_FOUND, "there is no such page");
  }

  /** Sets a header. */
  public Response with(String header, String value) {
    message.headers().set(header, value);
    return this;
  }

  /** Has it sent that much later. */
  Response delayedBy(long millis) {
    delayMillis = millis;
    return this;
  }

  long delayMillis() {
    return delayMillis;
  }

  FullHttpResponse message(boolean withBody, boolean keepAlive) {
    message.headers().set("Date", DATE.format(Instant.now()));
    HttpUtil.setKeepAlive(message, keepAlive);
    return withBody ? message : message.replace(Unpooled.EMPTY_BUFFER);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.SocketFactory;

/** A reply to a request whose headers are the test's own; the JDK's client refuses to set Host. */
public record RawHttp(int status, String head, String body) {
  /** Sends one GET to loopback. */
  public static RawHttp get(SocketFactory sockets, int port, String path, String... headers)
      throws IOException {
    String given = Stream.of(headers).map(each -> each + "\r\n").collect(Collectors.joining());
    String host = given.contains("Host:") ? "" : "Host: 127.0.0.1:" + port + "\r\n";
    return send(
        sockets,
        port,
        "GET " + path + " HTTP/1.1\r\nConnection: close\r\n" + host + given + "\r\n");
  }

  /** Sends any text, and reads until the node closes. */
  public static RawHttp send(SocketFactory sockets, int port, String request) throws IOException {
    try (Socket socket = sockets.createSocket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write(request.getBytes(UTF_8));
      String[] parts =
          new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1)
              .split("\r\n\r\n", 2);
      return new RawHttp(Integer.parseInt(parts[0].substring(9, 12)), parts[0], parts[1]);
    }
  }

  public Doc json() {
    assertThat(status).as(body).isEqualTo(200);
    return Json.parse(body);
  }

  /** The code of the command's error; 0 for none. */
  public int code() {
    return json().has("code") ? json().get("code").int32() : 0;
  }
}

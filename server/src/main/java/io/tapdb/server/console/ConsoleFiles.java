// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.console;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.tapdb.server.http.Request;
import io.tapdb.server.http.Response;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/** The files of the page and its libraries. They have no data of the node, and need no login. */
public final class ConsoleFiles {
  private static final String LIBRARIES = "/lib/";
  private static final Pattern PATH = Pattern.compile("(?:/[\\w-]+){1,4}\\.(\\w+)");
  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html", "js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");

  private final Map<String, Content> loaded = new ConcurrentHashMap<>();

  /** The file at the path of a request. */
  public Response answer(Request request) {
    String path = request.path().equals("/") ? "/index.html" : request.path();
    Matcher name = PATH.matcher(path);
    String type = name.matches() ? TYPES.get(name.group(1)) : null;
    Content content = type == null ? null : loaded.computeIfAbsent(path, ConsoleFiles::load);
    return content == null ? Response.notFound() : content.answer(request, type);
  }

  private static Content load(String path) {
    try (InputStream in =
        path.startsWith(LIBRARIES)
            ? library(path.substring(LIBRARIES.length()))
            : ConsoleFiles.class.getResourceAsStream(path.substring(1))) {
      return in == null ? null : new Content(in.readAllBytes());
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static InputStream library(String name) throws IOException {
    Properties places = new Properties();
    try (InputStream in = ConsoleFiles.class.getResourceAsStream("libraries.properties")) {
      places.load(in);
    }
    String place = places.getProperty(name);
    return place == null ? null : ConsoleFiles.class.getResourceAsStream("/" + place);
  }

  /** A file, compressed once. */
  private static final class Content {
    private static final Pattern GZIP = Pattern.compile("\\bgzip\\b(?! *; *q=0[.0 ]*(,|$))");

    private final byte[] plain;
    private final byte[] compressed;
    private final String tag;

    Content(byte[] plain) throws IOException {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      try (OutputStream gzip = new GZIPOutputStream(bytes)) {
        gzip.write(plain);
      }
      this.plain = plain;
      this.compressed = bytes.toByteArray();
      this.tag = "W/\"" + UUID.nameUUIDFromBytes(plain) + "\"";
    }

    Response answer(Request request, String type) {
      // the encoder leaves out the body of a 304
      HttpResponseStatus status =
          request.header("If-None-Match").contains(tag)
              ? HttpResponseStatus.NOT_MODIFIED
              : HttpResponseStatus.OK;
      Response response =
          GZIP.matcher(request.header("Accept-Encoding")).find()
              ? new Response(status, type, compressed).with("Content-Encoding", "gzip")
              : new Response(status, type, plain);
      return response
          .with("ETag", tag)
          .with("Cache-Control", "no-cache")
          .with("Vary", "Accept-Encoding");
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/** As much of S3 as a store uses, on loopback, with short pages and with faults on request. */
final class FakeS3 implements AutoCloseable {
  static final String BUCKET = "bucket";
  private static final int PAGE = 10;

  /** A refusal: the status, and the code in the body. */
  record Refusal(int status, String code) {}

  final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();

  /** The storage class that all objects are listed with. */
  volatile String storageClass = "STANDARD";

  /** The keys of unfinished multipart uploads, by their ids. */
  final Map<String, String> uploads = new ConcurrentHashMap<>();

  /** The headers of all requests. */
  final List<Map<String, List<String>>> headers = new CopyOnWriteArrayList<>();

  /** Refuses a request before its content is read, or returns null. */
  volatile Function<HttpExchange, Refusal> fault = exchange -> null;

  /** After so many bytes, the connection of a download breaks. */
  volatile int downloadBytes = Integer.MAX_VALUE;

  private final NavigableMap<String, byte[]> parts = new ConcurrentSkipListMap<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpServer server;

  FakeS3() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(threads);
    server.createContext("/", this::serve);
    server.start();
  }

  String endpoint() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      headers.add(exchange.getRequestHeaders());
      Refusal refusal = fault.apply(exchange);
      if (refusal != null) {
        refuse(exchange, refusal.status(), refusal.code());
        return;
      }
      byte[] content = exchange.getRequestBody().readAllBytes();
      String checksum = exchange.getRequestHeaders().getFirst("x-amz-checksum-crc32");
      String path = exchange.getRequestURI().getPath();
      if (!path.startsWith("/" + BUCKET)) {
        refuse(exchange, 404, "NoSuchBucket");
      } else if (checksum != null && !checksum.equals(checksumOf(content))) {
        refuse(exchange, 400, "BadDigest");
      } else {
        serve(exchange, path.replaceFirst("/" + BUCKET + "/?", ""), queryOf(exchange), content);
      }
    }
  }

  private void serve(HttpExchange exchange, String key, Map<String, String> query, byte[] content)
      throws IOException {
    String method = exchange.getRequestMethod();
    if (query.containsKey("list-type")) {
      list(exchange, query.get("prefix"), query.getOrDefault("continuation-token", ""));
    } else if (query.containsKey("uploads") && method.equals("GET")) {
      String all =
          uploads.entrySet().stream()
              .map(
                  each ->
                      tag("Upload", tag("Key", each.getValue()) + tag("UploadId", each.getKey())))
              .collect(Collectors.joining());
      reply(exchange, 200, tag("ListMultipartUploadsResult", all));
    } else if (query.containsKey("uploads")) {
      String id = UUID.randomUUID().toString();
      uploads.put(id, key);
      reply(exchange, 200, tag("InitiateMultipartUploadResult", tag("UploadId", id)));
    } else if (query.containsKey("uploadId")) {
      multipart(exchange, query.get("uploadId"), query.get("partNumber"), content);
    } else if (method.equals("PUT")) {
      store(exchange, key, content, "");
    } else if (method.equals("DELETE")) {
      objects.remove(key);
      reply(exchange, 204, "");
    } else {
      download(exchange, objects.get(key));
    }
  }

  private void multipart(HttpExchange exchange, String id, String number, byte[] content)
      throws IOException {
    String key = number == null ? uploads.remove(id) : uploads.get(id);
    if (key == null) {
      refuse(exchange, 404, "NoSuchUpload");
    } else if (number != null) {
      parts.put(id + number, content);
      reply(exchange, 200, "");
    } else if (exchange.getRequestMethod().equals("DELETE")) {
      reply(exchange, 204, "");
    } else {
      ByteArrayOutputStream whole = new ByteArrayOutputStream();
      parts.subMap(id, id + "~").values().forEach(whole::writeBytes);
      store(exchange, key, whole.toByteArray(), tag("CompleteMultipartUploadResult", ""));
    }
  }

  private void store(HttpExchange exchange, String key, byte[] content, String result)
      throws IOException {
    if (exchange.getRequestHeaders().containsKey("If-None-Match") && objects.containsKey(key)) {
      refuse(exchange, 412, "PreconditionFailed");
    } else {
      objects.put(key, content);
      reply(exchange, 200, result);
    }
  }

  private void list(HttpExchange exchange, String prefix, String after) throws IOException {
    List<String> keys =
        objects.tailMap(after, false).keySet().stream()
            .filter(key -> key.startsWith(prefix) && key.indexOf('/', prefix.length()) < 0)
            .toList();
    StringBuilder page = new StringBuilder(tag("IsTruncated", keys.size() > PAGE));
    for (String key : keys.subList(0, Math.min(PAGE, keys.size()))) {
      page.append(
          tag(
              "Contents",
              tag("Key", key)
                  + tag("Size", objects.get(key).length)
                  + tag("StorageClass", storageClass)
                  + tag("LastModified", Instant.EPOCH)));
    }
    if (keys.size() > PAGE) {
      page.append(tag("NextContinuationToken", keys.get(PAGE - 1)));
    }
    reply(exchange, 200, tag("ListBucketResult", page));
  }

  private void download(HttpExchange exchange, byte[] object) throws IOException {
    if (object == null) {
      refuse(exchange, 404, "NoSuchKey");
      return;
    }
    String range = exchange.getRequestHeaders().getFirst("Range");
    int from = range == null ? 0 : Integer.parseInt(range.replaceAll("\\D", ""));
    if (range != null) {
      exchange
          .getResponseHeaders()
          .add("Content-Range", "bytes " + from + "-" + (object.length - 1) + "/" + object.length);
    }
    exchange.sendResponseHeaders(
        range == null ? 200 : 206, object.length == 0 ? -1 : object.length - from);
    exchange.getResponseBody().write(object, from, Math.min(downloadBytes, object.length - from));
    if (downloadBytes < object.length - from) {
      exchange.getResponseBody().flush();
      throw new IOException("the connection breaks");
    }
  }

  private static Map<String, String> queryOf(HttpExchange exchange) {
    Map<String, String> query = new HashMap<>();
    for (String pair :
        Objects.toString(exchange.getRequestURI().getRawQuery(), "").split("&", -1)) {
      String[] sides = pair.split("=", 2);
      query.put(sides[0], sides.length == 1 ? "" : URLDecoder.decode(sides[1], UTF_8));
    }
    return query;
  }

  private static String checksumOf(byte[] content) {
    CRC32 crc = new CRC32();
    crc.update(content);
    return Base64.getEncoder()
        .encodeToString(ByteBuffer.allocate(4).putInt((int) crc.getValue()).array());
  }

  private static String tag(String name, Object content) {
    return "<" + name + ">" + content + "</" + name + ">";
  }

  private static void refuse(HttpExchange exchange, int status, String code) throws IOException {
    reply(exchange, status, tag("Error", tag("Code", code) + tag("Message", "it is so")));
  }

  private static void reply(HttpExchange exchange, int status, String body) throws IOException {
    byte[] bytes = body.getBytes(UTF_8);
    exchange.getResponseHeaders().add("ETag", "\"1\"");
    exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
    if (bytes.length > 0) {
      exchange.getResponseBody().write(bytes);
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}

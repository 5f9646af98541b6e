// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The routes that a node's HTTP port answers. It does not list them, so each is tried. */
final class RouteNames {
  private static final String API = "server/src/main/java/io/tapdb/server/console/ConsoleApi.java";
  private static final Pattern SOURCE = Pattern.compile("\\(\\s*\"(\\w+)\",\\s*\"\\{");

  private RouteNames() {}

  /** Those of the released routes, and of the ones in the source code, that answer. */
  static Set<String> today(int port, Set<String> released)
      throws IOException, InterruptedException {
    Set<String> tried = new TreeSet<>(released);
    tried.addAll(List.of("/", "/live", "/ready", "/metrics", "/api/none"));
    SOURCE
        .matcher(Files.readString(Released.ROOT.resolve(API)))
        .results()
        .forEach(source -> tried.add("/api/" + source.group(1)));
    Set<String> answering = new TreeSet<>();
    try (HttpClient client = HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build()) {
      for (String route : tried) {
        HttpRequest get =
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + route)).build();
        if (client.send(get, HttpResponse.BodyHandlers.discarding()).statusCode() == 200) {
          answering.add(route);
        }
      }
    }
    assertThat(answering).doesNotContain("/api/none");
    return answering;
  }
}

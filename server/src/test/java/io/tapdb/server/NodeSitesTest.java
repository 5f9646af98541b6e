// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.server.http.HttpListener;
import io.tapdb.server.http.RawHttp;
import io.tapdb.testkit.Eventually;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.zip.GZIPInputStream;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a set of one without access control serves by HTTP. */
final class NodeSitesTest {
  @TempDir static Path directory;
  private static RunningServer server;
  private static RawClient client;
  private static HttpListener listener;
  private static int port;

  @BeforeAll
  static void start() throws IOException {
    server = RunningServer.startSet(directory);
    client = server.client();
    listener =
        new HttpListener(
            new NodeSites(server.node(), List.of("db1")).whole(),
            Optional.empty(),
            server.node().log());
    port =
        listener.listen(
            List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)), "--httpPort");
  }

  @AfterAll
  static void stop() throws IOException {
    listener.close();
    client.close();
    server.close();
  }

  private static RawHttp get(String path, String... headers) throws IOException {
    return RawHttp.get(SocketFactory.getDefault(), port, path, headers);
  }

  @Test
  void theMetricsAndTheConsoleShowAWriteBlock() throws IOException {
    String stopped = "tapdb_writes_stopped{reason=\"writesBlocked\"} ";
    client.run("admin", Json.parse("{setUserWriteBlockMode: 1, global: true}"));
    try {
      assertThat(get("/metrics").body())
          .contains(stopped + "1.0", "tapdb_healthy 0.0")
          .contains("tapdb_health_problems{problem=\"writesBlocked\"} 1.0");
      assertThat(get("/api/health").body()).containsPattern("\"writesStopped\": ?true");
    } finally {
      client.run("admin", Json.parse("{setUserWriteBlockMode: 1, global: false}"));
    }
    assertThat(get("/metrics").body())
        .contains(stopped + "0.0", "tapdb_healthy 1.0")
        .contains("tapdb_comparison_differences 0.0", "tapdb_comparison_age_seconds NaN")
        .doesNotContain("tapdb_health_problems{");
  }

  @Test
  void theMetricsHaveDurationsErrorsPausesAndJobs() throws IOException {
    String job =
        "{_id: 'nightly', at: '22:30', run: {cloneCollection: 'a.b', from: 'a.absent', drop: true}}";
    client.run("config", Json.parse("{insert: 'jobs', documents: [" + job + "]}"));
    client.run("admin", Json.parse("{runJob: 'nightly'}"));
    client.run("test", Json.parse("{insert: 'twice', documents: [{_id: 1}, {_id: 1}]}"));
    client.run("test", Json.parse("{insert: 'twice', documents: [{}], writeConcern: {w: 2}}"));
    // pauses count from the first scrape on
    assertThat(get("/metrics").status()).isEqualTo(200);
    System.gc();

    Eventually.passes(
        () ->
            assertThat(get("/metrics").body())
                .contains(
                    "tapdb_request_duration_seconds_bucket{type=\"writes\",le=\"+Inf\"} ",
                    "tapdb_errors_by_code_total{code=\"11000\",kind=\"write\",name=\"DuplicateKey\"} 1.0",
                    "tapdb_errors_by_code_total{code=\"100\",kind=\"writeConcern\",",
                    "tapdb_job_failed{name=\"nightly\"} 1.0",
                    "tapdb_job_running{name=\"nightly\"} 0.0",
                    "jvm_gc_pause_seconds_bucket{"));
  }

  @Test
  void everyViewHasItsData() throws IOException {
    for (String name :
        List.of(
            "login",
            "status",
            "config",
            "health",
            "samples",
            "day?after=1",
            "events?after=1",
            "errors",
            "node",
            "tls",
            "bottleneck",
            "processes",
            "queries",
            "queries?window=5m&sort=calls",
            "sizes?contains=%00%22%C3",
            "links",
            "backups",
            "undo",
            "jobs",
            "jobRuns")) {
      assertThat(get("/api/" + name).code()).as(name).isZero();
    }
    assertThat(get("/api/cluster").code()).isEqualTo(76);
    assertThat(get("/api/queries?window=%22x").code()).isEqualTo(2);
    assertThat(get("/api/events?after=x").status()).isEqualTo(400);
    for (String absent :
        List.of("/api/shutdown", "/ConsoleApi.class", "/../a.js", "/a.js", "/lib/a.js")) {
      assertThat(get(absent).status()).as(absent).isEqualTo(404);
    }
  }

  @Test
  void filesAreCompressedAndSentOnlyOnce() throws IOException {
    RawHttp page = get("/");
    assertThat(page.head()).contains("text/html", "Content-Security-Policy: default-src 'none'");
    byte[] packed =
        get("/", "Accept-Encoding: br, gzip").body().getBytes(StandardCharsets.ISO_8859_1);
    assertThat(new GZIPInputStream(new ByteArrayInputStream(packed)))
        .hasBinaryContent(page.body().getBytes(StandardCharsets.ISO_8859_1));
    RawHttp again = get("/", page.head().replaceFirst("(?s).*ETag(: \\S+).*", "If-None-Match$1"));
    assertThat(again.status()).isEqualTo(304);
    assertThat(again.body()).isEmpty();
  }

  @Test
  void anotherSiteMayOnlyLinkToThePage() throws IOException {
    String other = "Sec-Fetch-Site: cross-site";
    assertThat(get("/", other, "Sec-Fetch-Dest: document").status()).isEqualTo(200);
    assertThat(get("/", other, "Sec-Fetch-Dest: iframe").status()).isEqualTo(403);
    assertThat(get("/api/status", other, "Sec-Fetch-Dest: document").status()).isEqualTo(403);
  }

  @ParameterizedTest
  @CsvSource({
    "Host: localhost:1, 200",
    "Host: DB1., 200",
    "Host: [::1]:1, 200",
    "Host: 10.1.2.3:1, 200",
    "Host: other.example, 403",
    "Host: 127.0.0.1.other.example:1, 403",
    "Host:, 403",
    "Origin: http://other.example, 403",
    "Origin: http://127.0.0.1:1, 403",
    "Origin: null, 403",
    "Sec-Fetch-Site: same-origin, 200",
    "Sec-Fetch-Site: same-site, 403",
    "Sec-Fetch-Site: cross-site, 403"
  })
  void otherSitesAndNamesGetOnlyProbes(String header, int status) throws IOException {
    assertThat(get("/api/status", header).status()).isEqualTo(status);
    assertThat(get("/ready", header).body()).isEqualTo("ready\n");
  }

  @Test
  void transactionsStreamsAndSlowOperationsAreShown() throws IOException {
    client.ok("{profile: 0, slowms: 0}");
    client.ok("{insert: 'watched', documents: [{}]}");
    client.ok("{aggregate: 'watched', pipeline: [{$changeStream: {}}], cursor: {}}");
    client.ok(
        "{find: 'watched', lsid: {id: {$uuid: '00112233-4455-6677-8899-aabbccddeeff'}},"
            + " autocommit: false, startTransaction: true, txnNumber: {$numberLong: '1'}}");
    assertThat(get("/api/jobs").code()).isZero();
    client.ok("{profile: 0, slowms: 100}");
    Doc now = get("/api/now").json();
    assertThat(now.get("streams").toString()).contains("watched", "lagSeconds");
    assertThat(now.get("transactions").doc().size()).isOne();
    assertThat(now.get("operations").toString()).doesNotContain("currentOp");
    assertThat(get("/api/slow").body())
        .contains("\"find\":\"watched\"", "\"insert\":\"watched\"")
        .doesNotContain("\"find\":\"jobs\"");
  }

  @Test
  void aWriteBehindALockSaysWhatItWaitsFor() throws Exception {
    try (RawClient writer = server.client()) {
      client.run("admin", Json.parse("{fsync: 1, lock: true}"));
      CompletableFuture<Doc> written =
          CompletableFuture.supplyAsync(() -> writer.ok("{insert: 'held', documents: [{}]}"));
      try {
        Eventually.passes(
            () -> assertThat(get("/api/now").body()).contains("\"waitingFor\":\"fsyncLocked\""));
      } finally {
        client.run("admin", Json.parse("{fsyncUnlock: 1}"));
      }
      assertThat(written.get().get("n").int32()).isOne();
    }
  }

  @Test
  void theCommandOfAFindingMendsIt() throws IOException {
    client.run("admin", Json.parse("{fsync: 1, lock: true}"));
    Doc finding = get("/api/health").json().get("problems").doc().documents().getFirst();
    client.run(
        "admin", Json.parse(finding.get("command").string().replaceAll(".*\\((.*)\\).*", "$1")));
    assertThat(get("/api/health").body()).doesNotContain("fsyncLocked");
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tapdb.driver.TapDatabase;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import io.tapdb.perf.node.ChildProcess;
import io.tapdb.perf.set.SetAccess;
import io.tapdb.perf.set.SetShape;
import io.tapdb.perf.set.TemporaryDirectory;
import io.tapdb.perf.set.TestCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.bson.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Measures the CPU time of an idle primary with and without the requests of an open page, by turns.
 * It asks for all views at once, which is more than the page does, and logs in with each request.
 */
@Command(
    name = "console",
    description = "Measures what an open console costs a node with many links.",
    mixinStandardHelpOptions = true)
public final class ConsoleBenchmark implements Callable<Integer> {
  /** What the page asks for, by the seconds between its requests. */
  private static final Map<Integer, List<String>> POLLS =
      Map.of(
          1,
          List.of("status"),
          5,
          List.of("health", "samples", "now"),
          10,
          List.of("events", "slow"),
          15,
          List.of("links", "backups", "jobs", "jobRuns"));

  @Option(names = "--links", description = "number of mirrors (default: 200)")
  private int links = 200;

  @Option(names = "--pairs", description = "pairs of turns, after one to warm up (default: 4)")
  private int pairs = 4;

  @Option(names = "--seconds", description = "length of a turn (default: 15)")
  private int seconds = 15;

  @Mixin private final ReportOptions options = new ReportOptions();

  /** How far the page has read each history. */
  private final Map<String, Object> read = new HashMap<>();

  @Override
  public Integer call() throws IOException, InterruptedException {
    Report report = options.report("console");
    report.fact("links", links);
    try (TemporaryDirectory directory = TemporaryDirectory.of("console");
        TestCluster set =
            TestCluster.start(
                directory.path(),
                SetShape.of(3).withOption("--httpPort", "0"),
                SetAccess.withLogins(directory.path()));
        HttpClient browser = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      int primary = set.awaitPrimary();
      createLinks(set.direct(primary).database("shop"));
      Page page = new Page(browser, address(set.log(primary)), createUser(set, primary));
      measure(set.process(primary), page, report);
    }
    return report.conclude();
  }

  private record Page(HttpClient browser, URI address, String authorization) {}

  private void createLinks(TapDatabase database) {
    for (int i = 0; i < links; i++) {
      database.collection("origin" + i).insertOne(new Document());
      database.runCommand(new Document("create", "mirror" + i).append("mirror", "shop.origin" + i));
    }
  }

  private static String createUser(TestCluster set, int primary) {
    String password = UUID.randomUUID().toString();
    set.admin(
        primary,
        new Document("createUser", "viewer")
            .append("pwd", password)
            .append("roles", List.of("clusterMonitor")));
    return "Basic " + Base64.getEncoder().encodeToString(("viewer:" + password).getBytes(UTF_8));
  }

  private static URI address(Path log) throws IOException {
    String line =
        Files.readAllLines(log).stream()
            .filter(each -> each.contains("Serving HTTP"))
            .findFirst()
            .orElseThrow();
    return URI.create(Document.parse(line).get("attr", Document.class).getString("url"));
  }

  private void measure(ChildProcess node, Page page, Report report)
      throws IOException, InterruptedException {
    var unused = percentOfCore(node, page, POLLS);
    double before = percentOfCore(node, page, Map.of());
    double cost = 0;
    for (int pair = 0; pair < pairs; pair++) {
      double open = percentOfCore(node, page, POLLS);
      double after = percentOfCore(node, page, Map.of());
      report.line(
          String.format(
              Locale.ROOT,
              "closed %.2f, open %.2f, closed %.2f %% of a core",
              before,
              open,
              after));
      // both neighbours count, because a young JVM gets cheaper with each turn
      cost += (open - (before + after) / 2) / pairs;
      before = after;
    }
    report.fact("percentOfCore", cost);
    report.targets().below("an open console: CPU time", 1, cost, " % of a core");
  }

  private double percentOfCore(ChildProcess node, Page page, Map<Integer, List<String>> polls)
      throws IOException, InterruptedException {
    Duration before = node.cpuTime();
    long begun = System.nanoTime();
    for (int second = 0; second < seconds; second++) {
      for (var poll : polls.entrySet()) {
        for (String name : second % poll.getKey() == 0 ? poll.getValue() : List.<String>of()) {
          ask(page, name);
        }
      }
      TimeUnit.NANOSECONDS.sleep(begun + TimeUnit.SECONDS.toNanos(second + 1L) - System.nanoTime());
    }
    return 100.0 * node.cpuTime().minus(before).toNanos() / (System.nanoTime() - begun);
  }

  private void ask(Page page, String name) throws IOException, InterruptedException {
    URI uri = page.address().resolve("api/" + name + "?after=" + read.getOrDefault(name, 0));
    HttpRequest request =
        HttpRequest.newBuilder(uri).header("Authorization", page.authorization()).build();
    Document reply =
        Document.parse(page.browser().send(request, HttpResponse.BodyHandlers.ofString()).body());
    if (reply.containsKey("errmsg")) {
      throw new IOException(uri + " has failed: " + reply.getString("errmsg"));
    }
    read.put(name, reply.getOrDefault("last", 0));
  }
}

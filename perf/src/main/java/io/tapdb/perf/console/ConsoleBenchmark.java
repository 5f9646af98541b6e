// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tapdb.driver.TapDatabase;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import io.tapdb.perf.set.NodeCpu;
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
 * The cost is given with and without the compilers, whose time varies much in a young JVM.
 */
@Command(
    name = "console",
    description = "Measures what an open console costs a node with many links.",
    mixinStandardHelpOptions = true)
public final class ConsoleBenchmark implements Callable<Integer> {
  /** What the page always asks for, with the seconds between its requests. */
  private static final Map<String, Integer> ALWAYS =
      Map.of("status", 1, "health", 10, "events", 10);

  private enum View {
    SET,
    HOUR,
    LINKS,
    BACKUPS,
    NOW
  }

  @Option(
      names = "--view",
      description = "one of ${COMPLETION-CANDIDATES} (default: LINKS, the costliest)")
  private View view = View.LINKS;

  @Option(names = "--links", description = "number of mirrors (default: 200)")
  private int links = 200;

  @Option(names = "--pairs", description = "pairs of turns, after one to warm up (default: 3)")
  private int pairs = 3;

  @Option(names = "--seconds", description = "length of a turn (default: 20)")
  private int seconds = 20;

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
                NodeCpu.withSteadyThreads(SetShape.of(3)).withOption("--httpPort", "0"),
                SetAccess.withLogins(directory.path()));
        HttpClient browser = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      int primary = set.awaitPrimary();
      createLinks(set.direct(primary).database("shop"));
      Page page = new Page(browser, address(set.log(primary)), createUser(set, primary));
      measure(new NodeCpu(set.process(primary).pid()), page, report);
    }
    return report.conclude();
  }

  private record Page(HttpClient browser, URI address, String authorization) {}

  private Map<String, Integer> polls() {
    Map<String, Integer> all = new HashMap<>(ALWAYS);
    all.putAll(
        switch (view) {
          case SET -> Map.of();
          case HOUR -> Map.of("samples", 5);
          case LINKS -> Map.of("links", 20);
          case BACKUPS -> Map.of("backups", 15, "jobs", 15, "jobRuns", 15);
          case NOW -> Map.of("now", 5, "slow", 10);
        });
    return all;
  }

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

  private void measure(NodeCpu node, Page page, Report report)
      throws IOException, InterruptedException {
    var unused = percentOfCore(node, page, polls());
    Cost before = percentOfCore(node, page, Map.of());
    double all = 0;
    double own = 0;
    for (int pair = 0; pair < pairs; pair++) {
      Cost open = percentOfCore(node, page, polls());
      Cost after = percentOfCore(node, page, Map.of());
      report.line("closed " + before + ", open " + open + ", closed " + after);
      // both neighbours count, because a young JVM gets cheaper with each turn
      all += (open.all() - (before.all() + after.all()) / 2) / pairs;
      own += (open.own() - (before.own() + after.own()) / 2) / pairs;
      before = after;
    }
    report.fact("percentOfCore", all);
    report.fact("percentOfCoreWithoutCompilers", own);
    report.targets().below("an open console: CPU time", 1, all, " % of a core");
    report.targets().below("the same without compilers", 1, own, " % of a core");
  }

  /** Percent of a core: of the whole process, and without its compilers. */
  private record Cost(double all, double own) {
    @Override
    public String toString() {
      return String.format(Locale.ROOT, "%.2f %% (%.2f)", all, own);
    }
  }

  private Cost percentOfCore(NodeCpu node, Page page, Map<String, Integer> polls)
      throws IOException, InterruptedException {
    long allBefore = node.withCompilers();
    NodeCpu.Times before = node.now();
    long begun = System.nanoTime();
    for (int second = 0; second < seconds; second++) {
      for (var poll : polls.entrySet()) {
        if (second % poll.getValue() == 0) {
          ask(page, poll.getKey());
        }
      }
      TimeUnit.NANOSECONDS.sleep(begun + TimeUnit.SECONDS.toNanos(second + 1L) - System.nanoTime());
    }
    double percent = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun) / 100.0;
    return new Cost(
        (node.withCompilers() - allBefore) / percent, node.now().since(before).total() / percent);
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

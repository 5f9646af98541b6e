// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.wire;

import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import io.tapdb.perf.node.NodeUnderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.bson.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the memory that idle connections cost a node after their handshake. */
@Command(
    name = "idle",
    description = "Measures the memory of idle connections over the wire protocol.",
    mixinStandardHelpOptions = true)
public final class IdleBenchmark implements Callable<Integer> {
  private static final int WARM_UP_EXCHANGES = 20_000;
  private static final int CONNECTIONS = 5000;
  private static final int MAX_MEGABYTES = 200;

  @Option(names = "--connections", description = "number of connections (default: 5000)")
  private int connections = CONNECTIONS;

  @Mixin private final ReportOptions options = new ReportOptions();

  @Override
  public Integer call() throws IOException {
    Report report = options.report("idle");
    report.fact("connections", connections);
    Path directory = Files.createTempDirectory("tapdb-idle");
    List<MinimalWireClient> lanes = new ArrayList<>();
    byte[] hello =
        MinimalWireClient.message(
            new Document("hello", 1)
                .append("client", new Document("driver", new Document("name", "idle")))
                .append("$db", "admin"));
    try (NodeUnderTest node = NodeUnderTest.start(directory)) {
      try (MinimalWireClient first = new MinimalWireClient(node.port())) {
        // so that one-time allocations of the node are not counted
        for (int i = 0; i < WARM_UP_EXCHANGES; i++) {
          first.exchange(hello);
        }
      }
      long before = node.residentBytes();
      for (int i = 0; i < connections; i++) {
        MinimalWireClient lane = new MinimalWireClient(node.port());
        lanes.add(lane);
        lane.exchange(hello);
      }
      long grown = node.residentBytes() - before;
      report.fact("bytes", grown);
      report.fact("bytesForOne", grown / connections);
      report.line(
          String.format(
              Locale.ROOT,
              "%d idle connections: %d MB more in RAM, %d bytes each",
              connections,
              grown >> 20,
              grown / connections));
      judge(report, grown / (double) (1 << 20));
    } finally {
      for (MinimalWireClient each : lanes) {
        each.close();
      }
      NodeUnderTest.delete(directory);
    }
    return report.conclude();
  }

  private void judge(Report report, double megabytes) {
    String target = "idle connections: more memory for " + CONNECTIONS;
    if (connections == CONNECTIONS) {
      report.targets().atMost(target, MAX_MEGABYTES, megabytes, " MB");
    } else {
      String found = "there were " + connections;
      report.targets().inconclusive(target, "at most " + MAX_MEGABYTES + " MB", found);
    }
  }
}

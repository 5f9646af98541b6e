// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.catalog;

import io.tapdb.driver.TapDatabase;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import io.tapdb.perf.node.NodeUnderTest;
import io.tapdb.perf.set.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.bson.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Compares a node's CPU time for each collection of a large and of a small database. */
@Command(
    name = "collections",
    description =
        "Compares creating, listing, dropping and starting with many and few collections.",
    mixinStandardHelpOptions = true)
public final class CollectionsBenchmark implements Callable<Integer> {
  private static final double GOAL = 2;
  private static final int IN_FLIGHT = 16;

  /** One listing takes less time than the system can measure. */
  private static final int LISTINGS = 10;

  @Option(names = "--many", description = "collections of the large database (default: 100000)")
  private int many = 100_000;

  @Option(names = "--few", description = "collections of the small one (default: 1000)")
  private int few = 1000;

  @Option(names = "--rounds", description = "with few, also as a warm-up (default: 40)")
  private int rounds = 40;

  @Mixin private final ReportOptions options = new ReportOptions();

  @Override
  public Integer call() throws IOException {
    Report report = options.report("collections");
    try (TemporaryDirectory directory = TemporaryDirectory.of("collections")) {
      Path large = directory.path().resolve("many");
      Path small = directory.path().resolve("few");
      try (NodeUnderTest node = NodeUnderTest.start(large)) {
        var unused = measure(node, few, rounds);
        // in this order, what is left to compile counts against the goal
        Map<String, Double> withMany = measure(node, many, 1);
        Map<String, Double> withFew = measure(node, few, rounds);
        withMany.forEach((work, micros) -> judge(report, work, withFew.get(work), micros));
        onEach(node, "create", many);
      }
      try (NodeUnderTest node = NodeUnderTest.start(small)) {
        onEach(node, "create", few);
      }
      judge(report, "start", startMicros(small, few), startMicros(large, many));
    }
    return report.conclude();
  }

  /** Microseconds for one collection, by command. */
  private static Map<String, Double> measure(NodeUnderTest node, int collections, int times) {
    Map<String, Double> costs = new LinkedHashMap<>();
    double all = (double) collections * times;
    Runnable create = () -> onEach(node, "create", collections);
    Runnable list = () -> IntStream.range(0, LISTINGS).forEach(i -> list(node, collections));
    Runnable drop = () -> onEach(node, "drop", collections);
    Runnable dropAll = () -> node.client().database().runCommand(new Document("dropDatabase", 1));
    for (int round = 0; round < times; round++) {
      costs.merge("create", micros(node, create) / all, Double::sum);
      costs.merge("listCollections", micros(node, list) / LISTINGS / all, Double::sum);
      costs.merge("drop", micros(node, drop) / all, Double::sum);
      create.run();
      costs.merge("dropDatabase", micros(node, dropAll) / all, Double::sum);
    }
    return costs;
  }

  private static double micros(NodeUnderTest node, Runnable work) {
    Duration before = node.cpuTime();
    work.run();
    return node.cpuTime().minus(before).toNanos() / 1e3;
  }

  private static double startMicros(Path dbpath, int collections) throws IOException {
    try (NodeUnderTest node = NodeUnderTest.start(dbpath)) {
      Duration used = node.cpuTime();
      list(node, collections);
      return used.toNanos() / 1e3 / collections;
    }
  }

  private static void onEach(NodeUnderTest node, String command, int collections) {
    TapDatabase database = node.client().database();
    for (int from = 0; from < collections; from += IN_FLIGHT) {
      IntStream.range(from, Math.min(collections, from + IN_FLIGHT))
          .mapToObj(i -> database.async().runCommand(new Document(command, "c" + i)))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  private static void list(NodeUnderTest node, int expected) {
    int found = node.client().database().listCollections().size();
    if (found != expected) {
      throw new IllegalStateException(found + " collections are listed, not " + expected);
    }
  }

  private void judge(Report report, String work, double withFew, double withMany) {
    report.line(
        String.format(
            Locale.ROOT,
            "%-16s %,8.1f us each with %,d, %,8.1f us with %,d",
            work,
            withFew,
            few,
            withMany,
            many));
    report.add(
        new Document("name", work)
            .append("microsWithFew", withFew)
            .append("microsWithMany", withMany));
    report.targets().atMost(work + ", many collections to few", GOAL, withMany / withFew, "");
  }
}

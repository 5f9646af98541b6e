// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import io.tapdb.harness.product.MongoDb;
import io.tapdb.harness.product.Product;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures one member that has a database for each of many tenants, in turns with MongoDB. */
@Command(
    name = "tenants",
    description =
        "Measures a member with a database for each tenant, next to the mongod that TAPDB_MONGOD names.",
    mixinStandardHelpOptions = true)
public final class TenantsBenchmark implements Callable<Integer> {
  private static final int THREADS = 8;

  @Option(names = "--tenants", description = "of ten collections each (default: 200)")
  private int count = 200;

  @Option(names = "--alone", description = "without MongoDB, which needs a file for each index")
  private boolean alone;

  @Option(names = "--memory", description = "megabytes of the member (default: 3072)")
  private int memory = 3072;

  @Mixin private final Settings settings = new Settings();
  @Mixin private final ReportOptions options = new ReportOptions();

  @Override
  public Integer call() throws IOException, InterruptedException {
    Report report = options.report("tenants");
    if (!alone && MongoDb.installed().isEmpty()) {
      report.targets().inconclusive(Side.THEIRS, "a comparison", MongoDb.MISSING);
      return report.conclude();
    }
    Tenants tenants = new Tenants(settings.scaled(count));
    report.fact("memoryMegabytes", memory);
    report.fact("tenants", tenants.count());
    report.line(Lines.heading());
    List<Side> sides = new ArrayList<>(List.of(new Side(Side.OURS, Product.TAPDB, 1, memory)));
    if (!alone) {
      sides.add(new Side(Side.THEIRS, MongoDb.installed().orElseThrow(), 1, memory));
    }
    try {
      for (Side side : sides) {
        side.provide(Documents.INSERTS);
      }
      Comparison comparison = new Comparison(sides, settings, report);
      for (Row row : rows(tenants).rows(Pattern.compile(""))) {
        comparison.run(row);
      }
    } finally {
      for (Side side : sides) {
        side.close();
      }
    }
    return report.conclude();
  }

  /** The first row creates what the others need. */
  private Group rows(Tenants tenants) {
    Group group = new Group(tenants.count() + " tenants", 1, settings);
    group.add(
        "create them",
        Row.Unit.SECONDS,
        settings.once(),
        (side, seconds) -> {
          Sample sample = Meter.time(side, () -> tenants.create(side));
          side.servers().settle();
          return sample;
        });
    rate(group, "read by an index", THREADS, tenants::read);
    rate(group, "update under a validator", THREADS, tenants::update);
    rate(group, "grant and revoke a role", 1, tenants::changeUser);
    rate(group, "add and drop a collection", 1, tenants::addAndDrop);
    group.add(
        "listDatabases",
        Row.Unit.SECONDS,
        settings.steady(),
        (side, seconds) -> Meter.repeat(side, 1, seconds, () -> tenants.list(side)));
    group.add(
        "resident memory", Row.Unit.MEGABYTES, settings.once(), (side, any) -> footprint(side));
    group.add(
        "SIGKILL and a start, until a write",
        Row.Unit.SECONDS,
        settings.once(),
        FailureRows.restart(Measure.repeating(Documents.INSERTS, 1, Documents.INSERT)));
    return group;
  }

  private void rate(Group group, String work, int threads, BiConsumer<Side, RandomGenerator> one) {
    group.add(
        work + ", " + Lines.threads(threads),
        Row.Unit.PER_SECOND,
        settings.steady(),
        (side, seconds) ->
            Meter.repeat(
                side, threads, seconds, () -> one.accept(side, ThreadLocalRandom.current())));
  }

  private static Sample footprint(Side side) throws IOException {
    Path descriptors = Path.of("/proc/" + side.servers().process(0).pid() + "/fd");
    try (Stream<Path> files = Files.list(descriptors)) {
      String note = String.format(Locale.ROOT, "%,d open files", files.count());
      return new Sample(Meter.memory(side).cost(), Double.NaN, Double.NaN, note);
    }
  }
}

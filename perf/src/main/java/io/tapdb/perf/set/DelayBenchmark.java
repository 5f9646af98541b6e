// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.driver.TapWriteConcern;
import io.tapdb.harness.load.ClosedLoop;
import io.tapdb.perf.load.Alternation;
import io.tapdb.perf.load.PacedLoad;
import io.tapdb.perf.load.PairedRatio;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.HdrHistogram.Histogram;
import org.bson.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures a set whose members are in different data centres, in turns with no delay. */
@Command(
    name = "delay",
    description = "Measures majority writes, catching up and initial sync with distant members.",
    mixinStandardHelpOptions = true)
public final class DelayBenchmark implements Callable<Integer> {
  private static final String NEAR = "0";
  private static final double MAX_TRIPS = 1.2;
  private static final double MIN_SHARE = 0.8;
  private static final int IN_FLIGHT = 16;

  @Option(names = "--trips", split = ",", description = "round trips in ms (default: 2,40)")
  private List<Integer> trips = List.of(2, 40);

  @Option(names = "--warm-up", description = "seconds of inserts that do not count (default: 60)")
  private double warmUp = 60;

  @Option(names = "--pairs", description = "turns at each distance (default: 3)")
  private int pairs = 3;

  @Option(names = "--seconds", description = "length of a turn of writes (default: 2)")
  private int seconds = 2;

  @Option(names = "--rate", description = "writes a second of a busy set (default: 400)")
  private int rate = 400;

  @Option(names = "--documents", description = "of 1 KiB, to catch up with (default: 200000)")
  private int documents = 200_000;

  @Mixin private final ReportOptions options = new ReportOptions();

  private DistantSet set;
  private Report report;

  @Override
  public Integer call() throws IOException, InterruptedException {
    report = options.report("delay");
    try (TemporaryDirectory directory = TemporaryDirectory.of("delay");
        DistantSet started = new DistantSet(directory.path())) {
      set = started;
      set.initiate();
      writes(new InsertLoad(set.client(), TapWriteConcern.MAJORITY, "inserts"));
      set.catchUp(documents);
      rates("catching up", () -> set.catchUp(documents));
      set.load(5 * documents);
      rates("initial sync", set::initialSync);
    }
    return report.conclude();
  }

  private void writes(InsertLoad load) throws IOException, InterruptedException {
    ClosedLoop.of(IN_FLIGHT, warmUp).run("warm-up", load::insert);
    waits(
        "a lone majority write",
        () -> ClosedLoop.of(1, seconds).run("lone", load::insert).p50Micros() / 1e3);
    waits("one of " + rate + " a second", () -> paced(load));
  }

  /**
   * The median in milliseconds, after as many writes from which the primary learns the distance.
   */
  private double paced(InsertLoad load) throws InterruptedException {
    new PacedLoad(rate, seconds).run(() -> load.insert().join());
    List<Histogram> each = new PacedLoad(rate, seconds).run(() -> load.insert().join());
    each.stream().skip(1).forEach(each.getFirst()::add);
    return each.getFirst().getValueAtPercentile(50) / 1e6;
  }

  private Alternation inTurns(Alternation.Turn turn) throws IOException, InterruptedException {
    Alternation turns = new Alternation().with(NEAR, () -> at(0, turn));
    trips.forEach(trip -> turns.with(trip.toString(), () -> at(trip, turn)));
    return turns.run(pairs);
  }

  private double at(int trip, Alternation.Turn turn) throws IOException, InterruptedException {
    set.roundTrip(trip);
    return turn.measure();
  }

  /** What a write takes without delay stands for its syncs. */
  private void waits(String work, Alternation.Turn millis)
      throws IOException, InterruptedException {
    Alternation turns = inTurns(millis);
    for (int trip : trips) {
      double waited = (turns.median(String.valueOf(trip)) - turns.median(NEAR)) / trip;
      String name = show(work, trip, turns, "ms");
      report.add(new Document("name", name).append("roundTrips", waited));
      report.targets().atMost(name, MAX_TRIPS, waited, " round trips more");
    }
  }

  private void rates(String work, Alternation.Turn time) throws IOException, InterruptedException {
    Alternation turns = inTurns(time);
    for (int trip : trips) {
      PairedRatio share = turns.ratio(NEAR, String.valueOf(trip));
      String name = show(work, trip, turns, "s");
      report.line("  share of the rate without delay: " + share);
      report.add(share.toDocument(name));
      share.judgeAtLeast(report.targets(), name, MIN_SHARE);
    }
  }

  private String show(String work, int trip, Alternation turns, String unit) {
    String name = work + ", " + trip + " ms apart";
    report.line(
        String.format(
            Locale.ROOT,
            "%-45s %8.2f %s, without delay %.2f",
            name,
            turns.median(String.valueOf(trip)),
            unit,
            turns.median(NEAR)));
    return name;
  }
}

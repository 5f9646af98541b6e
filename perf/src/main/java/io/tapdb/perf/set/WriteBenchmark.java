// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.perf.load.Alternation;
import io.tapdb.perf.load.PairedRatio;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import io.tapdb.perf.query.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures writes into a set of three members, in turns with PostgreSQL and two standbys. */
@Command(
    name = "writes",
    description = "Measures writes into a set of three, next to PostgreSQL with two standbys.",
    mixinStandardHelpOptions = true)
public final class WriteBenchmark implements Callable<Integer> {
  private static final SetShape THREE = SetShape.of(3);
  private static final int MANY = 64;
  private static final int COLD_TURNS = 4;

  /** PostgreSQL has nothing to compile, so its warm-up is this many turns. */
  private static final int POSTGRES_WARM_UP = 2;

  private static final double MAX_MICROS = 200;
  private static final String TAPDB = "TapDB";
  private static final String POSTGRES = "PostgreSQL";
  private static final String OFFICIAL = "MongoDB's driver";
  private static final String OWN = "TapDB's driver";
  private static final String MICROS = ": members' CPU time an insert";

  @Option(
      names = "--parts",
      split = ",",
      description = "what to measure: ${COMPLETION-CANDIDATES} (default: all)")
  private Set<Part> parts = EnumSet.allOf(Part.class);

  @Option(names = "--cold", description = "seconds of inserts into a new set (default: 12)")
  private double cold = 12;

  @Option(names = "--warm-up", description = "seconds of each kind of inserts (default: 30)")
  private double warmUp = 30;

  @Option(names = "--pairs", description = "turns of inserts on each side (default: 10)")
  private int pairs = 10;

  @Option(names = "--seconds", description = "length of such a turn (default: 1)")
  private double seconds = 1;

  @Option(names = "--documents", description = "of the bulk load (default: 1210000)")
  private int documents = 1_210_000;

  @Option(names = "--warm-up-documents", description = "of a load before it (default: 400000)")
  private int warmUpDocuments = 400_000;

  @Option(names = "--builds", description = "of the index on each side (default: 3)")
  private int builds = 3;

  @Mixin private final ReportOptions options = new ReportOptions();

  private Report report;
  private PostgresBulkTarget postgres;

  /** The parts of the benchmark. Inserts have 1 KiB and wait for a majority, or for a standby. */
  enum Part {
    /** Inserts into a set that has just started, with 1 and with 16 in flight. */
    COLD,
    /** Inserts into a warm set, one at a time. */
    SINGLE,
    /** Inserts through the official MongoDB driver with 64 threads. */
    MONGODB,
    /** A bulk load until all members are equal. */
    BULK,
    /** An index on the documents of that load, until all members have it. */
    INDEX
  }

  @Override
  public Integer call() throws IOException, InterruptedException, SQLException {
    report = options.report("writes");
    Optional<Path> programs = PostgresServer.installed();
    if (programs.isEmpty()) {
      report.targets().inconclusive("all writes", "ratios", PostgresServer.MISSING);
      return report.conclude();
    }
    try (PostgresBulkTarget servers = new PostgresBulkTarget(programs.get())) {
      postgres = servers;
      if (parts.contains(Part.COLD)) {
        cold(1, 0.7);
        cold(16, 1);
      }
      if (!parts.equals(Set.of(Part.COLD))) {
        warm();
      }
    }
    return report.conclude();
  }

  /**
   * The set must not get idle time in which to compile, so PostgreSQL has half of its turns before
   * the set starts, and the others after its end.
   */
  private void cold(int inFlight, double goal)
      throws IOException, InterruptedException, SQLException {
    try (PostgresInserts theirs = new PostgresInserts(postgres, inFlight)) {
      theirs.rate(POSTGRES_WARM_UP * seconds);
      Alternation rates =
          new Alternation().with(POSTGRES, () -> theirs.rate(seconds)).run(COLD_TURNS / 2);
      try (TemporaryDirectory directory = TemporaryDirectory.of("writes");
          TestCluster set = TestCluster.start(directory.path(), THREE);
          MajorityInserts ours = new MajorityInserts(set)) {
        ours.rate(inFlight, cold);
        for (int turn = 0; turn < COLD_TURNS; turn++) {
          rates.add(TAPDB, ours.rate(inFlight, seconds));
        }
      }
      judgeRates("new set, " + inFlight + " in flight", rates.run(COLD_TURNS / 2), TAPDB, goal);
    }
  }

  private void warm() throws IOException, InterruptedException, SQLException {
    try (TemporaryDirectory directory = TemporaryDirectory.of("writes");
        TestCluster set = TestCluster.start(directory.path(), THREE);
        MajorityInserts ours = new MajorityInserts(set)) {
      if (parts.contains(Part.SINGLE) || parts.contains(Part.MONGODB)) {
        ours.rate(MANY, warmUp);
      }
      if (parts.contains(Part.SINGLE)) {
        single(ours);
      }
      if (parts.contains(Part.MONGODB)) {
        drivers(ours);
      }
      if (parts.contains(Part.BULK) || parts.contains(Part.INDEX)) {
        bulk(new SetBulkTarget(set));
      }
    }
  }

  private void single(MajorityInserts ours) throws IOException, InterruptedException, SQLException {
    try (PostgresInserts theirs = new PostgresInserts(postgres, 1)) {
      ours.rate(1, warmUp);
      theirs.rate(POSTGRES_WARM_UP * seconds);
      Alternation rates =
          new Alternation()
              .with(TAPDB, () -> ours.rate(1, seconds))
              .with(POSTGRES, () -> theirs.rate(seconds));
      judgeRates("warm set, 1 in flight", rates.run(pairs), TAPDB, 1);
    }
  }

  private void drivers(MajorityInserts ours)
      throws IOException, InterruptedException, SQLException {
    try (PostgresInserts theirs = new PostgresInserts(postgres, MANY)) {
      ours.officialRate(MANY, warmUp);
      theirs.rate(POSTGRES_WARM_UP * seconds);
      Alternation micros = new Alternation();
      Alternation rates =
          new Alternation()
              .with(
                  OFFICIAL, billed(ours, micros, OFFICIAL, () -> ours.officialRate(MANY, seconds)))
              .with(POSTGRES, () -> theirs.rate(seconds))
              .with(OWN, billed(ours, micros, OWN, () -> ours.rate(MANY, seconds)))
              .run(pairs);
      judgeRates(OFFICIAL + ", 64 threads", rates, OFFICIAL, 1);
      judgeRates(OWN + ", 64 in flight", rates, OWN, 1);
      for (String driver : micros.sides()) {
        report.line(
            String.format(Locale.ROOT, "%-52s %,6.0f us", driver + MICROS, micros.median(driver)));
        report.fact(driver + MICROS, micros.median(driver));
      }
      report.targets().atMost(OFFICIAL + MICROS, MAX_MICROS, micros.median(OFFICIAL), " us");
    }
  }

  /** A turn that also notes the members' CPU time for an insert. */
  private Alternation.Turn billed(
      MajorityInserts ours, Alternation micros, String driver, Alternation.Turn turn) {
    return () -> {
      double before = ours.membersMicros();
      double rate = turn.measure();
      micros.add(driver, (ours.membersMicros() - before) / Math.max(1, rate * seconds));
      return rate;
    };
  }

  private void bulk(SetBulkTarget ours) throws IOException, InterruptedException {
    BulkTurns turns = new BulkTurns(List.of(ours, postgres));
    if (parts.contains(Part.BULK)) {
      turns.load(warmUpDocuments);
      turns.forget();
    }
    turns.fill(documents);
    if (parts.contains(Part.BULK)) {
      PairedRatio speed = turns.ratio(postgres, ours);
      judge("bulk load", turns.seconds(ours), turns.seconds(postgres), " s", speed, 0.8);
    }
    if (parts.contains(Part.INDEX)) {
      Alternation times =
          new Alternation()
              .with(TAPDB, () -> ours.secondsToIndex(BulkTurns.COLLECTION))
              .with(POSTGRES, () -> postgres.secondsToIndex(BulkTurns.COLLECTION))
              .run(builds);
      PairedRatio speed = times.ratio(POSTGRES, TAPDB);
      judge("build an index", times.median(TAPDB), times.median(POSTGRES), " s", speed, 0.5);
    }
  }

  private void judgeRates(String name, Alternation rates, String side, double goal) {
    judge(
        name, rates.median(side), rates.median(POSTGRES), "/s", rates.ratio(side, POSTGRES), goal);
  }

  private void judge(
      String name, double ours, double theirs, String unit, PairedRatio speed, double goal) {
    report.line(
        String.format(
            Locale.ROOT,
            "%-30s %,10.2f%s, PostgreSQL %,10.2f%s, speed %s",
            name,
            ours,
            unit,
            theirs,
            unit,
            speed));
    report.add(
        speed
            .toDocument(name)
            .append("value", ours)
            .append("postgresValue", theirs)
            .append("unit", unit.strip()));
    speed.judgeAtLeast(report.targets(), name + ", speed to PostgreSQL", goal);
  }
}

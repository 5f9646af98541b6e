// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.access;

import io.tapdb.harness.set.SetAccess;
import io.tapdb.perf.load.PairedRatio;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import io.tapdb.perf.set.TemporaryDirectory;
import io.tapdb.perf.transaction.Turns;
import io.tapdb.perf.transaction.Work;
import io.tapdb.testkit.TestCa;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Measures what access control and TLS cost. Each result is the share of the throughput that
 * remains, by the members' CPU time for an operation and by the rate that the client sees.
 */
@Command(
    name = "access",
    description = "Compares sets of three members with and without logins and TLS.",
    mixinStandardHelpOptions = true)
public final class AccessBenchmark implements Callable<Integer> {
  private static final int CLIENTS = 64;
  private static final int LOGINS_PER_MINUTE = 1000;
  private static final double WITH_PRIVILEGES = 0.98;
  private static final double WITH_TLS = 0.75;
  private static final double NEXT_TO_LOGINS = 0.95;

  @Option(
      names = "--parts",
      split = ",",
      description = "what to measure: ${COMPLETION-CANDIDATES} (default: all)")
  private List<Part> parts = List.of(Part.values());

  @Option(names = "--warm-up", description = "seconds before measuring (default: 15)")
  private double warmUp = 15;

  @Option(names = "--pairs", description = "pairs of intervals that are compared (default: 20)")
  private int pairs = 20;

  @Option(names = "--seconds", description = "length of an interval (default: 1.5)")
  private double seconds = 1.5;

  @Mixin private final ReportOptions options = new ReportOptions();

  private Report report;

  /** The parts of the benchmark. */
  enum Part {
    /** Point reads of a user with roles, compared with an open set. */
    RIGHTS,
    /** Point reads of a user with roles over TLS, compared with an open set. */
    TLS,
    /** Writes while other clients log in, compared with writes alone. */
    LOGINS
  }

  @Override
  public Integer call() throws IOException {
    report = options.report("access");
    for (Part part : parts) {
      // new processes for each part, so that both sides have compiled their code for equally long
      try (TemporaryDirectory directory = TemporaryDirectory.of("access")) {
        Path path = directory.path();
        SetAccess logins = SetAccess.withLogins(path);
        switch (part) {
          case RIGHTS -> reads(path, logins, "login and privileges", WITH_PRIVILEGES);
          case TLS -> reads(path, withTls(logins, path), "login, privileges and TLS", WITH_TLS);
          case LOGINS -> writes(path, logins);
        }
      }
    }
    return report.conclude();
  }

  private static SetAccess withTls(SetAccess access, Path directory) throws IOException {
    TestCa ca = TestCa.create(Files.createDirectory(directory.resolve("tls")), "ca");
    return access.withTls(ca.file(), ca.issue("member", "CN=localhost").file());
  }

  private void reads(Path directory, SetAccess access, String with, double min) throws IOException {
    try (PointLoad open = PointLoad.start(directory.resolve("open"), SetAccess.OPEN);
        PointLoad secured = PointLoad.start(directory.resolve("secured"), access)) {
      String name = "point reads with " + with;
      Turns.Outcome share = compare(name, open.reads(), secured.reads());
      share.processor().judgeAtLeast(report.targets(), name + ": CPU time", min);
      share.clock().judgeAtLeast(report.targets(), name + ": rate", min);
    }
  }

  /** The rate has no target: it includes the new clients' own work on this machine. */
  private void writes(Path directory, SetAccess access) throws IOException {
    try (PointLoad load = PointLoad.start(directory.resolve("secured"), access);
        NextToLogins disturbed =
            new NextToLogins(
                load.writes(),
                new WireLogin(load.portOfPrimary(), SetAccess.USER, access.password()),
                LOGINS_PER_MINUTE)) {
      String name = "writes next to logins";
      compare(name, load.writes(), disturbed)
          .processor()
          .judgeAtLeast(report.targets(), name + ": CPU time", NEXT_TO_LOGINS);
      report
          .targets()
          .atLeast("logins a minute", 0.98 * LOGINS_PER_MINUTE, disturbed.perMinute(), "");
    }
  }

  private Turns.Outcome compare(String name, Work plain, Work other) {
    Turns.Outcome share = new Turns(warmUp, pairs, seconds).compare(CLIENTS, plain, other);
    note(name + ": by CPU time", share.processor());
    note(name + ": by rate", share.clock());
    return share;
  }

  private void note(String name, PairedRatio ratio) {
    report.line(String.format(Locale.ROOT, "%-62s %s", name, ratio));
    report.add(ratio.toDocument(name));
  }
}

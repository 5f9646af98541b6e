// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf;

import io.tapdb.perf.access.AccessBenchmark;
import io.tapdb.perf.against.AgainstBenchmark;
import io.tapdb.perf.backup.BackupBenchmark;
import io.tapdb.perf.checks.ChecksBenchmark;
import io.tapdb.perf.distance.DistanceBenchmark;
import io.tapdb.perf.jmh.PartsBenchmark;
import io.tapdb.perf.migrate.MigrateBenchmark;
import io.tapdb.perf.mongodb.ChartCommand;
import io.tapdb.perf.mongodb.LargeBenchmark;
import io.tapdb.perf.mongodb.MongoDbBenchmark;
import io.tapdb.perf.mongodb.ReportsBenchmark;
import io.tapdb.perf.mongodb.SteadyBenchmark;
import io.tapdb.perf.mongodb.TenantsBenchmark;
import io.tapdb.perf.node.Leftovers;
import io.tapdb.perf.search.SearchBenchmark;
import io.tapdb.perf.series.SeriesBenchmark;
import io.tapdb.perf.set.DelayBenchmark;
import io.tapdb.perf.set.FailoverBenchmark;
import io.tapdb.perf.set.FlowBenchmark;
import io.tapdb.perf.set.LinkBenchmark;
import io.tapdb.perf.set.MirrorBenchmark;
import io.tapdb.perf.set.ReplicationBenchmark;
import io.tapdb.perf.set.SerialBenchmark;
import io.tapdb.perf.startup.EmbeddedBenchmark;
import io.tapdb.perf.startup.StartupBenchmark;
import io.tapdb.perf.stream.StreamBenchmark;
import io.tapdb.perf.transaction.TransactionBenchmark;
import io.tapdb.perf.undo.UndoBenchmark;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The benchmark program, with a subcommand for each benchmark. */
@Command(
    name = "bench",
    description = "Benchmarks of TapDB.",
    mixinStandardHelpOptions = true,
    subcommands = {
      MongoDbBenchmark.class,
      ChartCommand.class,
      SteadyBenchmark.class,
      TenantsBenchmark.class,
      LargeBenchmark.class,
      ReportsBenchmark.class,
      FailoverBenchmark.class,
      FlowBenchmark.class,
      MirrorBenchmark.class,
      TransactionBenchmark.class,
      UndoBenchmark.class,
      StreamBenchmark.class,
      SeriesBenchmark.class,
      SearchBenchmark.class,
      AgainstBenchmark.class,
      ReplicationBenchmark.class,
      DelayBenchmark.class,
      DistanceBenchmark.class,
      ChecksBenchmark.class,
      SerialBenchmark.class,
      LinkBenchmark.class,
      StartupBenchmark.class,
      EmbeddedBenchmark.class,
      PartsBenchmark.class,
      AccessBenchmark.class,
      BackupBenchmark.class,
      MigrateBenchmark.class
    })
public final class Bench {
  private Bench() {}

  public static void main(String[] arguments) {
    Runtime.getRuntime().addShutdownHook(new Thread(Leftovers::clear));
    System.exit(run(arguments));
  }

  @Option(
      names = "--limit",
      scope = CommandLine.ScopeType.INHERIT,
      description = "seconds after which the run fails and says where it was (default: none)")
  void limit(long seconds) {
    Thread measuring = Thread.currentThread();
    // not in the common pool, which the shutdown hook needs to learn that a process has ended
    CompletableFuture.delayedExecutor(seconds, TimeUnit.SECONDS, Thread.ofPlatform()::start)
        .execute(
            () -> {
              System.err.println("bench: not finished after " + seconds + " s");
              Stream.of(measuring.getStackTrace())
                  .forEach(frame -> System.err.println("  at " + frame));
              System.exit(1);
            });
  }

  static int run(String... arguments) {
    return new CommandLine(new Bench())
        .setCaseInsensitiveEnumValuesAllowed(true)
        // perf/bench passes some options, the user others
        .setOverwrittenOptionsAllowed(true)
        .execute(arguments);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.undo;

import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import io.tapdb.perf.set.TemporaryDirectory;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures what keeping old values costs, and how long an undo takes beside its mistake. */
@Command(
    name = "undo",
    description = "Measures writes with and without undo, and the undo of large mistakes.",
    mixinStandardHelpOptions = true)
public final class UndoBenchmark implements Callable<Integer> {
  @Option(
      names = "--parts",
      split = ",",
      description = "what to measure: ${COMPLETION-CANDIDATES} (default: all)")
  private Set<Part> parts = EnumSet.allOf(Part.class);

  @Option(names = "--members", description = "of each set (default: 3)")
  private int members = 3;

  @Option(names = "--warm-up", description = "rounds that do not count (default: 3)")
  private int warmUp = 3;

  @Option(names = "--pairs", description = "cost: pairs of turns (default: 10)")
  private int pairs = 10;

  @Option(names = "--writes", description = "cost: single writes of a turn (default: 10000)")
  private int writes = 10_000;

  @Option(names = "--rounds", description = "speed: mistakes of each kind (default: 5)")
  private int rounds = 5;

  @Option(names = "--documents", description = "speed: those of a mistake (default: 100000)")
  private int documents = 100_000;

  @Mixin private final ReportOptions options = new ReportOptions();

  /** The parts of the benchmark. */
  enum Part {
    /** Inserts, updates and deletes on a set with undo and one without. */
    COST,
    /** Wrong updates and deletes, and their undos. */
    SPEED
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Report report = options.report("undo");
    SetShape shape = SetShape.of(members);
    try (TemporaryDirectory directory = TemporaryDirectory.of("undo");
        TestCluster with = TestCluster.start(directory.path().resolve("with"), shape);
        Orders kept = new Orders(with)) {
      if (parts.contains(Part.COST)) {
        SetShape off = shape.withParameter("undoInNewSets", false);
        try (TestCluster without = TestCluster.start(directory.path().resolve("without"), off);
            Orders plain = new Orders(without)) {
          new KeepingCost(kept, plain, writes).measure(warmUp, pairs, report);
        }
      }
      if (parts.contains(Part.SPEED)) {
        new UndoSpeed(kept, documents).measure(Math.min(warmUp, 1), rounds, report);
      }
    }
    return report.conclude();
  }
}

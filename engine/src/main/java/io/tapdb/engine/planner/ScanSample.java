// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.filter.Filters;
import io.tapdb.engine.plan.CollectionScan;
import io.tapdb.engine.plan.RandomRecords;
import io.tapdb.engine.plan.Reader;
import io.tapdb.engine.plan.Row;
import io.tapdb.engine.plan.Stage;
import io.tapdb.engine.planner.Outcome.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Decides between a collection scan and its rivals when all are too long for a trial. Their first
 * results do not tell how much of the collection an index leaves out, but random documents do.
 */
final class ScanSample {
  private static final int DOCUMENTS = 100;

  /** A plan that reaches fewer of them is better than a scan. */
  private static final int FEW = 67;

  /** A plan that reads so many of them is worse. */
  private static final int MOST = 80;

  private ScanSample() {}

  /**
   * Corrects the outcomes of a trial.
   *
   * @return the same with another winner first, if the sample speaks for one
   */
  static List<Outcome> correct(List<Outcome> outcomes, Reader reader) {
    Outcome best = outcomes.getFirst();
    Outcome scan = outcomes.stream().filter(ScanSample::isPlainScan).findFirst().orElse(null);
    if (scan == null || outcomes.size() == 1 || (best != scan && best.isDecided())) {
      return outcomes;
    }
    List<Outcome> rivals = outcomes.stream().filter(each -> each != scan).toList();
    int[] reached = reachedBy(rivals, reader.lend());
    int narrowest = 0;
    for (int i = 1; i < reached.length; i++) {
      narrowest = reached[i] < reached[narrowest] ? i : narrowest;
    }
    if (best == scan && reached[narrowest] < FEW) {
      return wonBy(rivals.get(narrowest), outcomes);
    }
    boolean allFetch =
        rivals.stream()
            .allMatch(each -> 2 * each.stage().docsExamined() >= each.stage().keysExamined());
    return allFetch && reached[narrowest] >= MOST ? wonBy(scan, outcomes) : outcomes;
  }

  /** The filter of a clustered collection bounds its scan, and one that can fail is not tested. */
  private static boolean isPlainScan(Outcome outcome) {
    return outcome.candidate().rows() instanceof CollectionScan scan
        && !scan.collection().isClustered()
        && (scan.filter() == null || Filters.cannotFail(scan.filter()));
  }

  /** For each plan, how many documents of the sample lie within its bounds. */
  private static int[] reachedBy(List<Outcome> plans, Reader reader) {
    int[] reached = new int[plans.size()];
    // the same data get the same plan
    SplittableRandom random = new SplittableRandom(reader.records());
    try (Stage sample = new RandomRecords(DOCUMENTS, random).open(reader)) {
      Row row = new Row();
      for (int drawn = 0; drawn < DOCUMENTS && sample.next(row); drawn++) {
        for (int i = 0; i < reached.length; i++) {
          reached[i] += plans.get(i).candidate().reaches().test(row.document) ? 1 : 0;
        }
      }
    }
    reader.operation().tried(reader.examined());
    return reached;
  }

  private static List<Outcome> wonBy(Outcome winner, List<Outcome> outcomes) {
    List<Outcome> corrected = new ArrayList<>(outcomes);
    corrected.removeIf(each -> each == winner);
    corrected.addFirst(
        new Outcome(
            winner.candidate(),
            Progress.BATCH,
            winner.results(),
            winner.examined(),
            winner.cost(),
            winner.stage()));
    return corrected;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.perf.load.PairedRatio;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The same bulk loads into several targets. They take turns with a slice of a load each, so that
 * changes in the speed of the machine affect all alike.
 */
final class BulkTurns {
  static final String COLLECTION = "klines";

  private static final int SLICES = 10;

  private final List<BulkTarget> targets;
  private final Map<BulkTarget, List<Double>> seconds = new HashMap<>();

  BulkTurns(List<BulkTarget> targets) {
    this.targets = List.copyOf(targets);
  }

  /** Loads that many documents into a new collection of each target, and drops it again. */
  void load(int documents) throws InterruptedException {
    fill(documents);
    targets.forEach(target -> target.drop(COLLECTION));
  }

  /** The same, but keeps the collection. */
  void fill(int documents) throws InterruptedException {
    targets.forEach(target -> target.create(COLLECTION));
    for (int slice = 0; slice < SLICES; slice++) {
      int share = documents / SLICES + (slice < documents % SLICES ? 1 : 0);
      for (BulkTarget target : slice % 2 == 0 ? targets : targets.reversed()) {
        long begun = System.nanoTime();
        target.load(COLLECTION, share);
        double taken = (System.nanoTime() - begun) / 1e9;
        seconds.computeIfAbsent(target, unused -> new ArrayList<>()).add(taken);
      }
    }
  }

  /** Makes the loads so far a warm-up. */
  void forget() {
    seconds.clear();
  }

  /** The mean time of a whole load. */
  double seconds(BulkTarget target) {
    return SLICES * seconds.get(target).stream().mapToDouble(each -> each).average().orElseThrow();
  }

  /** The times of one target divided by those of another, slice by slice. */
  PairedRatio ratio(BulkTarget target, BulkTarget comparedWith) {
    PairedRatio ratio = new PairedRatio();
    for (int slice = 0; slice < seconds.get(target).size(); slice++) {
      ratio.add(seconds.get(target).get(slice), seconds.get(comparedWith).get(slice));
    }
    return ratio;
  }
}

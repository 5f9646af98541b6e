// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.bson.Value;
import io.tapdb.document.filter.Intervals;
import io.tapdb.engine.plan.IndexScan;
import io.tapdb.engine.plan.PlanNode;
import java.util.List;

/**
 * Tells queries of one shape apart by the values that bound their index scans. A collision only
 * lets a query begin with the plan of another.
 */
final class BoundsHash {
  /** Of a longer list, the first values are enough. */
  private static final int INTERVALS = 16;

  private static final long FNV_PRIME = 0x100000001b3L;

  private long hash = 1;

  private BoundsHash() {}

  static long of(List<Candidate> plans) {
    BoundsHash all = new BoundsHash();
    plans.forEach(plan -> all.add(plan.rows()));
    return all.hash;
  }

  private void add(PlanNode step) {
    for (PlanNode way : step.alternatives()) {
      if (way instanceof IndexScan scan) {
        scan.bounds().fields().forEach(this::add);
      }
      way.inputs().forEach(this::add);
    }
  }

  private void add(Intervals field) {
    for (int i = 0; field != null && i < Math.min(INTERVALS, field.list().size()); i++) {
      add(field.list().get(i).low());
      add(field.list().get(i).high());
    }
  }

  private void add(Value value) {
    for (int i = 0; i < value.length(); i++) {
      hash = (hash ^ (value.bytes()[value.offset() + i] & 0xff)) * FNV_PRIME;
    }
  }
}

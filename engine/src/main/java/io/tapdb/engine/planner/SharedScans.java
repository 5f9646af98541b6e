// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.filter.Filters;
import io.tapdb.engine.plan.Fetch;
import io.tapdb.engine.plan.IndexScan;
import io.tapdb.engine.plan.PlanNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Lets the branches of a union that read the same keys do so once. */
final class SharedScans {
  private SharedScans() {}

  /** The same branches; those that share a scan become one, which tests any of their filters. */
  static List<PlanNode> of(List<PlanNode> branches, WorkMeter meter) {
    Map<Object, List<PlanNode>> byKeys = new LinkedHashMap<>();
    for (PlanNode branch : branches) {
      meter.step();
      Object keys =
          branch instanceof Fetch fetch && fetch.input() instanceof IndexScan scan
              ? scan.keys()
              : null;
      byKeys
          .computeIfAbsent(keys == null ? byKeys.size() : keys, any -> new ArrayList<>(1))
          .add(branch);
    }
    return byKeys.values().stream().map(SharedScans::one).toList();
  }

  private static PlanNode one(List<PlanNode> same) {
    if (same.size() == 1) {
      return same.getFirst();
    }
    List<Fetch> fetches = same.stream().map(Fetch.class::cast).toList();
    return new Fetch(
        fetches.getFirst().input(), Filters.or(fetches.stream().map(Fetch::filter).toList()));
  }
}

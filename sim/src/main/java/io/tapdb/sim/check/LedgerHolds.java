// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.check;

import io.tapdb.sim.member.SimNode;
import io.tapdb.sim.model.Workload;
import java.util.List;

/**
 * Every acknowledged write is present, no document is half-written, and no version that a crash
 * lost reappears.
 */
public record LedgerHolds(Workload workload) implements NodeInvariant {
  @Override
  public List<String> afterEvent(SimNode node) {
    return workload.surprises();
  }

  @Override
  public List<String> afterRestart(SimNode node) {
    return workload
        .ledger()
        .settle(workload.stamped(), QueryResults.all(node, Workload.COLLECTION, "_id_"));
  }
}

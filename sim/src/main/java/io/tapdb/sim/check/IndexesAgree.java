// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.check;

import io.tapdb.sim.member.SimNode;
import io.tapdb.sim.model.Workload;
import java.util.ArrayList;
import java.util.List;

/** Every index contains every document, and all collections are valid. */
public final class IndexesAgree implements NodeInvariant {
  @Override
  public List<String> afterRestart(SimNode node) {
    List<String> problems = new ArrayList<>();
    if (problems.addAll(node.damage())) {
      return problems;
    }
    int documents = QueryResults.all(node, Workload.COLLECTION, "_id_").size();
    for (String index : QueryResults.indexes(node, Workload.COLLECTION)) {
      int found = QueryResults.all(node, Workload.COLLECTION, index).size();
      if (found != documents) {
        problems.add("index " + index + " leads to " + found + " of " + documents + " documents");
      }
    }
    return problems;
  }
}

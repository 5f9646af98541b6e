// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.oplog.OpTime;
import java.util.List;
import java.util.Map;

/**
 * A layer that takes no more writes, with the facts that its flush needs.
 *
 * @param layer the versions, in memory or spilled
 * @param last the newest entry in it
 * @param tables the tables of its entries, in order
 * @param totals the counts, at its end, of the collections it changed, by record table
 * @param dropped tables whose collection or index was dropped in it
 */
record SealedLayer(
    Layer layer,
    OpTime last,
    List<Integer> tables,
    Map<Integer, CollectionTotals> totals,
    List<Integer> dropped) {

  SealedLayer with(Layer other) {
    return new SealedLayer(other, last, tables, totals, dropped);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.BitSet;

/**
 * One top-level field of a range of records. Records are named by their distance from the first id
 * of the range.
 *
 * @param present the records that the rows of the block stand for
 * @param stale those that may differ from the block: that were changed, added or removed
 * @param block the bytes of a {@link io.tapdb.engine.column.Block}; none if the field is too large
 */
public record CachedColumn(BitSet present, BitSet stale, byte[] block) {
  public boolean isTooLarge() {
    return block.length == 0;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.engine.column.Slice;
import java.util.Arrays;

/** The parts of slices in which a query may find measurements, in the order of its scan. */
interface SeriesParts extends AutoCloseable {
  /**
   * A range of rows, which is not empty and lies within the bounds.
   *
   * @param sameMeta whether all have the same bytes as their meta, which then meets its conditions
   */
  record Part(Slice slice, int from, int to, boolean sameMeta) {}

  /**
   * Where a scan continues.
   *
   * @param bound a key within that series or at its edge, for the direction of time
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Position(byte[] series, byte[] bound) {
    /** The position just below or above a row. */
    static Position beside(Slice slice, int row, boolean above) {
      byte[] key = slice.key(row);
      return new Position(slice.series(), above ? Arrays.copyOf(key, key.length + 1) : key);
    }
  }

  /** The next part, or null. */
  Part next();

  /** Leaves out the rest of the series of the last part. */
  void skipRest(byte[] series);

  @Override
  void close();
}

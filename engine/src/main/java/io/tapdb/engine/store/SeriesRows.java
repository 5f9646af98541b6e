// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.engine.column.Fields;

/** The stored order of a time series collection row by row, for readers that take any table. */
final class SeriesRows implements EntryCursor {
  private final SeriesCursor slices;
  private final boolean reverse;

  /** How many rows of the slice are still to come. */
  private int left;

  SeriesRows(SeriesCursor slices, boolean reverse) {
    this.slices = slices;
    this.reverse = reverse;
  }

  @Override
  public boolean next() {
    if (left == 0) {
      if (!slices.next()) {
        return false;
      }
      left = slices.slice().size();
    }
    left--;
    return true;
  }

  private int row() {
    return reverse ? left : slices.slice().size() - 1 - left;
  }

  @Override
  public byte[] key() {
    return slices.slice().key(row());
  }

  @Override
  public byte[] value() {
    return slices.slice().document(row(), Fields.ALL).toByteArray();
  }

  @Override
  public void seek(byte[] bound) {
    if (left > 0) {
      int before = slices.slice().rowsBefore(bound);
      left = Math.min(left, reverse ? before : slices.slice().size() - before);
    }
    slices.seek(bound);
  }

  @Override
  public void whileSkipping(Runnable check) {
    slices.whileSkipping(check);
  }

  @Override
  public void close() {
    slices.close();
  }
}

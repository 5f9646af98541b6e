// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.window;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;

/**
 * An accumulator of {@code $group} over a window. Its state continues from window to window if it
 * can. Otherwise each result is computed anew: from the few rows that decide it, or else from the
 * whole window.
 */
final class FoldWindow extends Frame {
  private final GroupFunction function;

  /** The state that continues, or null. */
  private GroupFunction.State running;

  private long runningBytes;

  /** Finds the rows that decide a result, or null. */
  private RankedRows ranked;

  /** Keeps the rows of a window that is read again and again from the start of the partition. */
  private final Partition.Reader origin;

  /**
   * Creates the function.
   *
   * @param continues whether the accumulator takes more rows after it has given a result
   */
  FoldWindow(Partition partition, Bounds bounds, GroupFunction function, boolean continues) {
    super(partition, bounds);
    this.function = function;
    boolean runs = bounds.slides() ? function.removesUpTo() > 0 : bounds.isWhole() || continues;
    this.running = runs ? function.start() : null;
    this.ranked =
        bounds.slides() && function.ranking() != null
            ? new RankedRows(partition, function.ranking())
            : null;
    this.origin = running == null && !bounds.slides() ? partition.reader() : null;
  }

  @Override
  void enter(Doc row) {
    if (running != null && slides() && size() >= function.removesUpTo()) {
      running = null;
      partition.hold(-runningBytes);
    }
    if (running != null) {
      runningBytes += add(row, running);
    } else if (ranked != null && !ranked.add(row, fromEnd())) {
      ranked = null;
    }
  }

  @Override
  void leave(Doc row) {
    if (running != null) {
      running.remove(row, partition.variables());
    } else if (ranked != null) {
      ranked.removeBefore(fromStart().index());
    }
  }

  @Override
  Value result() {
    if (running != null) {
      return running.result();
    }
    GroupFunction.State state = function.start();
    long held = 0;
    if (ranked != null) {
      for (Partition.Reader place : ranked.deciding()) {
        held += add(place.row(), state);
      }
    } else {
      Partition.Reader reader = slides() ? fromStart() : origin.copy();
      for (long left = size(); left > 0; left--) {
        held += add(reader.row(), state);
        reader.advance();
      }
    }
    partition.hold(-held);
    return state.result();
  }

  private long add(Doc row, GroupFunction.State state) {
    long grown = state.add(row, partition.variables());
    partition.hold(grown);
    return grown;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.shape;

import java.util.ArrayList;
import java.util.List;

/**
 * When the executions of a shape took place in the last day. A minute without one takes no memory,
 * and older minutes are merged as far as the steps of the {@link TimeWindow}s allow. The executions
 * of the open minute are those that a tally has beyond {@code closed}, so counting one changes
 * nothing here.
 *
 * @param slices the closed minutes, oldest first; at most 25
 * @param closed all executions before the open minute, however old
 */
public record Timeline(List<Slice> slices, ShapeTotals closed, long openMinute) {
  /** A slice with its totals and its place in the list. */
  private static final int SLICE_BYTES = 96;

  /** The executions from a minute on, up to that of the next slice. */
  record Slice(long minute, ShapeTotals totals) {}

  static Timeline from(long minute) {
    return new Timeline(List.of(), ShapeTotals.NONE, minute);
  }

  /**
   * Closes the open minute, and opens a later one.
   *
   * @param open the executions of the open minute
   */
  Timeline next(ShapeTotals open, long minute) {
    List<Slice> merged = new ArrayList<>();
    slices.forEach(slice -> add(slice, minute, merged));
    add(new Slice(openMinute, open), minute, merged);
    return new Timeline(List.copyOf(merged), closed.plus(open), minute);
  }

  /** Adds a slice to its step in the shortest window that has it, and drops it if none has. */
  private static void add(Slice slice, long nowMinute, List<Slice> merged) {
    for (TimeWindow window : TimeWindow.values()) {
      if (slice.minute >= window.firstMinute(nowMinute)) {
        long step = window.stepOf(slice.minute);
        boolean joins = !merged.isEmpty() && merged.getLast().minute == step;
        merged.add(
            new Slice(step, joins ? merged.removeLast().totals.plus(slice.totals) : slice.totals));
        return;
      }
    }
  }

  /**
   * The executions within a window.
   *
   * @param open the executions of the open minute
   */
  ShapeTotals within(TimeWindow window, long nowMinute, ShapeTotals open) {
    long first = window.firstMinute(Math.max(nowMinute, openMinute));
    return slices.stream()
        .filter(slice -> slice.minute >= first)
        .map(Slice::totals)
        .reduce(openMinute >= first ? open : ShapeTotals.NONE, ShapeTotals::plus);
  }

  /** The memory of its slices. */
  long bytes() {
    return (long) SLICE_BYTES * slices.size();
  }
}

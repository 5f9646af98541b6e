// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import java.util.ArrayList;
import java.util.List;

/** A set of record ids that consists of a few ranges. */
final class IdRanges {
  /** Both ends are included. */
  private record Range(long low, long high) {
    long count() {
      return high - low + 1;
    }
  }

  private List<Range> ranges = new ArrayList<>();
  private long count;

  /** The ids from one to another; none if the first is greater. */
  IdRanges(long low, long high) {
    add(low, high);
  }

  private void add(long low, long high) {
    if (low <= high) {
      ranges.add(new Range(low, high));
      count += ranges.getLast().count();
    }
  }

  long count() {
    return count;
  }

  /** The id that has so many smaller ones. */
  long get(long position) {
    long left = position;
    int at = 0;
    while (left >= ranges.get(at).count()) {
      left -= ranges.get(at++).count();
    }
    return ranges.get(at).low() + left;
  }

  /** Removes the ids from one to another, if the first is not greater. */
  void remove(long low, long high) {
    if (low > high) {
      return;
    }
    List<Range> before = ranges;
    ranges = new ArrayList<>();
    count = 0;
    for (Range range : before) {
      add(range.low(), Math.min(range.high(), low - 1));
      add(Math.max(range.low(), high + 1), range.high());
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import java.util.Arrays;
import java.util.List;

/**
 * The position of a running scan in the ranges of an index. It outlasts a change of the snapshot,
 * and can skip ahead.
 */
final class KeyWalk {
  /** After a step has fallen short, so many bounds are sought without trying one. */
  private static final int SEEKS_WITHOUT_STEP = 8;

  /** After so many ranges in a row without a key, the next key tells which to open. */
  private static final int MAX_EMPTY_RANGES = 4;

  private final ScanContext context;
  private final int table;
  private final IndexBounds bounds;
  private final boolean backward;
  private final StageStats stats;
  private List<KeyRange> ranges;
  private int position;

  /** The range at that position, once it has been opened. */
  private KeyRange range;

  private EntryCursor cursor;
  private int snapshot;

  /** The key or the bound after which the walk goes on within the range; null at its start. */
  private byte[] last;

  /** The bound that the next step should reach, or null. */
  private byte[] target;

  private int seeksLeft;
  private int emptyRanges;

  KeyWalk(ScanContext context, int table, IndexBounds bounds, boolean backward, StageStats stats) {
    this.context = context;
    this.table = table;
    this.bounds = bounds;
    this.backward = backward;
    this.stats = stats;
  }

  /** Goes on from where another walk over the same bounds is. */
  void follow(KeyWalk other) {
    position = other.position;
    last = other.last;
  }

  /** Moves to the next key; false at the end. Each key and each empty range counts as a row. */
  boolean next() {
    context.tick();
    while (true) {
      if (cursor != null && snapshot != context.number()) {
        closeCursor();
      }
      if (cursor == null && !open()) {
        return false;
      }
      if (!cursor.next()) {
        boolean wasEmpty = last == null;
        endRange();
        emptyRanges = wasEmpty ? emptyRanges + 1 : 0;
        if (emptyRanges == MAX_EMPTY_RANGES) {
          passEmptyRanges();
        }
        if (wasEmpty) {
          context.tick();
        }
        continue;
      }
      last = cursor.key();
      stats.keysExamined++;
      byte[] bound = target;
      target = null;
      if (bound == null || reaches(last, bound)) {
        return true;
      }
      seeksLeft = SEEKS_WITHOUT_STEP;
      seek(bound);
      context.tick();
    }
  }

  byte[] key() {
    return last;
  }

  byte[] value() {
    return cursor.value();
  }

  /**
   * Passes over the keys before a bound, which is no key. Often the next key lies beyond it
   * already, and a seek costs far more than a step.
   */
  void skipTo(byte[] bound) {
    if (!range.contains(bound)) {
      endRange();
      passRangesBefore(bound);
      last = position < ranges.size() && ranges.get(position).contains(bound) ? bound : null;
    } else if (seeksLeft > 0) {
      seeksLeft--;
      seek(bound);
    } else {
      target = bound;
    }
  }

  private void seek(byte[] bound) {
    last = bound;
    stats.seeks++;
    cursor.seek(bound);
  }

  /** A long list of values takes no more cursors than the index has keys among them. */
  private void passEmptyRanges() {
    emptyRanges = 0;
    if (ranges.size() - position <= MAX_EMPTY_RANGES) {
      return;
    }
    KeyRange first = ranges.get(position);
    KeyRange end = ranges.getLast();
    KeyRange rest =
        backward ? new KeyRange(end.low(), first.high()) : new KeyRange(first.low(), end.high());
    stats.seeks++;
    cursor = context.scan(table, rest, backward);
    byte[] key = cursor.next() ? cursor.key() : null;
    closeCursor();
    passRangesBefore(key);
  }

  /** Null lies beyond all of them. */
  private void passRangesBefore(byte[] key) {
    int to = ranges.size();
    while (position < to) {
      int middle = (position + to) >>> 1;
      KeyRange each = ranges.get(middle);
      if (key == null || reaches(key, backward ? each.low() : each.high())) {
        position = middle + 1;
      } else {
        to = middle;
      }
    }
  }

  /** Whether a key lies beyond a bound in the direction of the walk. */
  private boolean reaches(byte[] key, byte[] bound) {
    return (Arrays.compareUnsigned(key, bound) < 0) == backward;
  }

  private void endRange() {
    closeCursor();
    last = null;
    target = null;
    position++;
  }

  private boolean open() {
    if (ranges == null) {
      ranges = backward ? bounds.ranges().reversed() : bounds.ranges();
    }
    if (position >= ranges.size()) {
      return false;
    }
    range = ranges.get(position);
    KeyRange left = range;
    if (last != null) {
      left =
          backward
              ? new KeyRange(range.low(), last)
              : new KeyRange(Arrays.copyOf(last, last.length + 1), range.high());
      if (left.isEmpty()) {
        endRange();
        return open();
      }
    }
    stats.seeks++;
    snapshot = context.number();
    cursor = context.scan(table, left, backward);
    return true;
  }

  void closeCursor() {
    if (cursor != null) {
      context.close(cursor);
      cursor = null;
    }
  }
}

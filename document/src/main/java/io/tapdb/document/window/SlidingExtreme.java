// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.window;

import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import java.util.ArrayDeque;
import java.util.Deque;

/** {@code $min} and {@code $max} of a window that slides. */
final class SlidingExtreme extends ValueWindow {
  private final int direction;
  private final Collation collation;

  /** The values of the window that no later one beats, so the first is the result. */
  private final Deque<Value> candidates = new ArrayDeque<>();

  /**
   * Creates the function.
   *
   * @param direction 1 for the greatest, -1 for the least
   */
  SlidingExtreme(Input input, int direction) {
    super(input);
    this.direction = direction;
    this.collation = input.collation();
  }

  @Override
  void add(Value value) {
    if (value.isNullish()) {
      return;
    }
    while (!candidates.isEmpty()
        && Integer.signum(collation.compare(value, candidates.getLast())) * direction > 0) {
      partition.variables().meter().pass(value.length());
      partition.hold(-bytes(candidates.removeLast()));
    }
    partition.hold(bytes(value));
    candidates.add(value);
  }

  @Override
  void remove(Value value) {
    if (!value.isNullish() && collation.equal(value, result())) {
      partition.hold(-bytes(candidates.removeFirst()));
    }
  }

  @Override
  Value result() {
    return candidates.isEmpty() ? Value.NULL : candidates.getFirst();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.window;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.Expression;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A function of the values that an expression has in a window. The expression is evaluated again
 * when a row leaves, so that large windows need no memory.
 */
abstract class ValueWindow extends Frame {
  private static final int VALUE_OVERHEAD = 72;

  /**
   * The values and their window.
   *
   * @param random whether the expression may give another value each time
   */
  record Input(
      Partition partition,
      Bounds bounds,
      Expression expression,
      boolean random,
      Collation collation) {}

  private final Expression expression;

  /** The values of the window if they cannot be computed again, otherwise null. */
  private final Deque<Value> drawn;

  /** The first value of a window that does not slide. */
  private Value first = Value.MISSING;

  private Value last = Value.MISSING;

  ValueWindow(Input input) {
    super(input.partition(), input.bounds());
    this.expression = input.expression();
    this.drawn = input.random() && input.bounds().slides() ? new ArrayDeque<>() : null;
  }

  /** Called before a value becomes part of the window. */
  void add(Value value) {}

  /** Called after a value has left the window. */
  void remove(Value value) {}

  /** The first value of a window that is not empty. */
  final Value first() {
    if (!slides()) {
      return first;
    }
    return drawn == null ? valueOf(fromStart().row()) : drawn.getFirst();
  }

  /** The last value of a window that is not empty. */
  final Value last() {
    return last;
  }

  private Value valueOf(Doc row) {
    return expression.evaluate(row, partition.variables());
  }

  @Override
  final void enter(Doc row) {
    Value value = valueOf(row).detached();
    add(value);
    last = partition.replace(last, value);
    if (drawn != null) {
      partition.hold(bytes(value));
      drawn.add(value);
    } else if (!slides() && size() == 0) {
      first = partition.replace(first, value);
    }
  }

  @Override
  final void leave(Doc row) {
    if (drawn == null) {
      remove(valueOf(row));
    } else {
      partition.hold(-bytes(drawn.getFirst()));
      remove(drawn.removeFirst());
    }
  }

  /** Approximate memory of a value in a queue. */
  static long bytes(Value value) {
    return (long) value.length() + VALUE_OVERHEAD;
  }
}

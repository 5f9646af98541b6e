// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.expression.ValueLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;

/** {@code $firstN $lastN $minN $maxN}: n of the values. */
final class FirstNLastN implements ValueAccumulator.ValueFold {
  /** Which values are kept. */
  enum Kind {
    FIRST("$firstN"),
    LAST("$lastN"),
    MIN("$minN"),
    MAX("$maxN");

    private final String operator;

    Kind(String operator) {
      this.operator = operator;
    }

    String operator() {
      return operator;
    }
  }

  private static final int OVERHEAD = 48;

  private final Kind kind;
  private final long count;
  private final Collation collation;
  private final Queue<Value> values;
  private long bytes;

  private FirstNLastN(Kind kind, long count, Collation collation) {
    this.kind = kind;
    this.collation = collation;
    this.count = count;
    // the value to be dropped when there are more than n comes first
    this.values =
        switch (kind) {
          case FIRST, LAST -> new ArrayDeque<>();
          case MIN -> new PriorityQueue<>(collation.reversed());
          case MAX -> new PriorityQueue<>(collation);
        };
  }

  static Accumulator parse(Kind kind, Value argument, ParseContext context) {
    AccumulatorNArguments arguments =
        AccumulatorNArguments.parse(kind.operator, argument, "input", "n");
    long count = AccumulatorNArguments.count(kind.operator, arguments.get("n"), context);
    return new ValueAccumulator(
        ExpressionParser.parse(arguments.get("input"), context),
        () -> new FirstNLastN(kind, count, context.collation()));
  }

  @Override
  public long add(Value value) {
    boolean left = kind == Kind.FIRST ? values.size() == count : isSorted() && value.isNullish();
    if (left) {
      return 0;
    }
    long before = bytes;
    Value present = value.isMissing() ? Value.NULL : ValueLimits.checkNesting(value).detached();
    values.add(present);
    bytes += present.length() + OVERHEAD;
    if (values.size() > count) {
      bytes -= values.remove().length() + OVERHEAD;
    }
    ValueLimits.checkBytes(bytes);
    return bytes - before;
  }

  private boolean isSorted() {
    return kind == Kind.MIN || kind == Kind.MAX;
  }

  @Override
  public Value result() {
    List<Value> ordered = new ArrayList<>(values);
    if (isSorted()) {
      ordered.sort(kind == Kind.MIN ? collation : collation.reversed());
    }
    return Value.arrayOf(ordered);
  }
}

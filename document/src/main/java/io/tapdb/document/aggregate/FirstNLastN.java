// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.ArrayExtremes;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.expression.ValueLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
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

  private record Kept(Value value, long number) {}

  private final Kind kind;
  private final long count;
  private final Comparator<Kept> bestFirst;
  private final Queue<Kept> values;
  private long seen;
  private long bytes;

  private FirstNLastN(Kind kind, long count, Collation collation) {
    this.kind = kind;
    this.count = count;
    this.bestFirst =
        Comparator.comparing(Kept::value, kind == Kind.MAX ? collation.reversed() : collation);
    // the value to be dropped when there are more than n comes first; among equal ones, such as 1
    // and 1.0, the earliest, so that a window can leave out the values that would be dropped
    this.values =
        switch (kind) {
          case FIRST, LAST -> new ArrayDeque<>();
          case MIN, MAX ->
              new PriorityQueue<>(bestFirst.reversed().thenComparingLong(Kept::number));
        };
  }

  static Accumulator parse(Kind kind, Value argument, ParseContext context) {
    Value[] arguments = ArrayExtremes.arguments(kind.operator).values(argument);
    Expression input = ExpressionParser.parse(arguments[0], context);
    return SizedByKey.of(
        kind.operator,
        arguments[1],
        context,
        count ->
            new ValueAccumulator(input, () -> new FirstNLastN(kind, count, context.collation())));
  }

  @Override
  public long add(Value value) {
    boolean left = kind == Kind.FIRST ? values.size() == count : isSorted() && value.isNullish();
    if (left) {
      return 0;
    }
    long before = bytes;
    Value present = value.isMissing() ? Value.NULL : ValueLimits.checkNesting(value).detached();
    values.add(new Kept(present, seen++));
    bytes += present.length() + OVERHEAD;
    if (values.size() > count) {
      bytes -= values.remove().value().length() + OVERHEAD;
    }
    ValueLimits.checkBytes(bytes);
    return bytes - before;
  }

  private boolean isSorted() {
    return kind == Kind.MIN || kind == Kind.MAX;
  }

  @Override
  public Value result() {
    List<Kept> ordered = new ArrayList<>(values);
    if (isSorted()) {
      ordered.sort(bestFirst.thenComparingLong(Kept::number));
    }
    return Value.arrayOf(ordered.stream().map(Kept::value).toList());
  }
}

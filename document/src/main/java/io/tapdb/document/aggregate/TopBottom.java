// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.NamedArguments;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.expression.ValueLimits;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.sort.SortPattern;
import java.util.Arrays;
import java.util.Comparator;
import java.util.TreeSet;

/** {@code $top $topN $bottom $bottomN}: values of the first or last rows in a sort order. */
record TopBottom(Kind kind, SortPattern pattern, Expression output, long count)
    implements Accumulator {
  /** The end of the sort order, and whether the result is an array. */
  enum Kind {
    TOP("$top", true, true),
    TOP_N("$topN", true, false),
    BOTTOM("$bottom", false, true),
    BOTTOM_N("$bottomN", false, false);

    private final String operator;
    private final boolean top;
    private final boolean single;

    Kind(String operator, boolean top, boolean single) {
      this.operator = operator;
      this.top = top;
      this.single = single;
    }

    String operator() {
      return operator;
    }
  }

  private static final int OVERHEAD = 128;

  private record Row(byte[] key, long number, Value value) {
    private static final Comparator<Row> ORDER =
        Comparator.comparing(Row::key, Arrays::compareUnsigned).thenComparingLong(Row::number);

    long bytes() {
      return (long) key.length + value.length() + OVERHEAD;
    }
  }

  static Accumulator parse(Kind kind, Value argument, ParseContext context) {
    NamedArguments names =
        NamedArguments.of(kind.operator, 5788001, 5788002)
            .required("output", 5788004)
            .required("sortBy", 5788005);
    Value[] arguments = (kind.single ? names : names.required("n", 5788003)).values(argument);
    Value sortBy = arguments[1];
    if (!sortBy.isDocument()) {
      throw new TapdbException(
          AnyErrorCode.of(10065),
          "expected 'sortBy' of " + kind.operator + " to be an object, found: " + sortBy);
    }
    SortPattern pattern = SortPattern.parseOrEmpty(sortBy.doc(), context.collation());
    Expression output = ExpressionParser.parse(arguments[0], context);
    return SizedByKey.of(
        kind.operator,
        kind.single ? Value.of(1) : arguments[2],
        context,
        count -> new TopBottom(kind, pattern, output, count));
  }

  @Override
  public Fold start() {
    return new RankedFold();
  }

  @Override
  public void addDependencies(Dependencies needed) {
    output.addDependencies(needed);
    new Sort(pattern, 0).addDependencies(needed);
  }

  private final class RankedFold implements Fold {
    private final TreeSet<Row> rows = new TreeSet<>(Row.ORDER);
    private long seen;
    private long bytes;

    @Override
    public long add(Doc row, Variables variables) {
      long before = bytes;
      variables.meter().pass(row.length());
      byte[] key = pattern.keyOf(row);
      Row candidate = new Row(key, seen++, Value.NULL);
      if (rows.size() >= count && !isBetter(candidate)) {
        return 0;
      }
      Value value = output.evaluate(row, variables);
      Value present = value.isMissing() ? Value.NULL : ValueLimits.checkNesting(value).detached();
      Row kept = new Row(key, candidate.number(), present);
      rows.add(kept);
      bytes += kept.bytes();
      if (rows.size() > count) {
        bytes -= (kind.top ? rows.pollLast() : rows.pollFirst()).bytes();
      }
      ValueLimits.checkBytes(bytes);
      return bytes - before;
    }

    private boolean isBetter(Row candidate) {
      return kind.top
          ? Row.ORDER.compare(candidate, rows.last()) < 0
          : Row.ORDER.compare(candidate, rows.first()) > 0;
    }

    @Override
    public Value result() {
      if (kind.single) {
        return rows.isEmpty() ? Value.NULL : rows.first().value();
      }
      DocWriter array = DocWriter.array();
      rows.forEach(row -> array.add(row.value()));
      return array.buildArray();
    }
  }
}

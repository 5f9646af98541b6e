// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.batch.Batch;
import io.tapdb.document.batch.Distinct;
import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import java.util.Arrays;
import java.util.Optional;

/**
 * An operator on the date in a field. In a batch, it is evaluated once for each of its {@link
 * TimeSteps}, such as the day of a {@code $dateTrunc}.
 */
final class DateSteps implements Expression {
  /** Beyond such dates, an operator may overflow within a step. */
  private static final long MAX_MILLIS = 1L << 47;

  private final Expression operator;
  private final Value text;
  private final String field;

  /** Made for the first batch; empty if the value may change with any date. */
  private volatile Optional<TimeSteps> steps;

  private DateSteps(Expression operator, Value text, String field) {
    this.operator = operator;
    this.text = text;
    this.field = field;
  }

  /** A parsed operator, with steps if its text may have any. */
  static Expression around(Expression operator, String name, Doc text) {
    if (!TimeSteps.knows(name) || operator.constant() != null) {
      return operator;
    }
    Value argument = text.get(name);
    Value date = argument.isDocument() ? argument.doc().get("date") : argument;
    boolean isField =
        date.isString() && date.string().startsWith("$") && !date.string().startsWith("$$");
    return isField ? new DateSteps(operator, Value.of(text), date.string().substring(1)) : operator;
  }

  @Override
  public Value evaluate(Doc root, Variables variables) {
    return operator.evaluate(root, variables);
  }

  @Override
  public ValueVector evaluateAll(Batch batch, Variables variables) {
    Optional<TimeSteps> known = steps;
    if (known == null) {
      known = Optional.ofNullable(TimeSteps.of(text, field));
      steps = known;
    }
    ValueVector dates = known.isEmpty() ? null : batch.values(FieldPath.of(field));
    long[] ends = dates == null ? null : endsOfSteps(dates, known.get());
    if (ends == null) {
      return operator.evaluateAll(batch, variables);
    }
    long[] stepOfRow = new long[batch.size()];
    for (int row = 0, step = 0; row < stepOfRow.length; row++) {
      long date = dates.bits(row);
      if (isUsual(dates, row) && (date > ends[step] || (step > 0 && date <= ends[step - 1]))) {
        int found = Arrays.binarySearch(ends, date);
        step = found < 0 ? ~found : found;
      }
      stepOfRow[row] = isUsual(dates, row) ? step : (long) ends.length + row;
    }
    Distinct distinct = Distinct.of(batch.size(), ValueVector.of(BsonTypes.INT64, stepOfRow));
    batch.work().holdRows(batch.size());
    return distinct.spread(operator.evaluateAll(batch.select(distinct.firstRows()), variables));
  }

  private static boolean isUsual(ValueVector dates, int row) {
    return dates.type(row) == BsonTypes.DATE
        && dates.bits(row) > -MAX_MILLIS
        && dates.bits(row) < MAX_MILLIS;
  }

  /** The last date of each step from the earliest row to the latest; null if there are too many. */
  private static long[] endsOfSteps(ValueVector dates, TimeSteps steps) {
    long first = Long.MAX_VALUE;
    long last = Long.MIN_VALUE;
    for (int row = 0; row < dates.size(); row++) {
      if (isUsual(dates, row)) {
        first = Math.min(first, dates.bits(row));
        last = Math.max(last, dates.bits(row));
      }
    }
    long[] ends = new long[first > last ? 0 : dates.size() / 2];
    for (int count = 0; count < ends.length; count++) {
      ends[count] = steps.sameUntil(count == 0 ? first : ends[count - 1] + 1);
      if (ends[count] >= last) {
        return Arrays.copyOf(ends, count + 1);
      }
    }
    return null;
  }

  @Override
  public void addDependencies(Dependencies needed) {
    operator.addDependencies(needed);
  }
}

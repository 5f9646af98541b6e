// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.bson.Value;
import java.time.DayOfWeek;
import java.time.LocalDate;

/** {@code $dateDiff}: the number of unit boundaries between two dates. */
final class DateDifference {

  private DateDifference() {}

  static void register(OperatorRegistry registry) {
    Dates.registerWithStartOfWeek(
        registry,
        NamedArguments.of("$dateDiff", 5166301, 5166302)
            .required("startDate", 5166303)
            .required("endDate", 5166304)
            .required("unit", 5166305)
            .optional("timezone")
            .optional("startOfWeek"),
        (operands, variables) -> difference(operands));
  }

  private static Value difference(Value[] operands) {
    if (Dates.anyNullish(operands[0], operands[1], operands[2], operands[3])) {
      return Value.NULL;
    }
    DateUnit unit = DateUnit.of(operands[2]);
    DayOfWeek startOfWeek = unit.startOfWeek(operands[4]);
    if (startOfWeek == null) {
      return Value.NULL;
    }
    Zone zone = Zone.of(operands[3]);
    long start = Dates.millis(operands[0], QueryErrorCode.DATE_DIFF_OF_NON_DATE);
    long end = Dates.millis(operands[1], QueryErrorCode.DATE_DIFF_OF_NON_DATE);
    LocalDate from = zone.local(start).toLocalDate();
    LocalDate to = zone.local(end).toLocalDate();
    return Value.of(
        switch (unit) {
          case YEAR, QUARTER, MONTH ->
              Math.floorDiv(months(to), unit.months()) - Math.floorDiv(months(from), unit.months());
          case WEEK -> weeks(to, startOfWeek) - weeks(from, startOfWeek);
          case DAY -> to.toEpochDay() - from.toEpochDay();
          case HOUR, MINUTE, SECOND -> onClock(start, end, zone, unit.millis() / 1000);
          case MILLISECOND -> millis(start, end);
        });
  }

  private static long months(LocalDate date) {
    return date.getYear() * 12L + date.getMonthValue() - 1;
  }

  private static long weeks(LocalDate date, DayOfWeek startOfWeek) {
    // 1970-01-01 was a Thursday
    long shift = DayOfWeek.THURSDAY.getValue() - (long) startOfWeek.getValue();
    return Math.floorDiv(date.toEpochDay() + shift, 7L);
  }

  /** The boundaries that the local clock passes, less the whole units by which it was set. */
  private static long onClock(long start, long end, Zone zone, long unitSeconds) {
    int before = zone.offsetSeconds(start);
    int after = zone.offsetSeconds(end);
    return Math.floorDiv(Math.floorDiv(end, 1000) + after, unitSeconds)
        - Math.floorDiv(Math.floorDiv(start, 1000) + before, unitSeconds)
        - (after - before) / unitSeconds;
  }

  private static long millis(long start, long end) {
    try {
      return Math.subtractExact(end, start);
    } catch (ArithmeticException tooFarApart) {
      throw Dates.overflow(5166308);
    }
  }
}

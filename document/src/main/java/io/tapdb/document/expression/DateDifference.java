// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.bson.Value;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;

/** {@code $dateDiff}: the number of unit boundaries between two dates. */
final class DateDifference {
  private static final long MILLIS_PER_HOUR = 3_600_000L;

  private DateDifference() {}

  static void register(OperatorRegistry registry) {
    registry.named(
        NamedArguments.of("$dateDiff", 5166301, 5166302)
            .required("startDate", 5166303)
            .required("endDate", 5166304)
            .required("unit", 5166305)
            .optional("timezone")
            .optional("startOfWeek"),
        (operands, variables) -> {
          if (Dates.anyNullish(operands)) {
            return Value.NULL;
          }
          long start = Dates.millis(operands[0], QueryErrorCode.DATE_DIFF_OF_NON_DATE);
          long end = Dates.millis(operands[1], QueryErrorCode.DATE_DIFF_OF_NON_DATE);
          ZoneId zone = Dates.zone(operands[3]);
          return Value.of(
              between(
                  Dates.at(start, zone),
                  Dates.at(end, zone),
                  DateUnit.of(operands[2]),
                  DateUnit.startOfWeek(operands[4])));
        });
  }

  private static long between(
      ZonedDateTime start, ZonedDateTime end, DateUnit unit, DayOfWeek startOfWeek) {
    return switch (unit) {
      case YEAR, QUARTER, MONTH ->
          Math.floorDiv(months(end), unit.months()) - Math.floorDiv(months(start), unit.months());
      case WEEK -> weeks(end.toLocalDate(), startOfWeek) - weeks(start.toLocalDate(), startOfWeek);
      case DAY -> end.toLocalDate().toEpochDay() - start.toLocalDate().toEpochDay();
      case HOUR, MINUTE, SECOND, MILLISECOND ->
          Math.floorDiv(aligned(end), unit.millis()) - Math.floorDiv(aligned(start), unit.millis());
    };
  }

  private static long months(ZonedDateTime date) {
    return date.getYear() * 12L + date.getMonthValue() - 1;
  }

  private static long weeks(LocalDate date, DayOfWeek startOfWeek) {
    // 1970-01-01 was a Thursday
    long shift = DayOfWeek.THURSDAY.getValue() - (long) startOfWeek.getValue();
    return Math.floorDiv(date.toEpochDay() + shift, 7L);
  }

  /**
   * Milliseconds shifted so that hours start on the hour in zones with an offset of half an hour
   * too.
   */
  private static long aligned(ZonedDateTime date) {
    long offset = date.getOffset().getTotalSeconds() * 1000L % MILLIS_PER_HOUR;
    try {
      return Math.addExact(Dates.millis(date), offset);
    } catch (ArithmeticException tooFar) {
      throw Dates.overflow();
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.temporal.TemporalAdjusters;
import java.util.function.LongUnaryOperator;

/**
 * {@code $dateTrunc}: the start of the bin that a date falls in. Bins are counted from the start of
 * the year 2000 in the given time zone.
 */
final class DateTruncation {
  private static final LocalDate REFERENCE = LocalDate.of(2000, 1, 1);

  private static final long LARGE_BIN = 100_000_000_000L;

  private DateTruncation() {}

  static void register(OperatorRegistry registry) {
    Dates.registerWithStartOfWeek(
        registry,
        NamedArguments.of("$dateTrunc", 5439007, 5439008)
            .required("date", 5439009)
            .required("unit", 5439010)
            .optional("binSize")
            .optional("timezone")
            .optional("startOfWeek"),
        (operands, variables) -> truncated(operands));
  }

  private static Value truncated(Value[] operands) {
    if (Dates.anyNullish(operands[0], operands[1], operands[2], operands[3])) {
      return Value.NULL;
    }
    long bin = binSize(operands[2]);
    DateUnit unit = DateUnit.of(operands[1]);
    DayOfWeek startOfWeek = unit.startOfWeek(operands[4]);
    if (startOfWeek == null) {
      return Value.NULL;
    }
    Zone zone = Zone.of(operands[3]);
    long date = Dates.millis(operands[0], QueryErrorCode.DATE_TRUNC_OF_NON_DATE);
    try {
      return Value.date(
          unit.isCalendar()
              ? zone.startOf(firstDay(zone.local(date).toLocalDate(), unit, bin, startOfWeek))
              : fixed(date, zone, Math.multiplyExact(bin, unit.millis())));
    } catch (ArithmeticException | DateTimeException outOfRange) {
      int ofCalendar = bin > LARGE_BIN ? 5439006 : 5976500;
      throw Dates.overflow(unit.isCalendar() ? ofCalendar : 5439002);
    }
  }

  /** For constant options: how many milliseconds from a date on are certainly in its bin. */
  static LongUnaryOperator restOfBin(Doc options, Zone zone) {
    DateUnit unit = DateUnit.of(options.get("unit"));
    if (unit.isCalendar()) {
      return date -> zone.restOf(DateUnit.DAY, date);
    }
    long size = options.has("binSize") ? binSize(options.get("binSize")) : 1;
    long bin = Math.multiplyExact(size, unit.millis());
    long reference = zone.startOf(REFERENCE);
    return date -> bin - Math.floorMod(date - reference, bin);
  }

  private static long binSize(Value size) {
    if (size == null) {
      return 1;
    }
    if (!size.isNumber() || !Numbers.isIntegral(size)) {
      throw new TapdbException(
          QueryErrorCode.DATE_TRUNC_BIN,
          "$dateTrunc requires 'binSize' to be a 64-bit integer, found " + size);
    }
    if (Numbers.toLong(size) <= 0) {
      throw new TapdbException(
          QueryErrorCode.DATE_TRUNC_BIN_NOT_POSITIVE,
          "$dateTrunc requires 'binSize' to be greater than 0, found " + size);
    }
    return Numbers.toLong(size);
  }

  private static long fixed(long date, Zone zone, long bin) {
    long reference = zone.startOf(REFERENCE);
    long since = Math.subtractExact(date, reference);
    return Math.subtractExact(date, Math.floorMod(since, bin));
  }

  private static LocalDate firstDay(LocalDate day, DateUnit unit, long bin, DayOfWeek startOfWeek) {
    LocalDate start;
    if (unit.months() > 0) {
      long size = Math.multiplyExact(bin, (long) unit.months());
      long months = (day.getYear() - 2000) * 12L + day.getMonthValue() - 1;
      start = REFERENCE.plusMonths(Math.floorDiv(months, size) * size);
    } else {
      LocalDate first =
          unit == DateUnit.WEEK
              ? REFERENCE.with(TemporalAdjusters.nextOrSame(startOfWeek))
              : REFERENCE;
      long size = Math.multiplyExact(bin, unit == DateUnit.WEEK ? 7L : 1L);
      long days = day.toEpochDay() - first.toEpochDay();
      start = first.plusDays(Math.floorDiv(days, size) * size);
    }
    return start;
  }
}

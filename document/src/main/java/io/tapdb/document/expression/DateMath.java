// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.time.DateTimeException;
import java.time.LocalDateTime;

/** {@code $dateAdd} and {@code $dateSubtract}: adds an amount of time units to a date. */
final class DateMath {
  private DateMath() {}

  static void register(OperatorRegistry registry) {
    move(registry, "$dateAdd", 1);
    move(registry, "$dateSubtract", -1);
  }

  private static void move(OperatorRegistry registry, String name, int sign) {
    registry.named(
        NamedArguments.of(name, 5166400, 5166401)
            .required("startDate", 5166402)
            .required("unit", 5166402)
            .required("amount", 5166402)
            .optional("timezone"),
        (operands, variables) -> {
          if (Dates.anyNullish(operands)) {
            return Value.NULL;
          }
          long start = Dates.millis(operands[0], QueryErrorCode.DATE_MOVE_START);
          DateUnit unit = DateUnit.of(operands[1]);
          if (!operands[2].isNumber() || !Numbers.isIntegral(operands[2])) {
            throw new TapdbException(
                QueryErrorCode.DATE_MOVE_AMOUNT,
                name + " expects integer amount of time units, found " + operands[2]);
          }
          long amount = Numbers.toLong(operands[2]);
          if (amount == Long.MIN_VALUE && sign < 0) {
            throw Dates.overflow(6045000);
          }
          if (unit.exceedsAllDates(amount)) {
            throw Dates.overflow(5976500);
          }
          return Value.date(moved(start, unit, sign * amount, Zone.of(operands[3])));
        });
  }

  private static long moved(long start, DateUnit unit, long amount, Zone zone) {
    try {
      if (!unit.isCalendar()) {
        return Math.addExact(start, Math.multiplyExact(amount, unit.millis()));
      }
      LocalDateTime date = zone.local(start);
      return zone.date(
          switch (unit) {
            case WEEK -> date.plusWeeks(amount);
            case DAY -> date.plusDays(amount);
            default -> date.plusMonths(Math.multiplyExact(amount, (long) unit.months()));
          },
          start);
    } catch (ArithmeticException | DateTimeException outOfRange) {
      throw Dates.overflow(unit == DateUnit.MILLISECOND ? Dates.DURATION_OVERFLOW : 5166406);
    }
  }
}

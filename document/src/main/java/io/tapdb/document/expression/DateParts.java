// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Value;
import java.time.LocalDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.IsoFields;
import java.util.function.ToIntFunction;

/** The operators that return one part of a date, such as {@code $year}. */
final class DateParts {
  private DateParts() {}

  static void register(OperatorRegistry registry) {
    part(registry, "$year", LocalDateTime::getYear);
    part(registry, "$month", LocalDateTime::getMonthValue);
    part(registry, "$dayOfMonth", LocalDateTime::getDayOfMonth);
    part(registry, "$dayOfYear", LocalDateTime::getDayOfYear);
    part(registry, "$dayOfWeek", DateParts::dayOfWeek);
    part(registry, "$isoDayOfWeek", date -> date.getDayOfWeek().getValue());
    part(registry, "$hour", LocalDateTime::getHour);
    part(registry, "$minute", LocalDateTime::getMinute);
    part(registry, "$second", LocalDateTime::getSecond);
    part(registry, "$millisecond", date -> date.get(ChronoField.MILLI_OF_SECOND));
    part(registry, "$week", DateParts::week);
    part(registry, "$isoWeek", date -> date.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR));
    register(registry, "$isoWeekYear", date -> Value.of((long) isoWeekYear(date)));
  }

  /** The day of the week, 1 for Sunday. */
  static int dayOfWeek(LocalDateTime date) {
    return date.getDayOfWeek().getValue() % 7 + 1;
  }

  /**
   * The week of the year; weeks start on Sunday, and the days before the first Sunday are week 0.
   */
  static int week(LocalDateTime date) {
    return (date.getDayOfYear() + 7 - dayOfWeek(date)) / 7;
  }

  static int isoWeekYear(LocalDateTime date) {
    return date.get(IsoFields.WEEK_BASED_YEAR);
  }

  private static void part(
      OperatorRegistry registry, String name, ToIntFunction<LocalDateTime> part) {
    register(registry, name, date -> Value.of(part.applyAsInt(date)));
  }

  private interface Part {
    Value of(LocalDateTime date);
  }

  private static void register(OperatorRegistry registry, String name, Part part) {
    NamedArguments arguments =
        NamedArguments.of(name, 40536, 40535).required("date", 40539).optional("timezone");
    AnyErrorCode zoneNotString = AnyErrorCode.of(40533);
    ValueFunction function =
        (operands, variables) -> {
          Value zone = operands.length > 1 ? operands[1] : null;
          if (operands[0].isNullish() || (zone != null && zone.isNullish())) {
            return Value.NULL;
          }
          if (zone != null) {
            StringOperands.require(zone, zoneNotString, "timezone");
          }
          return part.of(Zone.of(zone).local(Dates.millis(operands[0])));
        };
    registry.special(
        name,
        (argument, parser) -> {
          boolean named = NamedArguments.areIn(argument);
          Expression[] operands =
              named ? arguments.parse(argument, parser) : parser.operands(argument);
          if (!named && operands.length != 1) {
            throw new TapdbException(
                QueryErrorCode.DATE_PART_OPERANDS,
                name
                    + " accepts exactly one argument if given an array, but was given "
                    + operands.length);
          }
          return Call.of(function, operands, parser.context());
        });
  }
}

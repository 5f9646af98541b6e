// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongUnaryOperator;

/**
 * Tells for how long an expression keeps its value while a date field grows and all else stays the
 * same. It knows {@code $dateTrunc}, {@code $dateToString} and the parts of dates, inside of any
 * other operators.
 */
public final class TimeSteps {
  /** Their values may differ although the fields that the text names do not. */
  private static final List<String> OPAQUE =
      List.of(
          "$rand",
          "$createUUID",
          "$createObjectId",
          "$currentDate",
          "$function",
          "$_internalJsEmit",
          "$getField",
          "$$ROOT",
          "$$CURRENT");

  private static final Set<String> PARTS_OF_DAYS =
      Set.of(
          "$year",
          "$month",
          "$week",
          "$dayOfMonth",
          "$dayOfYear",
          "$dayOfWeek",
          "$isoDayOfWeek",
          "$isoWeek",
          "$isoWeekYear");

  private final String reference;

  /** For each use of the field, the milliseconds from a date until the value may change. */
  private final List<LongUnaryOperator> steps = new ArrayList<>();

  private TimeSteps(String field) {
    this.reference = "$" + field;
  }

  /**
   * Analyses an expression that is not parsed.
   *
   * @return null if its value may change with any row
   */
  public static TimeSteps of(Value expression, String field) {
    if (OPAQUE.stream().anyMatch(name -> ExpressionText.mentions(expression, name))) {
      return null;
    }
    TimeSteps found = new TimeSteps(field);
    try {
      return found.collect(expression) ? found : null;
    } catch (TapdbException | ArithmeticException computedOrInvalidOption) {
      return null;
    }
  }

  /** Whether an operator may have steps. */
  static boolean knows(String operator) {
    return switch (operator) {
      case "$dateTrunc", "$dateToString", "$minute", "$hour" -> true;
      default -> PARTS_OF_DAYS.contains(operator);
    };
  }

  /** A date up to which, inclusively, the value is the same as at this one. */
  public long sameUntil(long date) {
    long until = Long.MAX_VALUE;
    for (LongUnaryOperator step : steps) {
      // the sum is less than the date if it overflows
      until = Math.min(until, Math.max(date, date + step.applyAsLong(date) - 1));
    }
    return until;
  }

  private boolean collect(Value expression) {
    if (!expression.isDocument() && !expression.isArray()) {
      return !isField(expression);
    }
    FieldCursor field = expression.doc().fields();
    while (field.next()) {
      LongUnaryOperator step = stepOf(field.name(), field.value());
      if (step != null) {
        steps.add(step);
      } else if (!collect(field.value())) {
        return false;
      }
    }
    return true;
  }

  private boolean isField(Value operand) {
    return operand.isString() && operand.string().equals(reference);
  }

  private LongUnaryOperator stepOf(String operator, Value argument) {
    Doc options = argument.isDocument() ? argument.doc() : Doc.EMPTY;
    if (!(isField(argument) || isField(options.get("date")))
        || ExpressionText.mentions(Value.of(options.without("date")), "$")) {
      return null;
    }
    Zone zone = options.has("timezone") ? Zone.of(options.get("timezone")) : Zone.UTC;
    return switch (operator) {
      case "$dateTrunc" -> DateTruncation.restOfBin(options, zone);
      case "$dateToString" -> restOfText(options.get("format"), zone);
      case "$minute" -> date -> zone.restOf(DateUnit.MINUTE, date);
      case "$hour" -> date -> zone.restOf(DateUnit.HOUR, date);
      default -> PARTS_OF_DAYS.contains(operator) ? date -> zone.restOf(DateUnit.DAY, date) : null;
    };
  }

  /** The steps of the finest unit that a format shows; null if it may show seconds. */
  private static LongUnaryOperator restOfText(Value format, Zone zone) {
    String text = format.isString() ? format.string() : "%S";
    if (text.contains("%S") || text.contains("%L")) {
      return null;
    }
    DateUnit unit =
        text.contains("%M") ? DateUnit.MINUTE : text.contains("%H") ? DateUnit.HOUR : DateUnit.DAY;
    return date -> zone.restOf(unit, date);
  }
}

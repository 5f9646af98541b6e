// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** {@code $dateToString} and {@code $dateFromString}. */
final class DateFormatting {
  private static final DateFormat UTC_FORMAT = DateFormat.of("%Y-%m-%dT%H:%M:%S.%LZ");
  private static final DateFormat LOCAL_FORMAT = DateFormat.of("%Y-%m-%dT%H:%M:%S.%L");

  private DateFormatting() {}

  static void register(OperatorRegistry registry) {
    registry.named(
        NamedArguments.of("$dateToString", 18629, 18534)
            .required("date", 18628)
            .optional("format")
            .optional("timezone")
            .optional("onNull"),
        (operands, variables) -> toText(operands, variables));
    registry.named(
        NamedArguments.of("$dateFromString", 40540, 40541)
            .required("dateString", 40542)
            .optional("format")
            .optional("timezone")
            .optional("onError")
            .optional("onNull"),
        (operands, variables) -> {
          variables.countStep();
          return fromText(operands);
        });
  }

  private static Value toText(Value[] operands, Variables variables) {
    Value format = operands[1];
    Value zone = operands[2];
    // invalid options are reported even if there is no date
    DateFormat given =
        isNullish(format)
            ? null
            : DateFormat.of(
                StringOperands.require(
                        format, QueryErrorCode.DATE_FORMAT_NOT_STRING, "'format' of $dateToString")
                    .string());
    ZoneId meant = isNullish(zone) ? ZoneOffset.UTC : Dates.zone(zone);
    if (operands[0].isNullish()) {
      return operands[3] == null ? Value.NULL : operands[3];
    }
    if (isNull(zone) || isNull(format)) {
      return Value.NULL;
    }
    if (given == null) {
      given = meant.equals(ZoneOffset.UTC) ? UTC_FORMAT : LOCAL_FORMAT;
    }
    return Value.of(given.format(Dates.at(Dates.millis(operands[0]), meant), variables));
  }

  /** Whether an option is given but null or missing. */
  private static boolean isNull(Value option) {
    return option != null && option.isNullish();
  }

  private static boolean isNullish(Value option) {
    return option == null || option.isNullish();
  }

  private static Value fromText(Value[] operands) {
    Value format = operands[1];
    Value zone = operands[2];
    DateFormat given =
        isNullish(format)
            ? null
            : DateFormat.forReading(
                StringOperands.require(
                        format,
                        QueryErrorCode.DATE_PARSE_FORMAT_NOT_STRING,
                        "'format' of $dateFromString")
                    .string());
    ZoneId meant = isNullish(zone) ? ZoneOffset.UTC : Dates.zone(zone);
    if (operands[0].isNullish()) {
      return operands[4] == null ? Value.NULL : operands[4];
    }
    try {
      String text = text(operands[0]);
      if (isNull(zone) || isNull(format)) {
        return Value.NULL;
      }
      return Value.date(given == null ? DateStrings.parse(text, meant) : given.parse(text, meant));
    } catch (TapdbException failure) {
      if (operands[3] != null && failure.code() == ErrorCode.CONVERSION_FAILURE) {
        return operands[3];
      }
      throw failure;
    }
  }

  private static String text(Value date) {
    if (!date.isString()) {
      throw ValueConversion.failure(
          "$dateFromString requires that 'dateString' be a string, found: "
              + BsonTypes.name(date.type()));
    }
    return date.string();
  }
}

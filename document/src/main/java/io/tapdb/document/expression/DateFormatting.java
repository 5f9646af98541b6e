// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;

/**
 * {@code $dateToString} and {@code $dateFromString}; their fallbacks are evaluated only if needed.
 */
final class DateFormatting extends ScopedExpression {
  private static final DateFormat UTC_FORMAT = DateFormat.of("%Y-%m-%dT%H:%M:%S.%LZ");
  private static final DateFormat LOCAL_FORMAT = DateFormat.of("%Y-%m-%dT%H:%M:%S.%L");

  private static final int INPUT = 0;
  private static final int FORMAT = 1;
  private static final int ZONE = 2;
  private static final int ON_NULL = 3;
  private static final int ON_ERROR = 4;

  private final Expression[] operands;
  private final boolean reads;

  private DateFormatting(Expression[] operands, boolean reads) {
    this.operands = operands;
    this.reads = reads;
  }

  static void register(OperatorRegistry registry) {
    register(
        registry,
        NamedArguments.of("$dateToString", 18629, 18534)
            .required("date", 18628)
            .optional("format")
            .optional("timezone")
            .optional("onNull"),
        false);
    register(
        registry,
        NamedArguments.of("$dateFromString", 40540, 40541)
            .required("dateString", 40542)
            .optional("format")
            .optional("timezone")
            .optional("onNull")
            .optional("onError"),
        true);
  }

  private static void register(OperatorRegistry registry, NamedArguments arguments, boolean reads) {
    registry.special(
        arguments.operator(),
        (argument, parser) -> {
          Expression[] operands = arguments.parse(argument, parser);
          return Call.folded(new DateFormatting(operands, reads), operands, parser.context());
        });
  }

  @Override
  Value compute(Doc root, Variables variables) {
    Value input = operand(INPUT, root, variables);
    Value format = operand(FORMAT, root, variables);
    Value zone = operand(ZONE, root, variables);
    // invalid options are reported even if there is no input
    DateFormat given = format == null || format.isNullish() ? null : format(format);
    Zone meant = Dates.anyNullish(zone) ? Zone.UTC : Zone.of(zone);
    if (input.isNullish()) {
      return operands[ON_NULL] == null ? Value.NULL : operand(ON_NULL, root, variables);
    }
    if (Dates.anyNullish(format, zone) && (!reads || input.isString())) {
      return Value.NULL;
    }
    if (!reads) {
      DateFormat usual = meant.equals(Zone.UTC) ? UTC_FORMAT : LOCAL_FORMAT;
      return Value.of(
          (given == null ? usual : given).format(Dates.millis(input), meant, variables));
    }
    variables.countStep();
    try {
      String text =
          StringOperands.require(
                  input, ErrorCode.CONVERSION_FAILURE, "'dateString' of $dateFromString")
              .string();
      return Value.date(given == null ? DateStrings.parse(text, meant) : given.parse(text, meant));
    } catch (TapdbException failure) {
      if (operands[ON_ERROR] == null || failure.code() != ErrorCode.CONVERSION_FAILURE) {
        throw failure;
      }
      return operand(ON_ERROR, root, variables);
    }
  }

  /** The value of an operand; null if it was omitted. */
  private Value operand(int index, Doc root, Variables variables) {
    if (operands[index] == null) {
      return null;
    }
    Value value = operands[index].evaluate(root, variables);
    variables.countOperand(value);
    return value;
  }

  private DateFormat format(Value format) {
    if (reads) {
      StringOperands.require(
          format, QueryErrorCode.DATE_PARSE_FORMAT_NOT_STRING, "'format' of $dateFromString");
      return DateFormat.forReading(format.string());
    }
    StringOperands.require(
        format, QueryErrorCode.DATE_FORMAT_NOT_STRING, "'format' of $dateToString");
    return DateFormat.of(format.string());
  }

  @Override
  public void addDependencies(Dependencies needed) {
    needed.addAll(operands);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Value;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Collects the operators of all families by name, with the kinds of arguments they accept. */
final class OperatorRegistry {
  /** A function of one operand. */
  interface Unary {
    Value apply(Value operand);
  }

  /** A function of two operands. */
  interface Binary {
    Value apply(Value first, Value second);
  }

  private final Map<String, OperatorParser> operators = new HashMap<>();

  Map<String, OperatorParser> operators() {
    return Map.copyOf(operators);
  }

  /** An operator that parses its argument itself. */
  void special(String name, OperatorParser parser) {
    if (operators.put(name, parser) != null) {
      throw new IllegalStateException("two operators are named " + name);
    }
  }

  void unary(String name, Unary function) {
    fixed(name, 1, (operands, variables) -> function.apply(operands[0]));
  }

  /** An operator that copies its one operand, and is charged the memory for that copy. */
  void unaryChargedForCopy(String name, Unary function) {
    fixed(
        name,
        1,
        (operands, variables) -> {
          variables.hold(operands[0].length());
          return function.apply(operands[0]);
        });
  }

  void binary(String name, Binary function) {
    fixed(name, 2, (operands, variables) -> function.apply(operands[0], operands[1]));
  }

  void binary(String name, Binary function, Kernel kernel) {
    fixed(
        name,
        2,
        new Kernel.Typed(
            (operands, variables) -> function.apply(operands[0], operands[1]), kernel));
  }

  /** An operator with a fixed number of operands. */
  void fixed(String name, int count, ValueFunction function) {
    fixed(name, count, QueryErrorCode.WRONG_OPERAND_COUNT, function);
  }

  void fixed(String name, int count, AnyErrorCode ifOtherCount, ValueFunction function) {
    special(
        name,
        (argument, parser) -> {
          Expression[] operands = parser.operands(argument);
          if (operands.length != count) {
            throw new TapdbException(
                ifOtherCount,
                String.format(
                    Locale.ROOT,
                    "Expression %s takes exactly %d arguments. %d were passed in.",
                    name,
                    count,
                    operands.length));
          }
          return Call.of(function, operands, parser.context());
        });
  }

  /** An operator with optional operands at the end; the function does not receive omitted ones. */
  void ranged(String name, int min, int max, ValueFunction function) {
    special(
        name,
        (argument, parser) -> {
          Expression[] operands = parser.operands(argument);
          if (operands.length < min || operands.length > max) {
            throw new TapdbException(
                QueryErrorCode.OPERAND_COUNT_OUT_OF_RANGE,
                String.format(
                    Locale.ROOT,
                    "Expression %s takes at least %d arguments, and at most %d, but %d were passed"
                        + " in.",
                    name,
                    min,
                    max,
                    operands.length));
          }
          return Call.of(function, operands, parser.context());
        });
  }

  /** An operator with any number of operands. */
  void variadic(String name, ValueFunction function) {
    special(
        name, (argument, parser) -> Call.of(function, parser.operands(argument), parser.context()));
  }

  /** The same for one that is null if an operand is; later operands are not evaluated then. */
  void untilNull(String name, ValueFunction function) {
    special(
        name,
        (argument, parser) ->
            Call.untilNull(function, parser.operands(argument), parser.context()));
  }

  /** An operator with named arguments. */
  void named(NamedArguments arguments, ValueFunction function) {
    special(
        arguments.operator(),
        (argument, parser) ->
            Call.of(function, arguments.parse(argument, parser), parser.context()));
  }
}

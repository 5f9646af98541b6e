// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The accumulators that are also expressions: over their operands, or over the elements of a single
 * operand that is an array.
 */
final class Statistics {
  private Statistics() {}

  static void register(OperatorRegistry registry) {
    registry.variadic("$sum", (operands, variables) -> sum(spread(operands, variables), variables));
    registry.variadic(
        "$avg", (operands, variables) -> average(spread(operands, variables), variables));
    registry.variadic("$min", extreme(-1));
    registry.variadic("$max", extreme(1));
    registry.variadic(
        "$stdDevPop", (operands, variables) -> deviation(spread(operands, variables), false));
    registry.variadic(
        "$stdDevSamp", (operands, variables) -> deviation(spread(operands, variables), true));
  }

  /** The operands, or the elements of the only one if that is an array. */
  static List<Value> spread(Value[] operands, Variables variables) {
    if (operands.length != 1 || !operands[0].isArray()) {
      return List.of(operands);
    }
    List<Value> elements = new ArrayList<>();
    FieldCursor element = operands[0].doc().fields();
    while (element.next()) {
      variables.holdElement();
      elements.add(element.value());
    }
    return elements;
  }

  private static Value sum(List<Value> values, Variables variables) {
    NumberSum sum = new NumberSum();
    for (Value value : values) {
      if (value.isNumber()) {
        variables.countOperand(value);
        sum.add(value);
      }
    }
    return sum.result();
  }

  private static Value average(List<Value> values, Variables variables) {
    NumberSum sum = new NumberSum();
    int count = 0;
    for (Value value : values) {
      if (value.isNumber()) {
        variables.countOperand(value);
        sum.add(value);
        count++;
      }
    }
    return count == 0 ? Value.NULL : sum.average(count);
  }

  private static ComparingFunction extreme(int direction) {
    return (operands, variables, collation) ->
        extreme(spread(operands, variables), direction, variables.meter().counting(collation));
  }

  private static Value extreme(List<Value> values, int direction, Comparator<Value> order) {
    Value best = Value.NULL;
    for (Value value : values) {
      if (!value.isNullish()
          && (best == Value.NULL || Integer.signum(order.compare(value, best)) * direction > 0)) {
        best = value;
      }
    }
    return best;
  }

  private static Value deviation(List<Value> values, boolean sample) {
    StandardDeviation deviation = new StandardDeviation();
    for (Value value : values) {
      if (value.isNumber()) {
        deviation.add(Numbers.toDouble(value));
      }
    }
    return deviation.result(sample);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.function.Function;

/** A parsed {@code $percentile} or {@code $median}; both are expressions and accumulators. */
public final class Percentiles {
  private final Expression input;

  /** Null for the median, whose result is not an array. */
  private final double[] fractions;

  private Percentiles(Expression input, double[] fractions) {
    this.input = input;
    this.fractions = fractions;
  }

  static void register(OperatorRegistry registry) {
    expression(registry, "$percentile", QueryErrorCode.PERCENTILE_NOT_OBJECT);
    expression(registry, "$median", QueryErrorCode.MEDIAN_NOT_OBJECT);
  }

  private static void expression(OperatorRegistry registry, String name, QueryErrorCode notObject) {
    registry.special(
        name,
        (argument, parser) -> {
          Percentiles wanted = parse(name, argument, notObject, parser::operand);
          return Call.of(
              (operands, variables) -> wanted.ofValue(operands[0], variables),
              new Expression[] {wanted.input},
              parser.context());
        });
  }

  private Value ofValue(Value value, Variables variables) {
    if (!value.isArray()) {
      Value only = value.isNumber() ? Value.of(Numbers.toDouble(value)) : Value.NULL;
      return result(fraction -> only, variables);
    }
    Distribution numbers = Distribution.exact();
    FieldCursor element = value.doc().fields();
    while (element.next()) {
      variables.holdInBuffer(Double.BYTES);
      numbers.add(element.value());
    }
    return of(numbers, variables);
  }

  /**
   * Parses the argument of the operator with this name.
   *
   * @param notObject the code for an argument that is no document
   * @param parser parses the expressions in it
   */
  public static Percentiles parse(
      String name, Value argument, QueryErrorCode notObject, Function<Value, Expression> parser) {
    if (!argument.isDocument()) {
      throw new TapdbException(
          notObject, "the specification of " + name + " must be an object; found " + argument);
    }
    boolean median = name.equals("$median");
    Doc arguments = argument.doc();
    checkNames(
        name, arguments, median ? List.of("input", "method") : List.of("input", "p", "method"));
    Value method = arguments.get("method");
    if (!method.sameBytes(Value.of("approximate"))) {
      throw new TapdbException(
          method.isString() ? ErrorCode.BAD_VALUE : ErrorCode.TYPE_MISMATCH,
          "the 'method' of " + name + " must be 'approximate', found " + method);
    }
    return new Percentiles(
        parser.apply(arguments.get("input")),
        median ? null : fractions(parser.apply(arguments.get("p")).constant()));
  }

  private static void checkNames(String operator, Doc arguments, List<String> names) {
    String start = "BSON field '" + operator + ".";
    List<String> missing = new ArrayList<>(names);
    FieldCursor field = arguments.fields();
    while (field.next()) {
      if (!names.contains(field.name())) {
        throw new TapdbException(
            ErrorCode.IDL_UNKNOWN_FIELD, start + field.name() + "' is an unknown field.");
      }
      if (!missing.remove(field.name())) {
        throw new TapdbException(
            ErrorCode.IDL_DUPLICATE_FIELD, start + field.name() + "' is a duplicate field");
      }
    }
    if (!missing.isEmpty()) {
      throw new TapdbException(
          ErrorCode.IDL_FAILED_TO_PARSE,
          start + missing.getFirst() + "' is missing but a required field");
    }
  }

  private static double[] fractions(Value p) {
    if (p == null) {
      throw new TapdbException(
          QueryErrorCode.PERCENTILE_P_NOT_CONSTANT, "the 'p' of $percentile must be constant");
    }
    if (!p.isArray() || p.doc().isEmpty()) {
      throw notFractions(QueryErrorCode.PERCENTILE_P_NOT_ARRAY, p);
    }
    double[] fractions = new double[p.doc().size()];
    FieldCursor element = p.doc().fields();
    for (int i = 0; element.next(); i++) {
      if (!element.value().isNumber()) {
        throw notFractions(QueryErrorCode.PERCENTILE_P_NOT_NUMBER, element.value());
      }
      fractions[i] = Numbers.toDouble(element.value());
      if (!(fractions[i] >= 0 && fractions[i] <= 1)) {
        throw notFractions(QueryErrorCode.PERCENTILE_P_OUT_OF_RANGE, element.value());
      }
    }
    return fractions;
  }

  private static TapdbException notFractions(QueryErrorCode code, Value found) {
    return new TapdbException(
        code, "the 'p' of $percentile must be an array of numbers from 0 to 1, found " + found);
  }

  /** The expression that gives the numbers. */
  public Expression input() {
    return input;
  }

  /** The result of the operator for these numbers. */
  public Value of(Distribution numbers, Variables variables) {
    return result(numbers::percentile, variables);
  }

  private Value result(DoubleFunction<Value> percentile, Variables variables) {
    if (fractions == null) {
      return percentile.apply(0.5);
    }
    ArrayWriter results = new ArrayWriter(variables);
    for (double fraction : fractions) {
      variables.countStep();
      results.add(percentile.apply(fraction));
    }
    return results.build();
  }
}

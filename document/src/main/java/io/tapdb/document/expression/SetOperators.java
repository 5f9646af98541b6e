// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Operators that treat arrays as sets: order and duplicates do not matter, and results are sorted.
 */
final class SetOperators {
  private SetOperators() {}

  static void register(OperatorRegistry registry) {
    registry.untilNull("$setUnion", ComparingFunction.of(SetOperators::union));
    registry.untilNull("$setIntersection", ComparingFunction.of(SetOperators::intersection));
    registry.fixed("$setDifference", 2, ComparingFunction.of(SetOperators::difference));
    registry.special("$setEquals", SetOperators::parseEquals);
    registry.fixed("$setIsSubset", 2, ComparingFunction.of(SetOperators::isSubset));
    registry.unary(
        "$anyElementTrue", array -> any(array, true, QueryErrorCode.ANY_ELEMENT_OF_NON_ARRAY));
    registry.unary(
        "$allElementsTrue",
        array -> Value.of(!any(array, false, QueryErrorCode.ALL_ELEMENTS_OF_NON_ARRAY).bool()));
  }

  private static Set<Value> setOf(
      Value array, AnyErrorCode notArray, String what, Variables variables, Collation collation) {
    ArrayAccess.require(array, notArray, what);
    Set<Value> set = new TreeSet<>(variables.meter().counting(collation));
    FieldCursor element = array.doc().fields();
    while (element.next()) {
      variables.countStep();
      if (set.add(element.value())) {
        variables.holdElement();
      }
    }
    return set;
  }

  private static Value union(Value[] operands, Variables variables, Collation collation) {
    Set<Value> union = new TreeSet<>(variables.meter().counting(collation));
    for (Value operand : operands) {
      if (operand.isNullish()) {
        return Value.NULL;
      }
      union.addAll(
          setOf(
              operand,
              QueryErrorCode.SET_UNION_OF_NON_ARRAY,
              "All operands of $setUnion",
              variables,
              collation));
    }
    return ArrayBuilding.arrayOf(union, variables);
  }

  private static Value intersection(Value[] operands, Variables variables, Collation collation) {
    Set<Value> shared = null;
    for (Value operand : operands) {
      if (operand.isNullish()) {
        return Value.NULL;
      }
      Set<Value> set =
          setOf(
              operand,
              QueryErrorCode.SET_INTERSECTION_OF_NON_ARRAY,
              "All operands of $setIntersection",
              variables,
              collation);
      if (shared == null) {
        shared = set;
      } else {
        shared.removeIf(value -> !set.contains(value));
      }
    }
    return ArrayBuilding.arrayOf(shared == null ? List.of() : shared, variables);
  }

  private static Value difference(Value[] operands, Variables variables, Collation collation) {
    if (operands[0].isNullish() || operands[1].isNullish()) {
      return Value.NULL;
    }
    ArrayAccess.require(
        operands[0], QueryErrorCode.SET_DIFFERENCE_OF_NON_ARRAY, "$setDifference's first operand");
    Set<Value> seen =
        setOf(
            operands[1],
            QueryErrorCode.SET_DIFFERENCE_BY_NON_ARRAY,
            "$setDifference's second operand",
            variables,
            collation);
    List<Value> rest = new ArrayList<>();
    for (Value element : ArrayBuilding.elements(operands[0], variables)) {
      if (seen.add(element)) {
        rest.add(element);
      }
    }
    return ArrayBuilding.arrayOf(rest, variables);
  }

  private static Expression parseEquals(Value argument, ExpressionParser parser) {
    Expression[] operands = parser.operands(argument);
    boolean badConstant =
        Arrays.stream(operands)
            .map(Expression::constant)
            .anyMatch(value -> value != null && !value.isArray());
    AnyErrorCode notArray =
        badConstant ? AnyErrorCode.of(5887502) : QueryErrorCode.SET_EQUALS_OF_NON_ARRAY;
    ComparingFunction equal =
        (values, variables, collation) -> areEqual(values, notArray, variables, collation);
    return Call.of(equal, operands, parser.context());
  }

  private static Value areEqual(
      Value[] operands, AnyErrorCode notArray, Variables variables, Collation collation) {
    if (operands.length < 2) {
      throw new TapdbException(
          QueryErrorCode.SET_EQUALS_OPERANDS,
          "$setEquals needs at least two arguments had: " + operands.length);
    }
    Set<Value> first = null;
    for (Value operand : operands) {
      Set<Value> set = setOf(operand, notArray, "All operands of $setEquals", variables, collation);
      if (first == null) {
        first = set;
      } else if (first.size() != set.size() || !first.containsAll(set)) {
        return Value.FALSE;
      }
    }
    return Value.TRUE;
  }

  private static Value isSubset(Value[] operands, Variables variables, Collation collation) {
    Set<Value> part =
        setOf(
            operands[0],
            QueryErrorCode.SET_IS_SUBSET_OF_NON_ARRAY,
            "$setIsSubset's first operand",
            variables,
            collation);
    Set<Value> whole =
        setOf(
            operands[1],
            QueryErrorCode.SET_IS_SUBSET_IN_NON_ARRAY,
            "$setIsSubset's second operand",
            variables,
            collation);
    return Value.of(whole.containsAll(part));
  }

  private static Value any(Value array, boolean truth, AnyErrorCode notArray) {
    ArrayAccess.require(array, notArray, "The argument of $anyElementTrue or $allElementsTrue");
    FieldCursor element = array.doc().fields();
    while (element.next()) {
      if (Truth.of(element.value()) == truth) {
        return Value.TRUE;
      }
    }
    return Value.FALSE;
  }
}

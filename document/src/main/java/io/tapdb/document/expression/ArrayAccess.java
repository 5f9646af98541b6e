// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import java.util.Collections;
import java.util.List;

/** Operators that read arrays: elements by position, positions by element, size and slices. */
final class ArrayAccess {
  private ArrayAccess() {}

  static void register(OperatorRegistry registry) {
    registry.unary("$isArray", value -> Value.of(value.isArray()));
    registry.fixed("$size", 1, ArrayAccess::size);
    registry.fixed("$arrayElemAt", 2, ArrayAccess::elementAt);
    registry.unary("$first", array -> end("$first", array, 0));
    registry.unary("$last", array -> end("$last", array, -1));
    registry.fixed("$in", 2, ComparingFunction.of(ArrayAccess::isIn));
    registry.ranged("$indexOfArray", 2, 4, ComparingFunction.of(ArrayAccess::indexOf));
    registry.ranged("$slice", 2, 3, ArrayAccess::slice);
  }

  /** The operand, which must be an array. */
  static Value require(Value operand, AnyErrorCode notArray, String what) {
    if (!operand.isArray()) {
      throw new TapdbException(
          notArray, what + " must be an array, but is " + BsonTypes.name(operand.type()));
    }
    return operand;
  }

  private static Value size(Value[] operands, Variables variables) {
    require(operands[0], QueryErrorCode.SIZE_OF_NON_ARRAY, "The argument to $size");
    return Value.of(ArrayElementCache.size(operands[0], variables));
  }

  private static Value elementAt(Value[] operands, Variables variables) {
    Value array = operands[0];
    Value index = operands[1];
    if (array.isNullish() || index.isNullish()) {
      return Value.NULL;
    }
    require(array, QueryErrorCode.ELEMENT_OF_NON_ARRAY, "$arrayElemAt's first argument");
    int at = Numeric.int32(index, 28690, 28691, "$arrayElemAt's second argument");
    return ArrayElementCache.at(array, at, variables);
  }

  private static Value end(String name, Value array, int index) {
    if (array.isNullish()) {
      return Value.NULL;
    }
    return at(require(array, QueryErrorCode.ELEMENT_OF_NON_ARRAY, name + "'s argument"), index);
  }

  /** The element at this index, counted from the end when negative, or missing. */
  static Value at(Value array, int index) {
    int skip = index >= 0 ? index : array.doc().size() + index;
    if (skip < 0) {
      return Value.MISSING;
    }
    FieldCursor element = array.doc().fields();
    while (element.next()) {
      if (skip-- == 0) {
        return element.value();
      }
    }
    return Value.MISSING;
  }

  private static Value isIn(Value[] operands, Variables variables, Collation collation) {
    require(operands[1], QueryErrorCode.IN_NON_ARRAY, "$in's second argument");
    List<Value> sorted = ArrayElementCache.sortedForSearch(operands[1], collation, variables);
    if (sorted != null && !operands[0].isMissing()) {
      return Value.of(Collections.binarySearch(sorted, operands[0], collation) >= 0);
    }
    return Value.of(
        indexOf(operands[1], operands[0], 0, Integer.MAX_VALUE, variables, collation) >= 0);
  }

  private static Value indexOf(Value[] operands, Variables variables, Collation collation) {
    if (operands[0].isNullish()) {
      return Value.NULL;
    }
    require(operands[0], QueryErrorCode.INDEX_OF_IN_NON_ARRAY, "$indexOfArray's first argument");
    int from = Substrings.bound("$indexOfArray", operands, 2, 0);
    int to = Substrings.bound("$indexOfArray", operands, 3, Integer.MAX_VALUE);
    return Value.of(indexOf(operands[0], operands[1], from, to, variables, collation));
  }

  private static int indexOf(
      Value array, Value wanted, int from, int to, Variables variables, Collation collation) {
    FieldCursor element = array.doc().fields();
    for (int i = 0; i < to && element.next(); i++) {
      variables.meter().pass((long) element.value().length() + wanted.length());
      if (i >= from && Comparisons.compare(element.value(), wanted, collation) == 0) {
        return i;
      }
    }
    return -1;
  }

  private static Value slice(Value[] operands, Variables variables) {
    for (Value operand : operands) {
      if (operand.isNullish()) {
        return Value.NULL;
      }
    }
    Value array =
        require(operands[0], QueryErrorCode.SLICE_OF_NON_ARRAY, "First argument to $slice");
    int first = Numeric.int32(operands[1], 28725, 28726, "Second argument to $slice");
    int size = array.doc().size();
    if (operands.length == 2) {
      return first >= 0
          ? slice(array, 0, first, variables)
          : slice(array, Math.max(0L, size + (long) first), size, variables);
    }
    int count = Numeric.int32(operands[2], 28727, 28728, "Third argument to $slice");
    if (count <= 0) {
      throw new TapdbException(
          QueryErrorCode.SLICE_COUNT_NOT_POSITIVE,
          "Third argument to $slice must be positive: " + count);
    }
    long from = first >= 0 ? first : Math.max(0L, size + (long) first);
    return slice(array, from, from + count, variables);
  }

  /** The elements of a range of positions, clipped to the array. */
  static Value slice(Value array, long from, long to, Variables variables) {
    ArrayWriter part = new ArrayWriter(variables);
    FieldCursor element = array.doc().fields();
    for (long i = 0; i < to && element.next(); i++) {
      if (i >= from) {
        part.add(element.value());
      }
    }
    return part.build();
  }
}

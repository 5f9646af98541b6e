// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.bson.ValueSummary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Operators that build arrays: concatenation, reversal, ranges, and conversion to objects and back.
 */
final class ArrayBuilding {
  private ArrayBuilding() {}

  static void register(OperatorRegistry registry) {
    registry.untilNull("$concatArrays", ArrayBuilding::concat);
    registry.fixed("$reverseArray", 1, ArrayBuilding::reverse);
    registry.ranged("$range", 2, 3, ArrayBuilding::range);
    registry.fixed("$arrayToObject", 1, ArrayBuilding::toObject);
    registry.fixed("$objectToArray", 1, ArrayBuilding::fromObject);
  }

  /** The elements of an array value. */
  static List<Value> elements(Value array, Variables variables) {
    List<Value> elements = new ArrayList<>();
    FieldCursor element = array.doc().fields();
    while (element.next()) {
      variables.holdElement();
      elements.add(element.value());
    }
    return elements;
  }

  static Value arrayOf(Iterable<Value> elements, Variables variables) {
    ArrayWriter writer = new ArrayWriter(variables);
    elements.forEach(writer::add);
    return writer.build();
  }

  private static Value concat(Value[] operands, Variables variables) {
    ArrayWriter joined = new ArrayWriter(variables);
    for (Value operand : operands) {
      if (operand.isNullish()) {
        return Value.NULL;
      }
    }
    for (Value operand : operands) {
      ArrayAccess.require(operand, QueryErrorCode.CONCAT_OF_NON_ARRAY, "$concatArrays operand");
      FieldCursor element = operand.doc().fields();
      while (element.next()) {
        variables.countStep();
        joined.add(element.value());
      }
    }
    return joined.build();
  }

  private static Value reverse(Value[] operands, Variables variables) {
    Value array = operands[0];
    if (array.isNullish()) {
      return Value.NULL;
    }
    ArrayAccess.require(
        array, QueryErrorCode.REVERSE_OF_NON_ARRAY, "The argument to $reverseArray");
    return arrayOf(elements(array, variables).reversed(), variables);
  }

  private static Value range(Value[] operands, Variables variables) {
    int start = Numeric.int32(operands[0], 34443, 34444, "$range starting value");
    int end = Numeric.int32(operands[1], 34445, 34446, "$range ending value");
    int step =
        operands.length < 3 ? 1 : Numeric.int32(operands[2], 34447, 34448, "$range step value");
    if (step == 0) {
      throw new TapdbException(
          QueryErrorCode.RANGE_STEP_ZERO, "$range requires a non-zero step value");
    }
    ArrayWriter numbers = new ArrayWriter(variables);
    for (long i = start; step > 0 ? i < end : i > end; i += step) {
      variables.countStep();
      numbers.add(Value.of((int) i));
    }
    return numbers.build();
  }

  private static Value toObject(Value[] operands, Variables variables) {
    Value array = operands[0];
    if (array.isNullish()) {
      return Value.NULL;
    }
    ArrayAccess.require(
        array, QueryErrorCode.ARRAY_TO_OBJECT_OF_NON_ARRAY, "$arrayToObject's argument");
    Map<String, Value> fields = new LinkedHashMap<>();
    FieldCursor element = array.doc().fields();
    while (element.next()) {
      Value pair = element.value();
      variables.holdElement();
      variables.holdInBuffer(pair.length());
      if (pair.isArray() && pair.doc().size() == 2) {
        fields.put(name(ArrayAccess.at(pair, 0), 40395, 4940400), ArrayAccess.at(pair, 1));
      } else if (pair.isDocument() && isKeyAndValue(pair.doc())) {
        fields.put(name(pair.doc().get("k"), 40394, 4940401), pair.doc().get("v"));
      } else {
        throw new TapdbException(
            AnyErrorCode.of(codeOfBadPair(ArrayAccess.at(array, 0), pair)),
            "$arrayToObject requires arrays of two elements or objects with the keys 'k' and 'v',"
                + " found: "
                + ValueSummary.value(pair));
      }
    }
    DocWriter writer = new DocWriter();
    fields.forEach((name, value) -> writer.put(name, ValueLimits.checkNesting(value)));
    return Value.of(writer.build());
  }

  private static boolean isKeyAndValue(Doc pair) {
    return pair.size() == 2 && pair.has("k") && pair.has("v");
  }

  /** MongoDB expects all pairs in the form of the first. */
  private static int codeOfBadPair(Value first, Value pair) {
    if (first.isArray()) {
      return pair.isArray() ? 40397 : 40396;
    }
    if (!first.isDocument()) {
      return 40398;
    }
    return !pair.isDocument() ? 40391 : pair.doc().size() == 2 ? 40393 : 40392;
  }

  private static String name(Value key, int ifNoString, int ifNul) {
    if (!key.isString()) {
      throw new TapdbException(
          AnyErrorCode.of(ifNoString),
          "a key for $arrayToObject must be a string, found: " + BsonTypes.name(key.type()));
    }
    String name = key.string();
    if (name.indexOf('\0') >= 0) {
      throw new TapdbException(
          AnyErrorCode.of(ifNul), "a key for $arrayToObject cannot contain a null byte");
    }
    return name;
  }

  private static Value fromObject(Value[] operands, Variables variables) {
    Value object = operands[0];
    if (object.isNullish()) {
      return Value.NULL;
    }
    if (!object.isDocument()) {
      throw new TapdbException(
          QueryErrorCode.OBJECT_TO_ARRAY_OF_NON_OBJECT,
          "$objectToArray requires a document input, found: " + BsonTypes.name(object.type()));
    }
    ArrayWriter pairs = new ArrayWriter(variables);
    FieldCursor field = object.doc().fields();
    while (field.next()) {
      Doc pair = new DocWriter(64).put("k", field.name()).put("v", field.value()).build();
      pairs.add(Value.of(pair));
    }
    return pairs.build();
  }
}

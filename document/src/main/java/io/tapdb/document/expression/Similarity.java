// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BinaryVector;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.Arrays;

/** {@code $similarityCosine} and its kin: how alike two arrays of numbers or binary vectors are. */
enum Similarity {
  COSINE("$similarityCosine"),
  DOT_PRODUCT("$similarityDotProduct"),
  EUCLIDEAN("$similarityEuclidean");

  private final String operator;

  Similarity(String operator) {
    this.operator = operator;
  }

  static void register(OperatorRegistry registry) {
    for (Similarity each : values()) {
      registry.special(each.operator, each::parse);
    }
  }

  private Expression parse(Value argument, ExpressionParser parser) {
    Value[] named =
        argument.isArray()
            ? new Value[] {argument, null}
            : NamedArguments.of(operator, 10413208, 10413207)
                .required("vectors", 10413209)
                .optional("score")
                .values(argument);
    require(named[0].isArray(), 10413205, "requires an array as 'vectors'");
    require(
        named[1] == null || named[1].type() == BsonTypes.BOOLEAN,
        10413206,
        "requires a boolean as 'score'");
    require(named[0].doc().size() == 2, 10413209, "requires exactly two vectors");
    boolean asScore = named[1] != null && named[1].bool();
    return Call.of(
        (operands, variables) -> compare(operands, asScore, variables),
        parser.operands(named[0]),
        parser.context());
  }

  private Value compare(Value[] operands, boolean asScore, Variables variables) {
    if (operands[0].isNullish() || operands[1].isNullish()) {
      return Value.NULL;
    }
    double[] first = numbers(operands[0], 10413203, variables);
    double[] second = numbers(operands[1], 10413204, variables);
    require(first.length == second.length, 10413202, "requires vectors of the same size");
    double result = of(first, second);
    if (!asScore) {
      return Value.of(result);
    }
    return Value.of(this == EUCLIDEAN ? 1 / (1 + result) : (1 + result) / 2);
  }

  private double of(double[] first, double[] second) {
    return switch (this) {
      case DOT_PRODUCT -> dot(first, second);
      case COSINE -> {
        double lengths = Math.sqrt(dot(first, first)) * Math.sqrt(dot(second, second));
        yield lengths == 0 ? 0 : dot(first, second) / lengths;
      }
      case EUCLIDEAN -> {
        Arrays.setAll(first, i -> first[i] - second[i]);
        yield Math.sqrt(dot(first, first));
      }
    };
  }

  private static double dot(double[] first, double[] second) {
    double sum = 0;
    for (int i = 0; i < first.length; i++) {
      sum += first[i] * second[i];
    }
    return sum;
  }

  private double[] numbers(Value operand, int ifNoNumber, Variables variables) {
    if (BinaryVector.isOne(operand)) {
      BinaryVector vector = VectorConversion.read(operand);
      double[] numbers = allocate(vector.dimensions(), variables);
      Arrays.setAll(numbers, vector::get);
      return numbers;
    }
    require(operand.isArray(), 10413200, "requires arrays or binary vectors");
    double[] numbers = allocate(operand.doc().size(), variables);
    FieldCursor element = operand.doc().fields();
    for (int i = 0; element.next(); i++) {
      Value value = element.value();
      boolean isBit = value.type() == BsonTypes.BOOLEAN;
      require(isBit || value.isNumber(), ifNoNumber, "requires arrays of numbers or booleans");
      variables.countOperand(value);
      numbers[i] = isBit ? (value.bool() ? 1 : 0) : Numbers.toDouble(value);
    }
    return numbers;
  }

  private static double[] allocate(int length, Variables variables) {
    long bytes = (long) Double.BYTES * length;
    ValueLimits.checkBytes(bytes);
    variables.hold(bytes);
    variables.meter().pass(bytes);
    return new double[length];
  }

  private void require(boolean holds, int code, String otherwise) {
    if (!holds) {
      throw new TapdbException(AnyErrorCode.of(code), operator + " " + otherwise);
    }
  }
}

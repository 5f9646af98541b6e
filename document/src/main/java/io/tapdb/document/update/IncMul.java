// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Arithmetic;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.bson.ValueSummary;

/** The operators {@code $inc} and {@code $mul}; a missing field counts as 0. */
final class IncMul extends Modifier {
  private static final Value ZERO = Value.of(0);

  private final boolean sum;
  private final Value operand;

  private IncMul(boolean sum, Value operand) {
    this.sum = sum;
    this.operand = operand;
  }

  static Modifier increment(Operand operand) {
    return parse(operand, "increment", true);
  }

  static Modifier multiply(Operand operand) {
    return parse(operand, "multiply", false);
  }

  private static Modifier parse(Operand operand, String verb, boolean sum) {
    if (!operand.value().isNumber()) {
      throw new TapdbException(
          ErrorCode.TYPE_MISMATCH, "Cannot " + verb + " with non-numeric argument: " + operand);
    }
    return new IncMul(sum, operand.value());
  }

  @Override
  Value apply(Value old, UpdateRun run) {
    if (old.isMissing()) {
      // $mul gives a zero of the operand's type, $inc the operand itself
      return sum ? operand : Arithmetic.multiply(operand, ZERO);
    }
    if (!old.isNumber()) {
      throw new TapdbException(
          ErrorCode.TYPE_MISMATCH,
          "Cannot apply "
              + name()
              + " to a value of non-numeric type. "
              + ValueSummary.identity(run.root())
              + " has the field '"
              + run.lastPart()
              + "' of non-numeric type "
              + BsonTypes.name(old.type()));
    }
    Value result = sum ? Arithmetic.add(old, operand) : Arithmetic.multiply(old, operand);
    if (result == null) {
      throw Operand.bad(
          "Failed to apply "
              + name()
              + " operations to current value ("
              + (old.type() == BsonTypes.INT32 ? "(NumberInt)" : "(NumberLong)")
              + old
              + ") for document "
              + ValueSummary.identity(run.root()));
    }
    // a number that keeps its value and type also keeps its trailing zeros and the sign of a zero
    return result.type() == old.type() && Numbers.compare(result, old) == 0 ? old : result;
  }

  @Override
  boolean rewrites(Value old) {
    return old.isNumber() && Numbers.isNaN(old);
  }

  private String name() {
    return sum ? "$inc" : "$mul";
  }
}

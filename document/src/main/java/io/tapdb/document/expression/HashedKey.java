// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Decimals;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.math.RoundingMode;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * {@code $toHashedIndexKey}: the key of a value in MongoDB's hashed indexes. It is the start of an
 * MD5 digest of the value, with ranks for types and int64 for all numbers.
 */
public final class HashedKey {
  private static final int SEED = 0;
  private static final int END_OF_FIELDS = 0;

  private final MessageDigest digest = md5();
  private final Variables variables;
  private final boolean truncates;

  private HashedKey(Variables variables, boolean truncates) {
    this.variables = variables;
    this.truncates = truncates;
  }

  /**
   * The key of a value in a hashed index. Unlike the operator it truncates decimals as it does
   * doubles, since a query for one number must find all that are equal to it.
   */
  public static Value inIndex(Value value) {
    Value present = value.isMissing() ? Value.NULL : value;
    return new HashedKey(new Variables(Operation.UNSTOPPABLE), true).of(present);
  }

  static void register(OperatorRegistry registry) {
    // an array is the value to hash, not a list of operands
    registry.special(
        "$toHashedIndexKey",
        (argument, parser) ->
            Call.of(
                (operands, variables) -> new HashedKey(variables, false).of(operands[0]),
                new Expression[] {parser.operand(argument)},
                parser.context()));
  }

  private static MessageDigest md5() {
    try {
      return MessageDigest.getInstance("MD5");
    } catch (NoSuchAlgorithmException absent) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "$toHashedIndexKey needs MD5: " + absent.getMessage());
    }
  }

  private Value of(Value value) {
    add(Value.of(SEED));
    add(Value.of(BsonTypes.rank(value.type())));
    addContent(value);
    return Value.of(BsonTypes.INT64, digest.digest(), 0, Long.BYTES);
  }

  private void addContent(Value value) {
    if (value.isDocument() || value.isArray()) {
      addFields(value.doc());
    } else if (value.type() == BsonTypes.CODE_WITH_SCOPE) {
      // the whole length, the length of the code, the code, the scope
      int length = Value.of(BsonTypes.INT32, value.bytes(), value.offset() + 4, 4).int32();
      digest.update(value.bytes(), value.offset() + 8, length);
      addFields(Doc.at(value.bytes(), value.offset() + 8 + length));
    } else {
      add(value.isNumber() ? Value.of(whole(value)) : value);
    }
  }

  private void addFields(Doc document) {
    FieldCursor field = document.fields();
    while (field.next()) {
      add(Value.of(BsonTypes.rank(field.type())));
      digest.update(document.bytes(), field.elementStart() + 1, field.nameLength() + 1);
      addContent(field.value());
    }
    add(Value.of(END_OF_FIELDS));
  }

  /** As in MongoDB, decimals are rounded, doubles are truncated, and the double 2^63 wraps. */
  private long whole(Value number) {
    if (number.type() == BsonTypes.DECIMAL128 && !truncates) {
      return Numbers.toLong(
          Value.of(Decimals.round(number.decimal128(), 0, RoundingMode.HALF_EVEN)));
    }
    return BsonOrder.equal(number, Value.of(0x1p63)) ? Long.MIN_VALUE : Numbers.toLong(number);
  }

  private void add(Value payload) {
    variables.countBytes(payload.length());
    digest.update(payload.bytes(), payload.offset(), payload.length());
  }
}

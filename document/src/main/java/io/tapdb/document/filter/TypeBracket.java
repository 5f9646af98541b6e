// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.Arrays;

/**
 * Type bracketing: the range of values that an operand is compared with. Range comparisons match
 * only values in the bracket of their operand.
 */
public final class TypeBracket {
  /** The lower bound of comparisons with numbers: NaN is less and never matches. */
  static final Value MIN_NUMBER = Value.of(Double.NEGATIVE_INFINITY);

  private static final Value MIN_BINARY = Value.binary(0, new byte[0]);
  private static final Value MIN_ID = Value.of(BsonTypes.OBJECT_ID, new byte[12], 0, 12);
  private static final Value GREATEST_ID = greatestId();
  private static final Value MIN_REGEX = Value.of(BsonTypes.REGEX, new byte[2], 0, 2);
  private static final Value MIN_POINTER = prefixed(BsonTypes.DB_POINTER, 1, 17);
  private static final Value MIN_CODE = Value.of("").withType(BsonTypes.CODE);
  private static final Value MIN_SCOPED_CODE = minScopedCode();

  private TypeBracket() {}

  private static Value greatestId() {
    byte[] bytes = new byte[12];
    Arrays.fill(bytes, (byte) 0xff);
    return Value.of(BsonTypes.OBJECT_ID, bytes, 0, 12);
  }

  private static Value prefixed(byte type, int number, int length) {
    byte[] bytes = new byte[length];
    bytes[0] = (byte) number;
    return Value.of(type, bytes, 0, length);
  }

  private static Value minScopedCode() {
    // total length 14, code of length 1 (only its end byte), an empty scope of length 5
    byte[] bytes = {14, 0, 0, 0, 1, 0, 0, 0, 0, 5, 0, 0, 0, 0};
    return Value.of(BsonTypes.CODE_WITH_SCOPE, bytes, 0, bytes.length);
  }

  /** The range of the values that are compared with this type. */
  public static Interval of(byte type) {
    return switch (type) {
      case BsonTypes.DOUBLE, BsonTypes.INT32, BsonTypes.INT64, BsonTypes.DECIMAL128 ->
          Interval.closed(Value.of(Double.NaN), Value.of(Double.POSITIVE_INFINITY));
      case BsonTypes.STRING, BsonTypes.SYMBOL -> upTo(Value.of(""), Value.of(Doc.EMPTY));
      case BsonTypes.DOCUMENT -> upTo(Value.of(Doc.EMPTY), Value.array(Doc.EMPTY));
      case BsonTypes.ARRAY -> upTo(Value.array(Doc.EMPTY), MIN_BINARY);
      case BsonTypes.BINARY -> upTo(MIN_BINARY, MIN_ID);
      case BsonTypes.OBJECT_ID -> Interval.closed(MIN_ID, GREATEST_ID);
      case BsonTypes.BOOLEAN -> Interval.closed(Value.FALSE, Value.TRUE);
      case BsonTypes.DATE ->
          Interval.closed(Value.date(Long.MIN_VALUE), Value.date(Long.MAX_VALUE));
      case BsonTypes.TIMESTAMP -> Interval.closed(Value.timestamp(0), Value.timestamp(-1));
      case BsonTypes.REGEX -> upTo(MIN_REGEX, MIN_POINTER);
      case BsonTypes.DB_POINTER -> upTo(MIN_POINTER, MIN_CODE);
      case BsonTypes.CODE -> upTo(MIN_CODE, MIN_SCOPED_CODE);
      case BsonTypes.CODE_WITH_SCOPE -> upTo(MIN_SCOPED_CODE, Value.MAX_KEY);
      case BsonTypes.NULL, BsonTypes.MISSING -> Interval.point(Value.NULL);
      case BsonTypes.UNDEFINED -> Interval.point(Value.UNDEFINED);
      case BsonTypes.MIN_KEY -> Interval.point(Value.MIN_KEY);
      case BsonTypes.MAX_KEY -> Interval.point(Value.MAX_KEY);
      default -> throw new IllegalStateException("not a BSON type: " + type);
    };
  }

  private static Interval upTo(Value low, Value high) {
    return new Interval(low, true, high, false);
  }
}

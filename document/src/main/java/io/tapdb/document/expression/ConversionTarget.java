// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BinaryVector;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.nio.ByteOrder;

/**
 * What {@code $convert} converts to.
 *
 * @param subtype of binary data, checked only when it is needed; missing if {@code to} is no object
 * @param format null if none is given
 * @param order of the bytes of numbers in binary data
 * @param base of the digits of numbers in strings
 * @param extended whether {@code byteOrder} or {@code base} is given, which earlier releases
 *     refused
 */
record ConversionTarget(
    byte type, Value subtype, BinaryFormat format, ByteOrder order, int base, boolean extended) {
  private static final int LAST_STANDARD_SUBTYPE = BinaryVector.SUBTYPE;
  private static final int FIRST_USER_SUBTYPE = 128;

  ConversionTarget(byte type, Value subtype, BinaryFormat format) {
    this(type, subtype, format, ByteOrder.LITTLE_ENDIAN, NumberForms.NO_BASE, false);
  }

  /** The same with the values of the arguments {@code byteOrder} and {@code base}. */
  ConversionTarget with(Value byteOrder, Value digits) {
    boolean given = !byteOrder.isNullish() || !digits.isNullish();
    return new ConversionTarget(
        type, subtype, format, NumberForms.order(byteOrder), NumberForms.base(digits), given);
  }

  /**
   * Whether a value takes {@code onError} although it could be converted. It does in MongoDB 8.0
   * and in earlier releases, whose programs must get the same answers.
   */
  boolean leavesToOnError(Value value) {
    boolean binary = value.type() == BsonTypes.BINARY;
    return !extended
        && switch (type) {
          case BsonTypes.BINARY -> NumberForms.hasBytes(value.type());
          case BsonTypes.ARRAY -> binary || value.isString();
          case BsonTypes.DOCUMENT -> value.isString();
          default -> binary && NumberForms.hasBytes(type);
        };
  }

  private boolean isVector() {
    return subtype.isNumber() && Numbers.toDouble(subtype) == BinaryVector.SUBTYPE;
  }

  /** Reads the values of the arguments {@code to} and {@code format}. */
  static ConversionTarget of(Value to, Value format) {
    if (!to.isDocument()) {
      return new ConversionTarget(typeOf(to), Value.MISSING, BinaryFormat.named(format));
    }
    Value subtype = to.doc().get("subtype");
    return new ConversionTarget(
        typeOf(to.doc().get("type")),
        subtype.isMissing() ? Value.of(0) : subtype,
        BinaryFormat.named(format));
  }

  private static byte typeOf(Value name) {
    if (name.isString()) {
      Byte type = BsonTypes.byName(name.string());
      if (type == null) {
        throw new TapdbException(ErrorCode.BAD_VALUE, "Unknown type name: " + name);
      }
      return type;
    }
    if (!name.isNumber()) {
      throw new TapdbException(
          ErrorCode.FAILED_TO_PARSE,
          "$convert's 'to' argument must be a string or number, but is "
              + BsonTypes.name(name.type()));
    }
    long number = Numbers.toLong(name);
    if (!Numbers.isIntegral(name)
        || number != (byte) number
        || (number != 0 && !BsonTypes.isKnown((byte) number))) {
      throw new TapdbException(
          ErrorCode.FAILED_TO_PARSE,
          "$convert's 'to' argument is not the number of a type: " + name);
    }
    return (byte) number;
  }

  /** Converts a value that is neither null nor missing. */
  Value convert(Value value, Variables variables) {
    boolean binary = value.type() == BsonTypes.BINARY;
    if ((binary || value.isString()) && value.type() != type) {
      variables.countStep();
      variables.holdInBuffer(value.length());
    }
    if (type == BsonTypes.BINARY) {
      return toBinary(value, variables);
    }
    if (binary) {
      return fromBinary(value, variables);
    }
    if (type == BsonTypes.STRING && extended) {
      return base != NumberForms.NO_BASE && value.isNumber()
          ? NumberForms.toDigits(value, base)
          : JsonText.of(value, variables);
    }
    if (value.isString() && (type == BsonTypes.ARRAY || type == BsonTypes.DOCUMENT)) {
      return JsonValues.parse(value, type, variables);
    }
    boolean digits = base != NumberForms.NO_BASE && value.isString() && BsonTypes.isNumber(type);
    return ValueConversion.convert(digits ? NumberForms.fromDigits(value, base) : value, type);
  }

  private Value toBinary(Value value, Variables variables) {
    if (value.isString()) {
      return requiredFormat().read(value, subtype.isMissing() ? 0 : checkedSubtype());
    }
    boolean vector = value.isArray() && (extended || isVector());
    if (!vector && !NumberForms.hasBytes(value.type()) && value.type() != type) {
      return ValueConversion.convert(value, type);
    }
    int wanted = subtype.isMissing() ? 0 : checkedSubtype();
    if (vector) {
      return VectorConversion.toBinary(value, order, variables);
    }
    if (NumberForms.hasBytes(value.type())) {
      return NumberForms.toBinary(value, wanted, order);
    }
    if (!subtype.isMissing() && wanted != value.binarySubtype()) {
      throw ValueConversion.failure(
          "Conversions between different BinData subtypes are not supported");
    }
    return value;
  }

  private Value fromBinary(Value value, Variables variables) {
    if (NumberForms.hasBytes(type)) {
      return NumberForms.fromBinary(value, type, order);
    }
    return switch (type) {
      case BsonTypes.STRING -> requiredFormat().write(value);
      case BsonTypes.ARRAY -> VectorConversion.toArray(value, order, variables);
      default -> ValueConversion.convert(value, type);
    };
  }

  private BinaryFormat requiredFormat() {
    if (format == null) {
      throw new TapdbException(
          QueryErrorCode.CONVERT_WITHOUT_FORMAT,
          "$convert needs a 'format' to convert between strings and binary data");
    }
    return format;
  }

  private int checkedSubtype() {
    if (!subtype.isNumber()) {
      throw new TapdbException(
          QueryErrorCode.CONVERT_SUBTYPE_NOT_NUMBER,
          "$convert's 'subtype' must be a number, but is " + BsonTypes.name(subtype.type()));
    }
    int number =
        Numeric.int32(subtype, QueryErrorCode.CONVERT_SUBTYPE_NOT_INT, "$convert's 'subtype'");
    if (number < 0
        || number > 255
        || (number > LAST_STANDARD_SUBTYPE && number < FIRST_USER_SUBTYPE)) {
      throw new TapdbException(
          QueryErrorCode.CONVERT_SUBTYPE_UNKNOWN,
          "$convert's 'subtype' is not a subtype of binary data: " + number);
    }
    return number;
  }
}

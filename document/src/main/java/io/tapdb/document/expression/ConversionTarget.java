// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;

/**
 * What {@code $convert} converts to.
 *
 * @param subtype of binary data, checked only when it is needed; missing if {@code to} is no object
 * @param format null if none is given
 */
record ConversionTarget(byte type, Value subtype, BinaryFormat format) {
  private static final int LAST_STANDARD_SUBTYPE = 8;
  private static final int FIRST_USER_SUBTYPE = 128;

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
    if (binary && type == BsonTypes.STRING) {
      return requiredFormat().write(value);
    }
    if (value.isString() && type == BsonTypes.BINARY) {
      return requiredFormat().read(value, subtype.isMissing() ? 0 : checkedSubtype());
    }
    if (binary
        && type == BsonTypes.BINARY
        && !subtype.isMissing()
        && checkedSubtype() != value.binarySubtype()) {
      throw ValueConversion.failure(
          "Conversions between different BinData subtypes are not supported");
    }
    return ValueConversion.convert(value, type);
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

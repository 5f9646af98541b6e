// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.index.KeyPatterns;

/** The types that options of collections and indexes can have. */
enum OptionType {
  /** A boolean, or a number that stands for one. */
  FLAG("bool"),
  BOOLEAN("bool"),
  NUMBER("long"),
  STRING("string"),
  OBJECT("object");

  private final String shown;

  OptionType(String shown) {
    this.shown = shown;
  }

  /** Returns the value if it is missing or has this type. */
  Value check(String path, Value value) {
    if (!value.isMissing() && !includes(value)) {
      throw mismatch(path, value, shown);
    }
    return value;
  }

  boolean includes(Value value) {
    return switch (this) {
      case FLAG -> BOOLEAN.includes(value) || value.isNumber();
      case BOOLEAN -> value.type() == BsonTypes.BOOLEAN;
      case NUMBER -> value.isNumber();
      case STRING -> value.isString();
      case OBJECT -> value.isDocument();
    };
  }

  /** The value of a {@link #FLAG}; false if it is missing. */
  static boolean isSet(String path, Value flag) {
    return KeyPatterns.isSet(FLAG.check(path, flag));
  }

  static TapdbException mismatch(String path, Value value, String expected) {
    return new TapdbException(
        ErrorCode.TYPE_MISMATCH,
        "BSON field '"
            + path
            + "' is the wrong type '"
            + BsonTypes.name(value.type())
            + "', expected type '"
            + expected
            + "'");
  }
}

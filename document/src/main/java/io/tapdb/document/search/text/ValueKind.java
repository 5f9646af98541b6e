// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;

/** The kinds of values that an index can compare. Decimals are not among its numbers. */
public enum ValueKind {
  NULL,
  NUMBER,
  STRING,
  UUID,
  OBJECT_ID,
  BOOLEAN,
  DATE,
  OTHER;

  private static final int UUID_SUBTYPE = 4;

  public static ValueKind of(Value value) {
    return switch (value.type()) {
      case BsonTypes.NULL -> NULL;
      case BsonTypes.INT32, BsonTypes.INT64, BsonTypes.DOUBLE -> NUMBER;
      case BsonTypes.STRING -> STRING;
      case BsonTypes.BINARY ->
          value.binarySubtype() == UUID_SUBTYPE && value.binaryData().length == 16 ? UUID : OTHER;
      case BsonTypes.OBJECT_ID -> OBJECT_ID;
      case BsonTypes.BOOLEAN -> BOOLEAN;
      case BsonTypes.DATE -> DATE;
      default -> OTHER;
    };
  }

  public boolean has(Value value) {
    return of(value) == this;
  }
}

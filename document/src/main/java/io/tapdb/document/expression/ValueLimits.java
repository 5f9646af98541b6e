// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;

/**
 * Limits on the values that expressions build, so that a short expression cannot exhaust the
 * memory, or the stack of code that recurses over its result.
 */
public final class ValueLimits {
  /** Maximum size of one value in bytes, the same as MongoDB's buffer limit. */
  public static final int MAX_BYTES = 64 << 20;

  private static final int MAX_DEPTH = 200;

  /** The least size of one nesting level: length, type, end of name, end. */
  private static final int BYTES_PER_LEVEL = 7;

  private ValueLimits() {}

  /** Returns the value if it may be nested in another document or array. */
  public static Value checkNesting(Value value) {
    if ((value.type() == BsonTypes.DOCUMENT || value.type() == BsonTypes.ARRAY)
        && isDeeper(value.doc(), MAX_DEPTH)) {
      throw new TapdbException(
          ErrorCode.OVERFLOW, "a computed value is nested deeper than " + MAX_DEPTH + " levels");
    }
    return value;
  }

  private static boolean isDeeper(Doc document, int levels) {
    if (document.length() < levels * BYTES_PER_LEVEL) {
      return false;
    }
    if (levels == 0) {
      return true;
    }
    FieldCursor field = document.fields();
    while (field.next()) {
      byte type = field.type();
      if ((type == BsonTypes.DOCUMENT || type == BsonTypes.ARRAY)
          && isDeeper(field.value().doc(), levels - 1)) {
        return true;
      }
    }
    return false;
  }

  /** Checks the current or final size of a value under construction. */
  public static void checkBytes(long bytes) {
    if (bytes > MAX_BYTES) {
      throw new TapdbException(
          ErrorCode.EXCEEDED_MEMORY_LIMIT,
          "a computed value would exceed the limit of " + MAX_BYTES + " bytes");
    }
  }
}

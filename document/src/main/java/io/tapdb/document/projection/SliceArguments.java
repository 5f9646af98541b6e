// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.projection;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;

/** The argument of {@code $slice} in find: a count, or the number to skip and a count. */
final class SliceArguments {
  private SliceArguments() {}

  /**
   * The number of elements to skip and to keep, or null when the argument is one of the expression
   * {@code $slice}. Mistakes have the codes that the expression would give.
   */
  static long[] parse(Value argument) {
    if (argument.isNumber()) {
      long count = clamped(argument);
      return count >= 0 ? new long[] {0, count} : new long[] {count, -count};
    }
    if (!argument.isArray()) {
      throw new TapdbException(
          QueryErrorCode.OPERAND_COUNT_OUT_OF_RANGE,
          "Invalid $slice syntax: $slice only supports numbers and [skip, limit] arrays");
    }
    Value skip = argument.doc().get("0");
    Value limit = argument.doc().get("1");
    if (argument.doc().size() != 2 || !skip.isNumber() || !limit.isNumber()) {
      return null;
    }
    if (clamped(limit) <= 0) {
      throw new TapdbException(
          QueryErrorCode.SLICE_OF_NON_ARRAY, "$slice limit must be positive, got " + limit);
    }
    return new long[] {clamped(skip), clamped(limit)};
  }

  private static long clamped(Value number) {
    return Math.clamp(Numbers.toLong(number), -Integer.MAX_VALUE, Integer.MAX_VALUE);
  }
}

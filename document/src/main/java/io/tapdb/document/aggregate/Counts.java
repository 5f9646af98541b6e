// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;

/** Parses the arguments of {@code $limit} and {@code $skip}. */
final class Counts {
  private Counts() {}

  static long parse(String stage, Value value, AnyErrorCode notNumber) {
    if (!value.isNumber() || !Numbers.isIntegral(value) || Numbers.toLong(value) < 0) {
      throw new TapdbException(
          notNumber,
          "invalid argument to "
              + stage
              + " stage: Expected a non-negative integer: "
              + stage
              + ": "
              + value);
    }
    return Numbers.toLong(value);
  }
}

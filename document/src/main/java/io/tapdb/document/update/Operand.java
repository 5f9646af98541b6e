// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Value;
import io.tapdb.document.bson.ValueSummary;

/**
 * The argument of an operator for one path: {@code "a.b": 5} in {@code {$inc: {"a.b": 5}}}.
 *
 * @param path the dotted path as written
 * @param value the argument
 * @param options the options of the statement
 */
record Operand(String path, Value value, UpdateOptions options) {
  /** The error for an invalid argument. */
  static TapdbException bad(String message) {
    return new TapdbException(ErrorCode.BAD_VALUE, message);
  }

  @Override
  public String toString() {
    return ValueSummary.field(path, value);
  }
}

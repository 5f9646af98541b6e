// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.FieldPath;

/** Checks dotted paths in expressions, projections and stages. */
public final class ExpressionPaths {
  private static final int MAX_PARTS = 200;

  private ExpressionPaths() {}

  /** Checks and splits the path. */
  public static FieldPath parse(String path) {
    if (path.isEmpty()) {
      throw new TapdbException(
          QueryErrorCode.EMPTY_PATH, "FieldPath cannot be constructed with empty string");
    }
    if (path.charAt(path.length() - 1) == '.') {
      throw new TapdbException(
          QueryErrorCode.PATH_ENDS_WITH_DOT,
          "FieldPath must not end with a '.', as '" + path + "' does");
    }
    if (path.length() > MAX_PARTS && path.chars().filter(c -> c == '.').count() >= MAX_PARTS) {
      throw new TapdbException(
          ErrorCode.OVERFLOW, "FieldPath has more than " + MAX_PARTS + " parts");
    }
    FieldPath split = FieldPath.of(path);
    split.parts().forEach(VariableNames::checkField);
    return split;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

import io.tapdb.document.bson.FieldPath;
import java.util.Set;

/** Checks dotted paths in expressions, projections, sorts and stages. */
public final class QueryPaths {
  private static final int MAX_PARTS = 200;
  private static final Set<String> DB_REF_FIELDS = Set.of("$ref", "$id", "$db");

  private QueryPaths() {}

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
    split.parts().forEach(QueryPaths::checkField);
    return split;
  }

  /** Checks a field name of an object expression or a part of a field path. */
  public static void checkField(String name) {
    if (name.isEmpty()) {
      throw new TapdbException(
          QueryErrorCode.EMPTY_PATH_PART, "FieldPath field names may not be empty strings.");
    }
    if (name.charAt(0) == '$' && !DB_REF_FIELDS.contains(name)) {
      throw new TapdbException(
          QueryErrorCode.DOLLAR_PATH_PART,
          "FieldPath field names may not start with '$', as '"
              + name
              + "' does. Consider using $getField or $setField.");
    }
    if (name.indexOf('\0') >= 0) {
      throw new TapdbException(
          QueryErrorCode.NUL_IN_PATH_PART, "FieldPath field names may not contain '\\0'.");
    }
    if (name.indexOf('.') >= 0) {
      throw new TapdbException(
          QueryErrorCode.DOT_IN_PATH_PART,
          "FieldPath field names may not contain '.', as '" + name + "' does.");
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;

/** Follows a path back through a field that is a copy of another. */
final class FieldRenames {
  /** A longer name is not followed, as each condition would get a copy of it. */
  private static final int MAX_NAME_BYTES = 128;

  private FieldRenames() {}

  /**
   * The path with the field that its first part copies; null if that is not a plain copy.
   *
   * @param expression what the first part is set to. A dotted path is no copy, since it gathers
   *     values across arrays.
   */
  static FieldPath source(Value expression, FieldPath path) {
    FieldPath copied = pathOf(expression);
    return copied == null || !copied.isLast()
        ? null
        : FieldPath.of(copied.text() + path.text().substring(path.first().length()));
  }

  /** The path in the row that a valid expression consists of; null for any other expression. */
  static FieldPath pathOf(Value expression) {
    boolean isShort = expression.isString() && expression.length() <= MAX_NAME_BYTES;
    String text = isShort ? expression.string() : "";
    if (text.startsWith("$$ROOT.") || text.startsWith("$$CURRENT.")) {
      return FieldPath.of(text.substring(text.indexOf('.') + 1));
    }
    return text.startsWith("$") && !text.startsWith("$$") ? FieldPath.of(text.substring(1)) : null;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;

/** Follows a path back through a field that is a copy of another. */
final class FieldRenames {
  /** A longer name is not followed, as each condition would get a copy of it. */
  private static final int MAX_NAME_BYTES = 128;

  private static final int MAX_DEPTH = 4;

  private FieldRenames() {}

  /**
   * A path in the output that begins with a copy.
   *
   * @param source what is copied; if it is dotted, it gathers values across arrays
   * @param depth the number of parts of the path that name the copy
   */
  record Copy(FieldPath path, FieldPath source, int depth) {
    FieldPath inInput() {
      List<String> parts = new ArrayList<>(source.parts());
      parts.addAll(path.parts().subList(depth, path.size()));
      return FieldPath.of(String.join(".", parts));
    }
  }

  /** The copy that a path begins with, among fields that are set to expressions; or null. */
  static Copy find(Doc fields, FieldPath path, WorkMeter meter) {
    return find(fields, path, 0, meter);
  }

  private static Copy find(Doc fields, FieldPath path, int from, WorkMeter meter) {
    for (int to = from + 1; to <= Math.min(path.size(), MAX_DEPTH); to++) {
      String name = String.join(".", path.parts().subList(from, to));
      Value value = name.startsWith("$") ? Value.MISSING : meter.field(fields, name);
      FieldPath source = pathOf(value);
      if (source != null) {
        return new Copy(path, source, to);
      }
      Copy inside = value.isDocument() ? find(value.doc(), path, to, meter) : null;
      if (inside != null) {
        return inside;
      }
    }
    return null;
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

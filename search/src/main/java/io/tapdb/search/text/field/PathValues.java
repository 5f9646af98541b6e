// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.field;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;

/** Finds the values at a path as an index sees them: through all arrays, and without positions. */
public final class PathValues {
  private PathValues() {}

  public static List<Value> in(Doc document, String path) {
    List<Value> found = new ArrayList<>();
    collect(Value.of(document), path, found);
    return found;
  }

  /**
   * Adds what lies in a value.
   *
   * @param path null for the value itself
   */
  private static void collect(Value value, String path, List<Value> found) {
    if (value.isArray()) {
      value.doc().values().forEach(element -> collect(element, path, found));
    } else if (path == null) {
      found.add(value);
    } else if (value.isDocument()) {
      int dot = path.indexOf('.');
      String name = dot < 0 ? path : path.substring(0, dot);
      for (FieldCursor field = value.doc().fields(); field.next(); ) {
        if (field.nameIs(name)) {
          collect(field.value(), dot < 0 ? null : path.substring(dot + 1), found);
        }
      }
    }
  }
}

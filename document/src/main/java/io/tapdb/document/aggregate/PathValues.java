// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import java.util.function.Consumer;

/**
 * The values of a document at a path, as joins and {@code distinct} read them. Arrays, on the way
 * or at the end, contribute each element; but a number after an array is only a position in it.
 */
public final class PathValues {
  private PathValues() {}

  public static void each(Doc document, FieldPath path, Consumer<Value> into) {
    Value value = document.get(path.first());
    if (path.isLast()) {
      elements(value, into);
    } else if (value.isArray() && FieldPath.arrayIndex(path.part(1)) < 0) {
      FieldCursor element = value.doc().fields();
      while (element.next()) {
        if (element.type() == BsonTypes.DOCUMENT) {
          each(element.value().doc(), path.rest(), into);
        }
      }
    } else if (value.isDocument() || value.isArray()) {
      each(value.doc(), path.rest(), into);
    }
  }

  /** Passes on a value, or the elements of an array. */
  public static void elements(Value value, Consumer<Value> into) {
    if (value.isArray()) {
      FieldCursor element = value.doc().fields();
      while (element.next()) {
        into.accept(element.value());
      }
    } else if (!value.isMissing()) {
      into.accept(value);
    }
  }
}

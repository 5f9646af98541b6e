// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.index;

import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.List;

/**
 * One of the values that make up each key of an index.
 *
 * @param path the dotted path that it comes from
 * @param descending whether the keys are in its descending order
 * @param form how it relates to the value at that path
 */
public record IndexField(FieldPath path, boolean descending, Form form) {
  /** What a key holds of a field. */
  public enum Form {
    /** The value itself. */
    VALUE,
    /** The hash of the value. */
    HASH,
    /** Something that only the kind of the index understands. */
    DERIVED
  }

  /** The field for an entry of a key pattern whose value is a direction. */
  public static IndexField of(String path, Value direction) {
    return new IndexField(FieldPath.of(path), Numbers.toDouble(direction) < 0, Form.VALUE);
  }

  /** The number of the field that holds the values at a path, or -1. */
  public static int holding(FieldPath path, List<IndexField> fields) {
    for (int i = 0; i < fields.size(); i++) {
      IndexField field = fields.get(i);
      if (field.form() == Form.VALUE && field.path().text().equals(path.text())) {
        return i;
      }
    }
    return -1;
  }
}

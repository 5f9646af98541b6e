// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.projection;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import java.util.HashMap;
import java.util.Map;

/**
 * The operators {@code $slice} of a find, as a tree of their paths. They return parts of arrays and
 * leave other fields unchanged. Filled by a parser and immutable afterwards.
 */
final class SliceProjection {
  private final Map<String, SliceProjection> children = new HashMap<>();

  /** Null unless a path ends here. */
  private Range range;

  private record Range(long skip, long limit) {
    Value of(Value array) {
      long from = skip >= 0 ? skip : Math.max(0, array.doc().size() + skip);
      return ArraySlices.range(array, from, from + limit);
    }
  }

  /**
   * Adds the slice at one path.
   *
   * @param skip the number of elements to skip, counted from the end when negative
   * @param limit the maximum number of elements to keep
   */
  void add(FieldPath path, long skip, long limit) {
    if (overlaps(path)) {
      throw new TapdbException(
          QueryErrorCode.PATH_COLLISION_AT_END, "Path collision at " + path.text());
    }
    SliceProjection node = this;
    for (String part : path.parts()) {
      node = node.children.computeIfAbsent(part, name -> new SliceProjection());
    }
    node.range = new Range(skip, limit);
  }

  boolean isEmpty() {
    return children.isEmpty();
  }

  /** Whether there is a slice at this path, above it or below it. */
  boolean overlaps(FieldPath path) {
    SliceProjection child = children.get(path.first());
    return child != null && (child.range != null || path.isLast() || child.overlaps(path.rest()));
  }

  Doc apply(Doc document) {
    DocWriter writer = new DocWriter(document.length());
    FieldCursor field = document.fields();
    while (field.next()) {
      Value value = field.value();
      SliceProjection child =
          value.isArray() || value.isDocument() ? children.get(field.name()) : null;
      if (child == null) {
        writer.copy(field);
      } else {
        writer.put(field, child.sliced(value));
      }
    }
    return writer.build();
  }

  private Value sliced(Value value) {
    if (range != null) {
      return value.isArray() ? range.of(value) : value;
    }
    if (value.isDocument()) {
      return Value.of(apply(value.doc()));
    }
    DocWriter elements = DocWriter.array();
    FieldCursor element = value.doc().fields();
    while (element.next()) {
      // as in MongoDB, the path does not enter an array in an array
      Value each = element.value();
      elements.add(each.isDocument() ? sliced(each) : each);
    }
    return elements.buildArray();
  }
}

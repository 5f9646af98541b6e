// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;

/**
 * Finds all values at a dotted path that a test may match, descending into arrays.
 *
 * <p>The rules are those of the query language:
 *
 * <ul>
 *   <li>A field that does not exist, or whose parent is not a document, gives one missing value.
 *   <li>In an array in the middle of a path, the rest of the path is applied to each document in
 *       it. Other elements, including nested arrays, give nothing.
 *   <li>A number in the path also selects the element with that index, whatever its type, and the
 *       rest of the path continues from there. An element selected at the end of the path is not
 *       expanded.
 *   <li>An array at the end gives each of its elements and then itself.
 * </ul>
 */
final class PathWalk {
  private final FieldPath path;
  private final WorkMeter meter;
  private final int[] indexes;
  private final int last;

  PathWalk(FieldPath path, WorkMeter meter) {
    this.meter = meter;
    this.path = path;
    this.last = path.size() - 1;
    this.indexes = new int[path.size()];
    for (int i = 0; i <= last; i++) {
      indexes[i] = FieldPath.arrayIndex(path.part(i));
    }
  }

  /** Whether the test matches any of the values; stops at the first match. */
  boolean any(Doc document, ValueMatcher test, ArrayPosition position) {
    return document(document, 0, test, position);
  }

  private boolean document(Doc document, int part, ValueMatcher test, ArrayPosition position) {
    return from(meter.field(document, path.name(part)), part, test, position);
  }

  /** The same from the value at a part of the path, which has led through no array before it. */
  boolean from(Value value, int part, ValueMatcher test, ArrayPosition position) {
    if (part == last) {
      return atEnd(value, test, position);
    }
    if (value.isDocument()) {
      return document(value.doc(), part + 1, test, position);
    }
    return value.isArray()
        ? array(value.doc(), part + 1, test, position)
        : test.accepts(Value.MISSING, position);
  }

  private boolean atEnd(Value value, ValueMatcher test, ArrayPosition position) {
    if (value.isDocument()) {
      meter.pass(value.length());
    }
    boolean through = value.isArray() && test.descendsIntoArrays();
    return through ? elements(value, test, position) : test.accepts(value, position);
  }

  private boolean elements(Value array, ValueMatcher test, ArrayPosition position) {
    FieldCursor element = array.doc().fields();
    for (int i = 0; element.next(); i++) {
      Value value = element.value();
      meter.pass(value.length());
      if (test.accepts(value, position)) {
        return found(i, position);
      }
    }
    return test.acceptsAfterElements(array, position);
  }

  private boolean array(Doc array, int part, ValueMatcher test, ArrayPosition position) {
    int picked = indexes[part];
    FieldCursor element = array.fields();
    for (int i = 0; element.next(); i++) {
      Value value = element.value();
      meter.pass(value.length());
      if (value.isDocument() && document(value.doc(), part, test, position)) {
        return found(i, position);
      }
      if (i == picked && picked(value, part, test, position)) {
        return true;
      }
    }
    return false;
  }

  private boolean picked(Value value, int part, ValueMatcher test, ArrayPosition position) {
    if (part == last) {
      return test.accepts(value, position);
    }
    if (value.isDocument()) {
      return document(value.doc(), part + 1, test, position);
    }
    return value.isArray() && array(value.doc(), part + 1, test, position);
  }

  private static boolean found(int index, ArrayPosition position) {
    if (position != null) {
      position.set(index);
    }
    return true;
  }
}

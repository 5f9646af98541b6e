// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.sort;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import java.util.List;

/**
 * The tuples of values that a document has at several paths, for sort keys.
 *
 * <p>Without an array there is one tuple; an array in some of the paths gives one per element. Two
 * different arrays cannot be combined (parallel arrays). A path without a value gives null, an
 * empty array at the end of a path undefined. A number in a path selects the element with that
 * index, if the array has it; at the end of the path that element counts as a whole, unlike in an
 * index.
 */
public final class KeyTuples {
  /** Receives the tuples; the array is reused for the next one. */
  public interface Receiver {
    void tuple(Value[] values);
  }

  private final FieldPath[] paths;
  private final int[][] indexes;

  public KeyTuples(List<FieldPath> paths) {
    this.paths = paths.toArray(new FieldPath[0]);
    this.indexes = new int[this.paths.length][];
    for (int i = 0; i < this.paths.length; i++) {
      indexes[i] = new int[this.paths[i].size()];
      for (int part = 0; part < indexes[i].length; part++) {
        indexes[i][part] = FieldPath.arrayIndex(this.paths[i].part(part));
      }
    }
  }

  /** Passes on all tuples of the document in array order, possibly with duplicates. */
  public void of(Doc document, Receiver receiver) {
    int count = paths.length;
    State state = new State(new Value[count], new Doc[count], new int[count]);
    for (int i = 0; i < count; i++) {
      state.at[i] = document;
    }
    expand(state, receiver);
  }

  /** The progress along each path: its value when found, otherwise the document to continue in. */
  private record State(Value[] found, Doc[] at, int[] part) {
    State copy() {
      return new State(found.clone(), at.clone(), part.clone());
    }
  }

  private void expand(State state, Receiver receiver) {
    Doc array = null;
    boolean[] inArray = null;
    String arrayPath = null;
    for (int i = 0; i < paths.length; i++) {
      if (state.found[i] != null) {
        continue;
      }
      Doc reached = follow(state, i);
      if (reached == null) {
        continue;
      }
      if (array == null) {
        array = reached;
        arrayPath = paths[i].text();
        inArray = new boolean[paths.length];
      } else if (array.bytes() != reached.bytes() || array.offset() != reached.offset()) {
        throw new TapdbException(
            ErrorCode.BAD_VALUE,
            "cannot sort or index parallel arrays [" + paths[i].text() + "] [" + arrayPath + "]");
      }
      inArray[i] = true;
    }
    if (array == null) {
      receiver.tuple(state.found);
    } else {
      expandArray(state, array, inArray, receiver);
    }
  }

  /**
   * Follows one path through documents until its value or an array is found.
   *
   * @return the array, or null when the value was found
   */
  private Doc follow(State state, int i) {
    FieldPath path = paths[i];
    Doc at = state.at[i];
    int part = state.part[i];
    while (true) {
      Value value = at.get(path.part(part));
      part++;
      while (value.isArray() && part < path.size() && indexes[i][part] >= 0) {
        Value picked = elementAt(value.doc(), indexes[i][part]);
        if (picked.isMissing()) {
          break;
        }
        refuseFields(value.doc(), path.part(part));
        value = picked;
        part++;
        if (part == path.size()) {
          state.found[i] = value.isArray() && value.doc().isEmpty() ? Value.UNDEFINED : value;
          return null;
        }
      }
      if (value.isArray()) {
        state.part[i] = part;
        return value.doc();
      }
      if (part == path.size()) {
        state.found[i] = value.isMissing() ? Value.NULL : value;
        return null;
      }
      if (!value.isDocument()) {
        state.found[i] = Value.NULL;
        return null;
      }
      at = value.doc();
    }
  }

  /**
   * Rejects a number that is both an index and a field name of an element, since a key could mean
   * either.
   */
  private static void refuseFields(Doc array, String number) {
    FieldCursor element = array.fields();
    while (element.next()) {
      if (element.type() == BsonTypes.DOCUMENT && element.value().doc().has(number)) {
        throw new TapdbException(
            ErrorCode.AMBIGUOUS_KEY_FIELD,
            "Ambiguous field name found in array (do not use numeric field names in embedded"
                + " elements in an array), field: '"
                + number
                + "'");
      }
    }
  }

  private static Value elementAt(Doc array, int index) {
    FieldCursor element = array.fields();
    for (int i = 0; element.next(); i++) {
      if (i == index) {
        return element.value();
      }
    }
    return Value.MISSING;
  }

  private void expandArray(State state, Doc array, boolean[] inArray, Receiver receiver) {
    if (array.isEmpty()) {
      expandElement(state, Value.UNDEFINED, inArray, receiver);
      return;
    }
    FieldCursor element = array.fields();
    while (element.next()) {
      expandElement(state, element.value(), inArray, receiver);
    }
  }

  private void expandElement(State state, Value element, boolean[] inArray, Receiver receiver) {
    State next = state.copy();
    for (int i = 0; i < paths.length; i++) {
      if (!inArray[i]) {
        continue;
      }
      if (next.part[i] == paths[i].size()) {
        next.found[i] = element;
      } else if (element.isDocument()) {
        next.at[i] = element.doc();
      } else {
        next.found[i] = Value.NULL;
      }
    }
    expand(next, receiver);
  }
}

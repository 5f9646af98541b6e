// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.index;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import java.util.List;
import java.util.function.Consumer;

/**
 * The combinations of values that a document has in some indexed fields.
 *
 * <p>Arrays are expanded: there is a combination for each element. Fields of a compound index whose
 * paths run through the same array are expanded together, element by element; paths through
 * different arrays cannot be indexed together. An empty array counts as undefined.
 */
public final class FieldValues {
  /**
   * The bit of a field with more than one array on its path lies so far above its multikey bit. No
   * index has more fields.
   */
  public static final int NESTED = 32;

  private final List<IndexField> paths;
  private final int fields;
  private final Consumer<Value[]> each;
  private long multikey;

  /** The fields that have passed an array on the way to the present element. */
  private long passed;

  private FieldValues(List<IndexField> paths, Consumer<Value[]> each) {
    this.paths = paths;
    this.fields = paths.size();
    this.each = each;
  }

  /**
   * Passes on every combination, in which a field without a value is {@link Value#MISSING}.
   *
   * @return a bit for each field with an array on its path, and its {@link #NESTED} bit if that
   *     array is in another
   * @throws TapdbException {@link ErrorCode#CANNOT_INDEX_PARALLEL_ARRAYS} or {@link
   *     ErrorCode#AMBIGUOUS_KEY_FIELD} when the fields of this document cannot be indexed
   */
  public static long expand(List<IndexField> fields, Doc document, Consumer<Value[]> each) {
    FieldValues values = new FieldValues(fields, each);
    values.expand(document, new Value[fields.size()], new int[fields.size()]);
    return values.multikey;
  }

  /** The value at a path, or else the first array on the way to it. */
  static Value upToArray(FieldPath path, Doc document) {
    Value value = Value.of(document);
    for (int i = 0; i < path.size() && !value.isArray(); i++) {
      value = value.isDocument() ? value.doc().get(path.part(i)) : Value.MISSING;
    }
    return value;
  }

  /** Whether a combination has no value at all, so that a sparse index leaves it out. */
  public static boolean areMissing(Value[] values) {
    for (Value value : values) {
      if (!value.isMissing()) {
        return false;
      }
    }
    return true;
  }

  /**
   * Reads every field that has no value yet up to the next array on its path. Fields that reached
   * an array are then read further in each of its elements.
   */
  private void expand(Doc document, Value[] values, int[] depths) {
    long passedBefore = passed;
    Value array = null;
    String arrayName = null;
    boolean[] inArray = new boolean[fields];
    for (int i = 0; i < fields; i++) {
      if (values[i] == null) {
        Value met = walk(i, document, values, depths);
        if (met != null) {
          String name = path(i).part(depths[i] - 1);
          if (array != null && array.offset() != met.offset()) {
            throw parallel(name, arrayName);
          }
          array = met;
          arrayName = name;
          inArray[i] = true;
          pass(i);
        }
      }
    }
    if (array == null) {
      each.accept(values);
    } else if (array.doc().isEmpty()) {
      element(Value.UNDEFINED, values, depths, inArray);
    } else {
      FieldCursor elements = array.doc().fields();
      while (elements.next()) {
        element(elements.value(), values, depths, inArray);
      }
    }
    passed = passedBefore;
  }

  /** Notes an array on the path of a field. */
  private void pass(int field) {
    long bit = 1L << field;
    multikey |= bit | (passed & bit) << NESTED;
    passed |= bit;
  }

  private void element(Value element, Value[] values, int[] depths, boolean[] inArray) {
    Value[] inElement = values.clone();
    for (int i = 0; i < fields; i++) {
      if (inArray[i] && depths[i] == path(i).size()) {
        inElement[i] = element;
      } else if (inArray[i] && element.isArray()) {
        multikey |= 1L << (NESTED + i);
      }
    }
    expand(element.isDocument() ? element.doc() : Doc.EMPTY, inElement, depths.clone());
  }

  private FieldPath path(int field) {
    return paths.get(field).path();
  }

  /**
   * Follows one path through embedded documents; sets its value, or returns the array it reached.
   */
  private Value walk(int field, Doc from, Value[] values, int[] depths) {
    FieldPath path = path(field);
    Doc document = from;
    while (true) {
      Value value = document.get(path.part(depths[field]++));
      while (value.isArray() && depths[field] < path.size()) {
        Value positioned = positioned(value.doc(), path.part(depths[field]));
        if (positioned == null) {
          return value;
        }
        pass(field);
        depths[field]++;
        value = positioned;
      }
      if (value.isArray()) {
        return value;
      }
      if (depths[field] == path.size()) {
        values[field] = value;
        return null;
      }
      if (!value.isDocument()) {
        values[field] = Value.MISSING;
        return null;
      }
      document = value.doc();
    }
  }

  /**
   * The element at a numeric path component; null if that is a field name in the elements instead.
   *
   * @throws TapdbException {@link ErrorCode#AMBIGUOUS_KEY_FIELD} when it could be both
   */
  private static Value positioned(Doc array, String part) {
    Value element = FieldPath.arrayIndex(part) < 0 ? Value.MISSING : array.get(part);
    if (element.isMissing()) {
      return null;
    }
    FieldCursor elements = array.fields();
    while (elements.next()) {
      Value each = elements.value();
      if (each.isDocument() && each.doc().has(part)) {
        // a query would match both, and no single key can represent both
        throw new TapdbException(
            ErrorCode.AMBIGUOUS_KEY_FIELD,
            "Ambiguous field name found in array (do not use numeric field names in embedded"
                + " elements in an array), field: '"
                + part
                + "' for array: "
                + Value.array(array));
      }
    }
    return element;
  }

  private static TapdbException parallel(String array, String before) {
    return new TapdbException(
        ErrorCode.CANNOT_INDEX_PARALLEL_ARRAYS,
        "cannot index parallel arrays [" + array + "] [" + before + "]");
  }
}

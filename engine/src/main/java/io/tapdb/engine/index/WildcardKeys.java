// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.index;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import java.util.List;

/**
 * The keys of a wildcard index. Its wildcard stands for two fields: a path and a value at that
 * path.
 *
 * <p>Documents and arrays are descended into, and positions in arrays are not part of a path. An
 * array directly in an array is a value; an empty array counts as undefined, and a document with
 * nothing to index as an empty one. If ordinary fields come first, a document without any covered
 * path has one key with MinKey for both, so that these fields alone can find it.
 *
 * <p>The paths with arrays are unlimited, so the multikey bits are a Bloom filter of them: a path
 * is at worst taken for one with arrays, which only costs speed.
 *
 * @param position the number of the field that holds the path; the next holds the value
 */
public record WildcardKeys(
    List<IndexField> fields, int position, WildcardPaths paths, Collation collation)
    implements KeySource {
  /** The field that holds the path. */
  static final IndexField PATH =
      new IndexField(FieldPath.of("$_path"), false, IndexField.Form.DERIVED);

  /** Each level of a document holds a copy of its path while it is walked. */
  private static final int MAX_PATH_LENGTH = 1 << 16;

  /** Whether the values at this path are indexed. */
  public boolean covers(FieldPath path) {
    return paths.covers(path.text());
  }

  /** Whether some document may have an array within the first so many parts of a path. */
  public static boolean mayHaveArray(long multikey, FieldPath path, int parts) {
    for (int i = 1; i <= parts; i++) {
      if ((multikey & bitOf(String.join(".", path.parts().subList(0, i)))) != 0) {
        return true;
      }
    }
    return false;
  }

  /** Whether some document may have an array at the end of a path. */
  public static boolean mayBeArray(long multikey, String path) {
    return (multikey & bitOf(path)) != 0;
  }

  /** Whether some document may have several arrays on a path. */
  public static boolean mayNestArrays(long multikey, FieldPath path) {
    int arrays = 0;
    for (int i = 1; i <= path.size(); i++) {
      arrays += (multikey & bitOf(String.join(".", path.parts().subList(0, i)))) == 0 ? 0 : 1;
    }
    return arrays > 1;
  }

  /** The bits are stored, so this must never change. */
  private static long bitOf(String path) {
    return 1L << ((path.hashCode() * 0x9E3779B9) >>> 26);
  }

  private boolean isOrdinary(int field) {
    return field < position || field > position + 1;
  }

  @Override
  public boolean sameKeys(Doc before, Doc after) {
    return paths.areSame(before, after) && KeySource.super.sameKeys(before, after);
  }

  @Override
  public IndexKeys of(Doc document, KeyMeter meter) {
    Value[] values = new Value[fields.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = isOrdinary(i) ? ordinary(fields.get(i).path(), document) : Value.MIN_KEY;
    }
    Walk walk = new Walk(values, meter);
    walk.fields("", document);
    if (walk.count == 0 && position > 0) {
      walk.keys.add(values);
    }
    return walk.keys.build(walk.multikey);
  }

  private static Value ordinary(FieldPath path, Doc document) {
    Value value = FieldValues.upToArray(path, document);
    if (value.isArray()) {
      throw new TapdbException(
          QueryErrorCode.WILDCARD_BESIDE_ARRAY,
          "the ordinary fields of a compound wildcard index cannot be arrays, but '"
              + path
              + "' has one");
    }
    return value;
  }

  /** Collects the keys of one document. */
  private final class Walk {
    private final IndexKeys.Builder keys;
    private final WorkMeter work;
    private final Value[] values;
    private int count;
    private long multikey;

    Walk(Value[] values, KeyMeter meter) {
      this.keys = new IndexKeys.Builder(fields, collation, meter);
      this.work = meter.work();
      this.values = values;
    }

    void fields(String prefix, Doc document) {
      FieldCursor field = document.fields();
      while (field.next()) {
        String name = field.name();
        work.pass(prefix.length());

        // no query can name a field with a dot
        String path = name.indexOf('.') < 0 ? prefix + name : null;
        if (path != null && paths.reaches(path)) {
          field(path, field.value());
        }
      }
    }

    private void field(String path, Value value) {
      if (path.length() > MAX_PATH_LENGTH) {
        throw new TapdbException(
            ErrorCode.CANNOT_BUILD_INDEX_KEYS,
            "a path in a wildcard index may have at most " + MAX_PATH_LENGTH + " characters");
      }
      if (!value.isArray()) {
        element(path, value);
        return;
      }
      multikey |= bitOf(path);
      if (value.doc().isEmpty()) {
        add(path, Value.UNDEFINED);
      }
      FieldCursor element = value.doc().fields();
      while (element.next()) {
        element(path, element.value());
      }
    }

    private void element(String path, Value value) {
      int before = count;
      if (value.isDocument()) {
        fields(path + ".", value.doc());
      }
      if (count == before) {
        add(path, value.isDocument() ? Value.of(Doc.EMPTY) : value);
      }
    }

    private void add(String path, Value value) {
      if (!paths.covers(path)) {
        return;
      }
      values[position] = Value.of(path);
      values[position + 1] = value;
      keys.add(values);
      count++;
      keys.checkBytes();
    }
  }
}

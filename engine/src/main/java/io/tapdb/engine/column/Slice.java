// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntFunction;

/**
 * Measurements of one series that follow each other, in ascending order: a part of a block, or one
 * that is not flushed yet. It is never empty, and stays valid when its cursor moves on or is
 * closed.
 */
public sealed interface Slice permits BlockSlice, RowSlice {
  /** One measurement with its {@link SeriesKey}. */
  static Slice of(byte[] key, byte[] document) {
    return new RowSlice(SeriesKey.series(key), key, new Doc(document));
  }

  /** The beginning of its keys; not to be changed. */
  byte[] series();

  int size();

  long time(int row);

  long recordId(int row);

  default byte[] key(int row) {
    return SeriesKey.of(series(), time(row), recordId(row));
  }

  /** A document with at least these fields of a row. */
  Doc document(int row, Fields fields);

  /** A top-level field, by row. */
  IntFunction<Value> values(String name);

  /** The values at a path; null if it may lead through an array. */
  default ValueVector vector(FieldPath path) {
    return ValueVector.at(path, size(), values(path.first()));
  }

  /** Whether a top-level field is known to have the same bytes in all rows, or to be in none. */
  boolean isConstant(String name);

  /** About how many bytes are looked at to find a field of a row. */
  long searchWork();

  /** About how much memory it takes beside what is stored, once all its fields are read. */
  long decodedBytes();

  /** False if no row has a number, a date or an ObjectId in a closed range at that dotted path. */
  boolean mayHave(String path, Value low, Value high);

  /** The rows that may have such a value, in a new set. This decodes the columns of the path. */
  BitSet rowsThatMayHave(String path, Value low, Value high);

  /** About the size of its documents. */
  long documentBytes();

  /** Some of its rows; null for none. */
  Slice part(int from, int to);

  /** How many rows have a key before the bound. */
  default int rowsBefore(byte[] bound) {
    byte[] series = series();
    int order =
        Arrays.compareUnsigned(
            series, 0, series.length, bound, 0, Math.min(series.length, bound.length));
    if (order != 0 || bound.length == series.length) {
      return order < 0 ? size() : 0;
    }
    int low = 0;
    int high = size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (Arrays.compareUnsigned(key(middle), bound) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}

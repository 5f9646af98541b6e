// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.invariant.io.LargeBuffers;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects and encodes the values that the rows of a block have at one path and of one type. {@link
 * Column} decodes them.
 *
 * <p>The {@link Layout} splits each value into a fixed number of longs, its <em>parts</em>: one for
 * a date, three for an ObjectId, one dictionary code for a string. Each part is compressed as a
 * sequence of its own.
 *
 * <pre>
 * descriptor  varint      parent column + 1, so 0 for a top-level field
 *             varint      2 * length of the field header, + 1 if nested
 *             bytes       field header
 * values      2 floats    minimum and maximum, if the layout has bounds
 *             dictionary  if the layout is BYTES
 *             for each part:
 *               byte      1 for deltas, else 0; only where deltas are possible
 *               sequence  see IntegerCodec and DoubleCodec
 * </pre>
 */
final class ColumnWriter {
  /** Deltas that encode to at most this size are used without trying the absolute values. */
  private static final int NEGLIGIBLE_BYTES = 8;

  /** The position among the columns of the block. */
  final int number;

  final Layout layout;

  /** The number of the column of the enclosing document or array, or {@link Column#ROOT}. */
  private final int parentColumn;

  /** The type and the name, as they begin a field in BSON. */
  private final byte[] fieldHeader;

  /** Indexed as {@code parts[part][value]}. Rows that lack the field have no entry. */
  private final long[][] parts;

  /** The distinct values of a {@link Layout#BYTES} column; a value's code is its index. */
  private final List<byte[]> dictionary = new ArrayList<>();

  private final Map<ByteBuffer, Integer> codes = new HashMap<>();
  private int valueCount;

  /** The last row that used this column; a row that repeats the field name needs another. */
  int lastUsedRow = -1;

  ColumnWriter(
      int number, int parentColumn, byte[] fieldHeader, boolean nested, int expectedValues) {
    this.number = number;
    this.parentColumn = parentColumn;
    this.fieldHeader = fieldHeader;
    this.layout = Layout.of(fieldHeader[0], nested);
    this.parts = new long[layout.parts][];
    Arrays.setAll(parts, part -> new long[expectedValues]);
  }

  /** Whether this is the column for the field whose header is in {@code bytes[from, to)}. */
  boolean matchesField(int fieldParent, boolean nested, byte[] bytes, int from, int to) {
    return parentColumn == fieldParent
        && nested == (layout == Layout.NESTED)
        && Arrays.equals(fieldHeader, 0, fieldHeader.length, bytes, from, to);
  }

  /** Appends the BSON value in {@code bytes[from, to)}. */
  void add(byte[] bytes, int from, int to) {
    ensureCapacityFor(1);
    if (layout == Layout.BYTES) {
      parts[0][valueCount] = dictionaryCode(bytes, from, to);
    } else if (layout != Layout.NESTED) {
      layout.split(bytes, from, parts, valueCount);
    }
    valueCount++;
  }

  /** Adds the values of some rows of another block, all of which have one. */
  void addAll(Column source, int firstRow, int rows) {
    int first = source.indexOf(firstRow);
    if (layout == Layout.BYTES) {
      for (int i = 0; i < rows; i++) {
        byte[] value = source.bytes(first + i);
        add(value, 0, value.length);
      }
      return;
    }
    ensureCapacityFor(rows);
    for (int part = 0; part < parts.length; part++) {
      System.arraycopy(source.parts()[part], first, parts[part], valueCount, rows);
    }
    valueCount += rows;
  }

  private void ensureCapacityFor(int more) {
    for (int part = 0; part < parts.length && parts[part].length < valueCount + more; part++) {
      parts[part] = Arrays.copyOf(parts[part], 2 * (valueCount + more));
    }
  }

  private long dictionaryCode(byte[] bytes, int from, int to) {
    byte[] last = valueCount == 0 ? null : dictionary.get((int) parts[0][valueCount - 1]);
    if (last != null && Arrays.equals(last, 0, last.length, bytes, from, to)) {
      return parts[0][valueCount - 1];
    }
    byte[] value = to - from == bytes.length ? bytes : LargeBuffers.copyOfRange(bytes, from, to);
    int code = codes.computeIfAbsent(ByteBuffer.wrap(value), absent -> dictionary.size());
    if (code == dictionary.size()) {
      dictionary.add(value);
    }
    return code;
  }

  /** Writes which field the column holds, which tends to be the same in all blocks. */
  void writeDescriptor(ByteSink out) {
    int nestedFlag = layout == Layout.NESTED ? 1 : 0;
    out.putUnsigned(parentColumn + 1L);
    out.putUnsigned(2L * fieldHeader.length + nestedFlag);
    out.put(fieldHeader, 0, fieldHeader.length);
  }

  /** Writes the values, given the time and the record id of each row of the block. */
  void writeValues(long[] times, long[] recordIds, ByteSink out) {
    byte type = fieldHeader[0];
    boolean everyRowHasValue = valueCount == times.length;
    if (layout.hasBounds()) {
      writeBounds(out);
    }
    if (layout == Layout.BYTES) {
      BytesCodec.write(dictionary, out);
    }
    for (int part = 0; part < parts.length; part++) {
      if (layout == Layout.DOUBLE) {
        DoubleCodec.write(parts[part], valueCount, out);
      } else if (everyRowHasValue && Column.mayFollowKey(type, part)) {
        writeAsDeltasIfShorter(type == BsonTypes.DATE ? times : recordIds, parts[part], out);
      } else {
        IntegerCodec.write(parts[part], valueCount, out);
      }
    }
  }

  private void writeBounds(ByteSink out) {
    float min = Float.POSITIVE_INFINITY;
    float max = Float.NEGATIVE_INFINITY;
    for (int i = 0; i < valueCount; i++) {
      float magnitude = layout.magnitude(parts[0][i]);
      min = magnitude < min ? magnitude : min;
      max = magnitude > max ? magnitude : max;
    }
    out.putFixed(Float.floatToIntBits(min), Float.BYTES);
    out.putFixed(Float.floatToIntBits(max), Float.BYTES);
  }

  /** Writes the values, or their deltas from {@code bases} if those encode at least as short. */
  private void writeAsDeltasIfShorter(long[] bases, long[] values, ByteSink out) {
    long[] deltas = new long[valueCount];
    for (int i = 0; i < valueCount; i++) {
      deltas[i] = values[i] - bases[i];
    }
    ByteSink relative = encoded(deltas);
    ByteSink absolute = relative.size() <= NEGLIGIBLE_BYTES ? relative : encoded(values);
    boolean isRelative = relative.size() <= absolute.size();
    out.putByte(isRelative ? 1 : 0);
    out.put(isRelative ? relative : absolute);
  }

  private ByteSink encoded(long[] values) {
    ByteSink out = new ByteSink(Long.SIZE);
    IntegerCodec.write(values, valueCount, out);
    return out;
  }
}

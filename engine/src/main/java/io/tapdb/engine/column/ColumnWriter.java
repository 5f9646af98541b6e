// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

import io.tapdb.document.bson.BsonTypes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Collects the values that the rows of a block have at one path and of one type. */
final class ColumnWriter {
  /** Nothing is worth trying for a part that takes so few bytes. */
  private static final int NEGLIGIBLE_BYTES = 8;

  final int number;
  final Layout layout;
  private final int parent;

  /** The type and the name, as they begin a field in BSON. */
  private final byte[] head;

  private final long[][] parts;
  private final List<byte[]> dictionary = new ArrayList<>();
  private final Map<ByteBuffer, Integer> codes = new HashMap<>();
  private int count;

  /** The last row whose shape was found to have this column. */
  int usedBy = -1;

  ColumnWriter(int number, int parent, byte[] head, boolean nested, int expected) {
    this.number = number;
    this.parent = parent;
    this.head = head;
    this.layout = Layout.of(head[0], nested);
    this.parts = new long[layout.parts][];
    Arrays.setAll(parts, part -> new long[expected]);
  }

  boolean is(int ofParent, boolean nested, byte[] bytes, int from, int to) {
    return parent == ofParent
        && nested == (layout == Layout.NESTED)
        && Arrays.equals(head, 0, head.length, bytes, from, to);
  }

  void add(byte[] bytes, int from, int to) {
    makeRoom(1);
    if (layout == Layout.BYTES) {
      parts[0][count] = codeOf(bytes, from, to);
    } else if (layout != Layout.NESTED) {
      layout.split(bytes, from, parts, count);
    }
    count++;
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
    makeRoom(rows);
    for (int part = 0; part < parts.length; part++) {
      System.arraycopy(source.parts()[part], first, parts[part], count, rows);
    }
    count += rows;
  }

  private void makeRoom(int more) {
    for (int part = 0; part < parts.length && parts[part].length < count + more; part++) {
      parts[part] = Arrays.copyOf(parts[part], 2 * (count + more));
    }
  }

  private long codeOf(byte[] bytes, int from, int to) {
    byte[] last = count == 0 ? null : dictionary.get((int) parts[0][count - 1]);
    if (last != null && Arrays.equals(last, 0, last.length, bytes, from, to)) {
      return parts[0][count - 1];
    }
    byte[] value = to - from == bytes.length ? bytes : Arrays.copyOfRange(bytes, from, to);
    int code = codes.computeIfAbsent(ByteBuffer.wrap(value), absent -> dictionary.size());
    if (code == dictionary.size()) {
      dictionary.add(value);
    }
    return code;
  }

  /** Writes what tends to be the same in all blocks of a collection. */
  void writeName(ByteSink out) {
    out.putUnsigned(parent + 1L);
    out.putUnsigned(2L * head.length + (layout == Layout.NESTED ? 1 : 0));
    out.put(head, 0, head.length);
  }

  void writeValues(long[] times, long[] recordIds, ByteSink out) {
    if (layout.hasBounds()) {
      writeBounds(out);
    }
    if (layout == Layout.BYTES) {
      BytesCodec.write(dictionary, out);
    }
    for (int part = 0; part < parts.length; part++) {
      if (layout == Layout.DOUBLE) {
        DoubleCodec.write(parts[part], count, out);
      } else if (count == times.length && Column.mayFollowKey(head[0], part)) {
        writeBeside(head[0] == BsonTypes.DATE ? times : recordIds, parts[part], out);
      } else {
        IntegerCodec.write(parts[part], count, out);
      }
    }
  }

  private void writeBounds(ByteSink out) {
    float min = Float.POSITIVE_INFINITY;
    float max = Float.NEGATIVE_INFINITY;
    for (int i = 0; i < count; i++) {
      float magnitude = layout.magnitude(parts[0][i]);
      min = magnitude < min ? magnitude : min;
      max = magnitude > max ? magnitude : max;
    }
    out.putFixed(Float.floatToIntBits(min), Float.BYTES);
    out.putFixed(Float.floatToIntBits(max), Float.BYTES);
  }

  /** Writes the values, or their distances from a part of their rows' keys if those are shorter. */
  private void writeBeside(long[] keys, long[] values, ByteSink out) {
    long[] distances = new long[count];
    for (int i = 0; i < count; i++) {
      distances[i] = values[i] - keys[i];
    }
    ByteSink relative = encoded(distances);
    ByteSink absolute = relative.size() <= NEGLIGIBLE_BYTES ? relative : encoded(values);
    boolean isRelative = relative.size() <= absolute.size();
    out.putByte(isRelative ? 1 : 0);
    out.put(isRelative ? relative : absolute);
  }

  private ByteSink encoded(long[] values) {
    ByteSink out = new ByteSink(Long.SIZE);
    IntegerCodec.write(values, count, out);
    return out;
  }
}

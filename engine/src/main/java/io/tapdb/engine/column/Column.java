// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;
import java.util.Arrays;
import java.util.BitSet;

/** One column of a {@link Block}; its values are decoded when the first is asked for. */
final class Column {
  /** The parent of top-level fields. */
  static final int ROOT = -1;

  /** The type of the column for documents that are not taken apart. */
  static final byte WHOLE = BsonTypes.MISSING;

  private static final int COUNTER_PART = 2;

  final int parent;
  final byte type;
  final Layout layout;

  /** Where the block's bytes have the type and the name, as they begin a field in BSON. */
  final int headAt;

  final int headLength;
  private final Block block;
  private int valuesAt;
  private int count;

  /** The rows that have a value; null if all have. */
  private int[] rows;

  private long[][] parts;
  private byte[][] dictionary;
  private Value[] entries;
  private String name;

  Column(Block block, ByteSource in) {
    this.block = block;
    this.parent = in.nextCount() - 1;
    int length = in.nextCount();
    this.headLength = length / 2;
    this.headAt = in.skip(headLength);
    this.type = in.bytes()[headAt];
    this.layout = Layout.of(type, length % 2 == 1);
  }

  /** Dates tend to follow the time of their row, and the counters of ObjectIds its record id. */
  static boolean mayFollowKey(byte type, int part) {
    return type == BsonTypes.DATE || (type == BsonTypes.OBJECT_ID && part == COUNTER_PART);
  }

  /** Says where its values are, and in which rows; null for all. */
  void place(int at, int[] inRows) {
    valuesAt = at;
    rows = inRows;
    count = inRows == null ? block.size() : inRows.length;
  }

  String name() {
    if (name == null) {
      name = new String(block.bytes(), headAt + 1, headLength - 2, UTF_8);
    }
    return name;
  }

  /** Whether it has that name; most other names are told apart without decoding its own. */
  boolean isNamed(String other) {
    boolean differs =
        !other.isEmpty() && other.charAt(0) < 128 && other.charAt(0) != block.bytes()[headAt + 1];
    return !differs && name().equals(other);
  }

  boolean isInEveryRow() {
    return rows == null;
  }

  /** Which of its values is that of a row; negative if the row has none. */
  int indexOf(int row) {
    return rows == null ? row : Arrays.binarySearch(rows, row);
  }

  long[][] parts() {
    if (parts == null) {
      parts = decode();
    }
    return parts;
  }

  private long[][] decode() {
    ByteSource in =
        new ByteSource(block.bytes(), valuesAt + (layout.hasBounds() ? 2 * Float.BYTES : 0));
    dictionary = layout == Layout.BYTES ? BytesCodec.read(in) : null;
    long[][] decoded = new long[layout.parts][];
    for (int part = 0; part < decoded.length; part++) {
      boolean isRelative = rows == null && mayFollowKey(type, part) && in.nextByte() == 1;
      decoded[part] =
          layout == Layout.DOUBLE ? DoubleCodec.read(in, count) : IntegerCodec.read(in, count);
      for (int row = 0; isRelative && row < count; row++) {
        decoded[part][row] += type == BsonTypes.DATE ? block.time(row) : block.recordId(row);
      }
    }
    return decoded;
  }

  /** A value of {@link Layout#BYTES}; not to be changed. */
  byte[] bytes(int index) {
    int code = (int) parts()[0][index];
    return dictionary[code];
  }

  /** The length of a value that is not {@link Layout#NESTED}. */
  int length(int index) {
    return layout == Layout.BYTES ? bytes(index).length : layout.length();
  }

  /** Writes such a value. */
  void write(int index, byte[] into, int at) {
    if (layout == Layout.BYTES) {
      byte[] value = bytes(index);
      System.arraycopy(value, 0, into, at, value.length);
    } else {
      layout.join(parts(), index, into, at);
    }
  }

  /** The value of a row that has one, if it is not {@link Layout#NESTED}. */
  Value value(int row) {
    int index = indexOf(row);
    byte[] value = layout == Layout.BYTES ? bytes(index) : new byte[layout.length()];
    if (layout != Layout.BYTES) {
      write(index, value, 0);
    }
    return Value.of(type, value, 0, value.length);
  }

  /** The values that some rows have, if it is not {@link Layout#NESTED}. */
  ValueVector vector(int fromRow, int toRow) {
    int first = valuesBefore(fromRow);
    int end = valuesBefore(toRow);
    long[] all = parts()[0];
    if (layout == Layout.DECIMAL || layout == Layout.OBJECT_ID) {
      return joined(first, end);
    }
    long[] bits = end - first == all.length ? all : Arrays.copyOfRange(all, first, end);
    if (ValueVector.isInline(type)) {
      return ValueVector.of(type, bits);
    }
    if (entries == null) {
      entries = new Value[dictionary.length];
      Arrays.setAll(entries, code -> Value.of(type, dictionary[code], 0, dictionary[code].length));
    }
    return ValueVector.of(type, bits, entries);
  }

  /** Values of several parts, each with a code of its own. */
  private ValueVector joined(int first, int end) {
    int length = layout.length();
    byte[] bytes = new byte[(end - first) * length];
    long[] codes = new long[end - first];
    Value[] values = new Value[codes.length];
    for (int code = 0; code < codes.length; code++) {
      layout.join(parts, first + code, bytes, code * length);
      codes[code] = code;
      values[code] = Value.of(type, bytes, code * length, length);
    }
    return ValueVector.of(type, codes, values);
  }

  /** Which of some rows have a value, counted from the first of them. */
  int[] rowsWithValue(int fromRow, int toRow) {
    int first = valuesBefore(fromRow);
    int[] found = new int[valuesBefore(toRow) - first];
    for (int i = 0; i < found.length; i++) {
      found[i] = rows == null ? i : rows[first + i] - fromRow;
    }
    return found;
  }

  /** Whether some rows, all of which have a value, have the same one. */
  boolean isConstant(int fromRow, int toRow) {
    // a dictionary begins with its size
    if (layout == Layout.BYTES && new ByteSource(block.bytes(), valuesAt).nextCount() == 1) {
      return true;
    }
    int first = indexOf(fromRow);
    int last = first + toRow - fromRow - 1;
    for (long[] part : parts()) {
      if (!Arrays.equals(part, first, last, part, first + 1, last + 1)) {
        return false;
      }
    }
    return true;
  }

  /** False if its type, or its minimum and maximum, show that it has no value in a closed range. */
  boolean mayHave(Value low, Value high) {
    int above = BsonTypes.rank(type) - BsonTypes.rank(low.type());
    int below = BsonTypes.rank(high.type()) - BsonTypes.rank(type);
    if (above < 0 || below < 0) {
      return false;
    }
    // timestamps are unsigned
    return !layout.hasBounds()
        || type == BsonTypes.TIMESTAMP
        || ((above > 0 || Layout.magnitude(low) <= bound(1))
            && (below > 0 || Layout.magnitude(high) >= bound(0)));
  }

  /**
   * Marks the rows whose values may be in a range for which {@link #mayHave} holds.
   *
   * @param marks has bit 0 for the first of the rows
   */
  void mark(Value low, Value high, int fromRow, int toRow, BitSet marks) {
    int rank = BsonTypes.rank(type);
    if (!layout.hasBounds()
        || type == BsonTypes.TIMESTAMP
        || rank != BsonTypes.rank(low.type())
        || rank != BsonTypes.rank(high.type())) {
      marks.set(0, toRow - fromRow);
      return;
    }
    float least = Layout.magnitude(low);
    float most = Layout.magnitude(high);
    long[] values = parts()[0];
    for (int i = valuesBefore(fromRow), end = valuesBefore(toRow); i < end; i++) {
      float magnitude = layout.magnitude(values[i]);
      if (magnitude >= least && magnitude <= most) {
        marks.set((rows == null ? i : rows[i]) - fromRow);
      }
    }
  }

  private int valuesBefore(int row) {
    int index = indexOf(row);
    return index < 0 ? -index - 1 : index;
  }

  private float bound(int which) {
    return Float.intBitsToFloat(
        (int) ByteSource.fixed(block.bytes(), valuesAt + which * Float.BYTES, Float.BYTES));
  }
}

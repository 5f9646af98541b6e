// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.engine.store.Tables;
import io.tapdb.invariant.io.LargeBuffers;
import java.nio.ByteBuffer;

/**
 * One entry of an index that a write adds or removes.
 *
 * <p>In an {@code _id} index the key consists of the values only, and the value is the record id
 * and the types. In any other index the record id is the end of the key and the value is the types.
 */
final class KeyChange {
  private final int table;
  private final byte[] key;
  private final byte[] value;
  private final boolean unique;

  private KeyChange(int table, byte[] key, byte[] value, boolean unique) {
    this.table = table;
    this.key = key;
    this.value = value;
    this.unique = unique;
  }

  /**
   * An entry to add.
   *
   * @param bytes the values with their end byte
   */
  static KeyChange add(int table, byte[] bytes, byte[] types, boolean unique) {
    return Tables.kind(table) == Tables.POINT
        ? new KeyChange(table, bytes, join(new byte[Long.BYTES], types), unique)
        : new KeyChange(table, join(bytes, new byte[Long.BYTES]), types, unique);
  }

  /** An entry to remove. */
  static KeyChange remove(int table, byte[] bytes) {
    return Tables.kind(table) == Tables.POINT
        ? new KeyChange(table, bytes, null, false)
        : new KeyChange(table, join(bytes, new byte[Long.BYTES]), null, false);
  }

  private static byte[] join(byte[] first, byte[] second) {
    byte[] joined = LargeBuffers.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, joined, first.length, second.length);
    return joined;
  }

  /** Sets the record of the entry, in place. */
  void assign(long recordId) {
    if (Tables.kind(table) != Tables.POINT) {
      ByteBuffer.wrap(key).putLong(key.length - Long.BYTES, recordId);
    } else if (value != null) {
      ByteBuffer.wrap(value).putLong(0, recordId);
    }
  }

  int table() {
    return table;
  }

  byte[] key() {
    return key;
  }

  /** The value, or null if the entry is removed. */
  byte[] value() {
    return value;
  }

  /** Whether the values must be unique. */
  boolean isUnique() {
    return unique;
  }

  /** The common prefix of all entries with the same values. */
  byte[] prefix() {
    return Tables.kind(table) == Tables.POINT
        ? key
        : LargeBuffers.copyOf(key, key.length - Long.BYTES);
  }

  int bytes() {
    return key.length + (value == null ? 0 : value.length);
  }
}

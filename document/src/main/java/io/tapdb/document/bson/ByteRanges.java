// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

/** Bytes that are copied out range by range, and may be gone at any time. */
public interface ByteRanges {
  int length();

  /** Copies a range to the same place in an array; if false, it has left anything there. */
  boolean copy(int from, int to, byte[] into);

  /** The bytes of an array, which are never gone. */
  static ByteRanges of(byte[] bytes) {
    return new ByteRanges() {
      @Override
      public int length() {
        return bytes.length;
      }

      @Override
      public boolean copy(int from, int to, byte[] into) {
        System.arraycopy(bytes, from, into, from, to - from);
        return true;
      }
    };
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.dump;

import io.tapdb.document.bson.Doc;
import java.util.stream.LongStream;

/** The checksum of a stream in an archive: CRC-64/XZ, which the JDK lacks. */
final class Crc64 {
  private static final long POLYNOMIAL = 0xC96C5795D7870F42L;
  private static final long[] TABLE = LongStream.range(0, 256).map(Crc64::remainder).toArray();

  private Crc64() {}

  private static long remainder(long ofByte) {
    long rest = ofByte;
    for (int bit = 0; bit < Byte.SIZE; bit++) {
      rest = (rest >>> 1) ^ ((rest & 1) * POLYNOMIAL);
    }
    return rest;
  }

  /** The checksum after one more document; that of none is 0. */
  static long after(long checksum, Doc document) {
    byte[] bytes = document.bytes();
    int end = document.offset() + document.length();
    long rest = ~checksum;
    for (int at = document.offset(); at < end; at++) {
      rest = TABLE[(int) (rest ^ bytes[at]) & 0xFF] ^ (rest >>> Byte.SIZE);
    }
    return ~rest;
  }
}

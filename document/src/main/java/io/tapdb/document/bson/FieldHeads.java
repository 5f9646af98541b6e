// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * The heads that a {@link FieldPicker} has met. A head is what precedes a value in BSON: the type,
 * the name and a zero. An array that is searched has {@link #MAX_LENGTH} bytes after its document.
 */
final class FieldHeads {
  static final int MAX_LENGTH = 128;

  /** Documents with more use their names as data, so that no head predicts another. */
  private static final int MAX_HEADS = 1024;

  private static final int BUCKET_BITS = 8;
  private static final int MAX_CHAIN = 32;

  private final List<String> wanted;
  private final Head[] buckets = new Head[1 << BUCKET_BITS];
  private int count;

  /** A type and a name, of which the first two words are compared without a loop. */
  static final class Head {
    final byte type;
    final int length;

    /** The size of the value; negative if it varies. */
    final int valueSize;

    /** The bit of its name among the wanted ones, or 0. */
    final long bit;

    /**
     * The length of a field that is quickly skipped, without a size that its value states; 0 for
     * other fields.
     */
    final int stride;

    /** The head that followed it last time. */
    Head successor = this;

    private final byte[] bytes;
    private final long first;
    private final long firstMask;
    private final long second;
    private final long secondMask;
    private Head nextInBucket;

    private Head(byte[] document, int at, int length, long bit) {
      this.type = document[at];
      this.length = length;
      this.valueSize = FieldCursor.fixedSize(type);
      this.bit = bit;
      this.bytes = length > 2 * Long.BYTES ? Arrays.copyOfRange(document, at, at + length) : null;
      this.stride = bit == 0 && bytes == null ? strideOf(type, length) : 0;
      this.firstMask = mask(length);
      this.secondMask = mask(length - Long.BYTES);
      this.first = LittleEndian.getLong(document, at) & firstMask;
      this.second = LittleEndian.getLong(document, at + Long.BYTES) & secondMask;
    }

    private static int strideOf(byte type, int length) {
      int fixed = FieldCursor.fixedSize(type);
      return switch (type) {
        case BsonTypes.STRING -> length + Integer.BYTES;
        case BsonTypes.DOCUMENT, BsonTypes.ARRAY -> length;
        default -> fixed < 0 ? 0 : length + fixed;
      };
    }

    /** One that no field has, to precede the first. */
    static Head start() {
      return new Head(new byte[2 * Long.BYTES], 0, 1, 0);
    }

    boolean beginsAt(byte[] document, int at) {
      return (LittleEndian.getLong(document, at) & firstMask) == first
          && (LittleEndian.getLong(document, at + Long.BYTES) & secondMask) == second;
    }

    boolean isAt(byte[] document, int at) {
      return beginsAt(document, at)
          && (bytes == null || Arrays.equals(bytes, 0, length, document, at, at + length));
    }
  }

  FieldHeads(List<String> wanted) {
    this.wanted = wanted;
  }

  /** The head of the field that begins there; null if it is too long, or one too many. */
  Head at(byte[] document, int at) {
    int length = Doc.cstringEnd(document, at + 1) + 1 - at;
    int bucket = bucketOf(document, at, length);
    int chain = 0;
    for (Head head = buckets[bucket]; head != null; head = head.nextInBucket, chain++) {
      if (head.isAt(document, at)) {
        return head;
      }
    }
    if (length > MAX_LENGTH || chain == MAX_CHAIN || count == MAX_HEADS) {
      return null;
    }
    int place = wanted.indexOf(new String(document, at + 1, length - 2, StandardCharsets.UTF_8));
    Head head = new Head(document, at, length, place < 0 ? 0 : 1L << place);
    head.nextInBucket = buckets[bucket];
    buckets[bucket] = head;
    count++;
    return head;
  }

  private static int bucketOf(byte[] document, int at, int length) {
    long hash = 0;
    for (int i = 0; i < length; i += Long.BYTES) {
      hash =
          (hash + (LittleEndian.getLong(document, at + i) & mask(length - i)))
              * 0x9e3779b97f4a7c15L;
    }
    return (int) (hash >>> (Long.SIZE - BUCKET_BITS));
  }

  /** The bits of so many first bytes of a word. */
  private static long mask(int bytes) {
    return bytes >= Long.BYTES ? -1 : (1L << (Byte.SIZE * Math.max(0, bytes))) - 1;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.document.WouldBlock;
import io.tapdb.document.bson.Doc;
import io.tapdb.invariant.io.LargeBuffers;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * A small change of a large record, which a layer holds in place of the whole record. It applies to
 * the record as it is below that layer, so a reader applies at most one patch of each layer. The
 * stable store has whole records only.
 *
 * <p>A patch has a header, with the checksums of the record before and after, and then pieces. Each
 * is an offset and a length in the old record, or {@link #NEW} and a length, followed by the bytes.
 */
public final class RecordPatch {
  /** While more layers wait for their flush, records are put whole, so that reads stay short. */
  static final int MAX_LAYERS = 4;

  /** Stands where a document has its length, as which it would be negative. */
  private static final int MARK = 0xA7C4_50F1;

  private static final int BASE_CHECKSUM_AT = 4;
  private static final int CHECKSUM_AT = 8;
  private static final int LENGTH_AT = 12;
  private static final int HEADER_BYTES = 16;
  private static final int PIECE_BYTES = 8;
  private static final int NEW = -1;

  /** So many first bytes of a value tell whether it is a patch. */
  static final int MIN_BYTES = HEADER_BYTES + 1;

  /** Fewer equal bytes are not worth a piece. */
  private static final int MIN_EQUAL = 32;

  /** A patch has at most this fraction of its record's length. */
  private static final int SHARE = 8;

  private RecordPatch() {}

  /**
   * The patch between two records; null if the record is small or has changed much. It finds any
   * changes in place, and one place where the length has changed.
   */
  public static byte[] between(Doc before, Doc after) {
    int length = after.length();
    if (length <= WouldBlock.SHORT_BYTES) {
      return null;
    }
    Builder patch = new Builder(length);
    int shift = before.length() - length;
    int at = 0;
    while (at < length && !patch.isTooLarge()) {
      int from = at;
      int equal = equalBytes(before, from, after, at);
      if (equal < MIN_EQUAL && shift != 0) {
        from = at + shift;
        equal = equalBytes(before, from, after, at);
      }
      if (equal >= MIN_EQUAL) {
        patch.keep(from, equal);
        at += equal;
      } else {
        int changed = Math.min(MIN_EQUAL, length - at);
        patch.add(after.bytes(), after.offset() + at, changed);
        at += changed;
      }
    }
    return patch.isTooLarge() ? null : patch.build(checksum(before), checksum(after));
  }

  private static int equalBytes(Doc before, int from, Doc after, int at) {
    if (from < 0 || from >= before.length()) {
      return 0;
    }
    int differs =
        Arrays.mismatch(
            before.bytes(),
            before.offset() + from,
            before.offset() + before.length(),
            after.bytes(),
            after.offset() + at,
            after.offset() + after.length());
    return differs < 0 ? after.length() - at : differs;
  }

  private static int checksum(Doc record) {
    CRC32C checksum = new CRC32C();
    checksum.update(record.bytes(), record.offset(), record.length());
    return (int) checksum.getValue();
  }

  /** Whether a value of a layer, which may be null, is a patch. */
  public static boolean isPatch(int table, byte[] value) {
    return value != null
        && value.length >= MIN_BYTES
        && Tables.kind(table) == Tables.RECORDS
        && ByteBuffer.wrap(value).getInt() == MARK;
  }

  /** The length of the record that a patch makes. */
  static int recordLength(byte[] patch) {
    return ByteBuffer.wrap(patch).getInt(LENGTH_AT);
  }

  /** The record that a patch makes of the one that it was made for. */
  public static byte[] apply(byte[] patch, byte[] before) {
    byte[] after = LargeBuffers.allocate(recordLength(patch));
    Pieces piece = new Pieces(patch);
    while (piece.next()) {
      System.arraycopy(piece.isNew ? patch : before, piece.from, after, piece.at, piece.length);
    }
    if (checksum(new Doc(after)) != ByteBuffer.wrap(patch).getInt(CHECKSUM_AT)) {
      throw new IllegalStateException("a patch does not fit its record");
    }
    return after;
  }

  /**
   * One patch with the effect of two; null if that would be too large, or if the second was not
   * made for the result of the first.
   */
  static byte[] join(byte[] first, byte[] second) {
    ByteBuffer earlier = ByteBuffer.wrap(first);
    ByteBuffer later = ByteBuffer.wrap(second);
    if (earlier.getInt(CHECKSUM_AT) != later.getInt(BASE_CHECKSUM_AT)) {
      return null;
    }
    Builder both = new Builder(recordLength(second));
    Pieces below = new Pieces(first);
    Pieces piece = new Pieces(second);
    while (piece.next()) {
      if (piece.isNew) {
        both.add(second, piece.from, piece.length);
      } else {
        below.copy(piece.from, piece.from + piece.length, both);
      }
    }
    return both.isTooLarge()
        ? null
        : both.build(earlier.getInt(BASE_CHECKSUM_AT), later.getInt(CHECKSUM_AT));
  }

  /** A cursor over the pieces of a patch. */
  private static final class Pieces {
    private final ByteBuffer patch;

    /** Whether the bytes of the piece are in the patch, rather than in the old record. */
    boolean isNew;

    /** Where they are there, and where in the new record. */
    int from;

    int at;
    int length;

    Pieces(byte[] patch) {
      this.patch = ByteBuffer.wrap(patch).position(HEADER_BYTES);
    }

    boolean next() {
      at += length;
      if (!patch.hasRemaining()) {
        return false;
      }
      from = patch.getInt();
      length = patch.getInt();
      isNew = from == NEW;
      if (isNew) {
        from = patch.position();
        patch.position(from + length);
      }
      return true;
    }

    /** Adds the pieces that make a range of the new record; ranges mostly come in order. */
    void copy(int begin, int end, Builder to) {
      if (begin < at) {
        patch.position(HEADER_BYTES);
        at = 0;
        length = 0;
      }
      int done = begin;
      while (done < end) {
        int count = Math.min(end, at + length) - done;
        if (count > 0) {
          if (isNew) {
            to.add(patch.array(), from + done - at, count);
          } else {
            to.keep(from + done - at, count);
          }
          done += count;
        } else if (!next()) {
          throw new IllegalStateException("a patch does not fit the one before it");
        }
      }
    }
  }

  /** Writes pieces, and merges those that continue each other. */
  private static final class Builder {
    private final int recordLength;
    private ByteBuffer patch = ByteBuffer.allocate(256).position(HEADER_BYTES);

    /** The position of the last piece, or 0. */
    private int last;

    Builder(int recordLength) {
      this.recordLength = recordLength;
    }

    void keep(int from, int length) {
      boolean continues =
          last != 0
              && patch.getInt(last) != NEW
              && patch.getInt(last) + patch.getInt(last + Integer.BYTES) == from;
      makeRoom(PIECE_BYTES);
      extend(continues, from, length);
    }

    void add(byte[] bytes, int from, int length) {
      makeRoom(PIECE_BYTES + length);
      extend(last != 0 && patch.getInt(last) == NEW, NEW, length);
      patch.put(bytes, from, length);
    }

    private void extend(boolean continues, int from, int length) {
      if (!continues) {
        last = patch.position();
        patch.putInt(from).putInt(0);
      }
      patch.putInt(last + Integer.BYTES, patch.getInt(last + Integer.BYTES) + length);
    }

    private void makeRoom(int bytes) {
      if (patch.remaining() < bytes) {
        patch =
            ByteBuffer.wrap(LargeBuffers.allocate(2 * (patch.position() + bytes)))
                .put(patch.flip());
      }
    }

    boolean isTooLarge() {
      return patch.position() > recordLength / SHARE;
    }

    byte[] build(int baseChecksum, int checksum) {
      patch.putInt(0, MARK).putInt(BASE_CHECKSUM_AT, baseChecksum);
      patch.putInt(CHECKSUM_AT, checksum).putInt(LENGTH_AT, recordLength);
      return LargeBuffers.copyOf(patch.array(), patch.position());
    }
  }
}

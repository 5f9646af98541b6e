// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.source;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.invariant.io.LargeBuffers;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.sync.OpTimeField;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Consecutive committed entries of an oplog, as the source sends them and a backup stores them.
 *
 * <pre>
 *  0  length of the entries  4
 *  4  after                  16  timestamp and term
 * 20  last                   16
 * 36  time                   8
 * 44  feature level          4
 * 48  CRC-32C of the entries 4
 * 52  CRC-32C of the above   4
 * 56  the entries, as BSON
 * </pre>
 *
 * @param after the entry before the first one
 * @param last the last entry; the same as {@code after} if there is none
 * @param millis up to when the oplog has no further entry
 * @param featureLevel what a version must support to read the entries
 */
public record LogBatch(
    OpTime after, OpTime last, long millis, int featureLevel, ByteBuffer entries) {
  private static final int HEADER_BYTES = 56;
  private static final int ENTRIES_CRC_AT = 48;
  private static final int HEADER_CRC_AT = 52;

  /** Entries end with a few zeros anyway. */
  private static final int MIN_UNWRITTEN = 16;

  public boolean isEmpty() {
    return !entries.hasRemaining();
  }

  /** The entries, each in an array of its own. */
  public List<byte[]> split() {
    List<byte[]> all = new ArrayList<>();
    byte[] bytes = entries.array();
    int start = entries.arrayOffset() + entries.position();
    for (int at = start; at < start + entries.remaining(); at += all.getLast().length) {
      all.add(LargeBuffers.copyOfRange(bytes, at, at + Doc.at(bytes, at).length()));
    }
    return all;
  }

  public static OpTime opTime(byte[] entry) {
    return OpTimeField.read(Value.of(new Doc(entry)));
  }

  public static long wallMillis(byte[] entry) {
    return new Doc(entry).get("wall").int64();
  }

  /** Its length when it is encoded. */
  public int bytes() {
    return HEADER_BYTES + entries.remaining();
  }

  public byte[] encode() {
    ByteBuffer bytes = ByteBuffer.wrap(LargeBuffers.allocate(bytes()));
    bytes.putInt(entries.remaining()).putLong(after.timestamp()).putLong(after.term());
    bytes.putLong(last.timestamp()).putLong(last.term()).putLong(millis).putInt(featureLevel);
    int start = entries.arrayOffset() + entries.position();
    bytes.putInt(FileSum.crc32c(entries.array(), start, entries.remaining()));
    bytes.putInt(FileSum.crc32c(bytes.array(), 0, HEADER_CRC_AT));
    return bytes.put(entries.duplicate()).array();
  }

  /**
   * Reads the next batch; null at the end, or if the last one was not written completely.
   *
   * @param shown how messages refer to the source of the bytes
   * @throws TapdbException if it is damaged
   */
  public static LogBatch read(InputStream in, String shown) throws IOException {
    ByteBuffer header = ByteBuffer.wrap(in.readNBytes(HEADER_BYTES));
    if (header.remaining() < HEADER_BYTES) {
      return null;
    }
    if (header.getInt(HEADER_CRC_AT) != FileSum.crc32c(header.array(), 0, HEADER_CRC_AT)) {
      requireUnwritten(header.array(), in, shown);
      return null;
    }
    byte[] entries = LargeBuffers.allocate(header.getInt());
    if (in.readNBytes(entries, 0, entries.length) < entries.length) {
      return null;
    }
    if (header.getInt(ENTRIES_CRC_AT) != FileSum.crc32c(entries, 0, entries.length)) {
      requireUnwritten(entries, in, shown);
      return null;
    }
    return new LogBatch(
        new OpTime(header.getLong(), header.getLong()),
        new OpTime(header.getLong(), header.getLong()),
        header.getLong(),
        header.getInt(),
        ByteBuffer.wrap(entries));
  }

  /** The batch with which some bytes end; null if it is not all in them. */
  public static LogBatch readLast(byte[] tail) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(tail);
    for (int at = tail.length - HEADER_BYTES; at >= 0; at--) {
      if (bytes.getInt(at) == tail.length - at - HEADER_BYTES
          && bytes.getInt(at + HEADER_CRC_AT) == FileSum.crc32c(tail, at, HEADER_CRC_AT)) {
        return read(new ByteArrayInputStream(tail, at, tail.length - at), "the last batch");
      }
    }
    return null;
  }

  /**
   * After a power failure a file may have its new length without its new content. So a wrong
   * checksum is no damage if there are only zeros from within those bytes to the end of the file.
   */
  private static void requireUnwritten(byte[] wrong, InputStream rest, String shown)
      throws IOException {
    long zeros = zerosAtEnd(wrong);
    byte[] piece = rest.readNBytes(1 << 16);
    while (zeros > 0 && piece.length > 0) {
      zeros = zerosAtEnd(piece) == piece.length ? zeros + piece.length : 0;
      piece = rest.readNBytes(1 << 16);
    }
    if (zeros < MIN_UNWRITTEN) {
      throw FileSum.damaged(shown, "the checksum of a batch of entries is wrong");
    }
  }

  private static int zerosAtEnd(byte[] bytes) {
    int end = bytes.length;
    while (end > 0 && bytes[end - 1] == 0) {
      end--;
    }
    return bytes.length - end;
  }

  /** Compares by time, because terms begin again in a set that was restored. */
  public static boolean isLater(OpTime one, OpTime other) {
    return Long.compareUnsigned(one.timestamp(), other.timestamp()) > 0;
  }
}

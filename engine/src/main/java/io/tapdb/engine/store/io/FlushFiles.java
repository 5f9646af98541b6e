// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import io.tapdb.engine.store.Tables;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Map;
import org.rocksdb.RocksDBException;

/**
 * Splits the entries of a flush into SST files so that compaction rewrites few of them. RocksDB
 * compacts a file with all files that it overlaps. Most tables grow at their end, where concurrent
 * writes make new records overlap only the last ones. So the first and the last entries added to
 * such a table get small files of their own, and the rest is never rewritten.
 */
final class FlushFiles {
  /** Above this size a file ends where the next table begins. */
  private static final long SPLIT_BYTES = 4L << 20;

  /** While there are fewer files, each table gets its own. */
  private static final int FEW_FILES = 8;

  /**
   * The size of those small files: more than concurrent writes interleave at the end of a table.
   */
  private static final long EDGE_BYTES = 1L << 20;

  /** How much of a greatest key is remembered: enough to detect where a table grows. */
  private static final int END_BYTES = 128;

  /** Beyond so many tables, it is remembered only of those that get more than the edge's bytes. */
  private static final int MAX_ENDS = 4096;

  /**
   * How the earlier flushes of a table have ended.
   *
   * @param key the greatest known key
   * @param compresses false if its last small file has hardly shrunk; trying in vain would be half
   *     of the work for the large one
   */
  record End(byte[] key, boolean compresses) {}

  private record Held(byte[] key, byte[] value) {
    int bytes() {
      return key.length + (value == null ? 0 : value.length);
    }
  }

  private final SstWriter files;
  private final Map<Integer, End> ends;
  private int table = -1;
  private long tableBytes;

  /** The greatest key of the table before this flush, until a greater one is written. */
  private byte[] end;

  private boolean growsAtEnd;

  /** The last entries of the table, which have not been written to a file yet. */
  private final Deque<Held> held = new ArrayDeque<>();

  private long heldBytes;
  private long mergedBytes;

  /**
   * Prepares to write.
   *
   * @param ends of each table flushed so far; updated here
   */
  FlushFiles(SstWriter files, Map<Integer, End> ends) {
    this.files = files;
    this.ends = ends;
  }

  /** A null value removes the key. */
  void put(int toTable, byte[] key, byte[] value) throws RocksDBException {
    if (toTable != table) {
      endTable();
      if (endsBefore(toTable)) {
        files.endFile();
      }
      begin(toTable);
    }
    if (key.length > LongKeys.SHORT_BYTES) {
      // the keys at the ends of each file stay in memory
      end = null;
      growsAtEnd = false;
    }
    Held entry = new Held(RocksKeys.key(toTable, key), value);
    held.addLast(entry);
    heldBytes += entry.bytes();
    if (tableBytes == 0 && heldBytes > EDGE_BYTES) {
      // a large table shares no file, however many small ones have come before
      files.endFile();
    }
    while (heldBytes > EDGE_BYTES) {
      writeOldest();
    }
  }

  private void begin(int next) {
    table = next;
    tableBytes = 0;
    end = ends.containsKey(next) ? ends.get(next).key() : null;
    growsAtEnd = end == null;
  }

  /**
   * Whether a new file begins with that table. A file with the end of one table and the beginning
   * of the next would overlap all that is later added between them, and be compacted with it each
   * time.
   */
  private boolean endsBefore(int next) {
    boolean cheap = (tableBytes > 0 || files.count() < FEW_FILES) && !isOwn(next);
    // a file that spanned the large log of undo would have all of it rewritten
    boolean isAtLog = table == Tables.UNDO_LOG || next == Tables.UNDO_LOG;
    return files.bytes() > SPLIT_BYTES || cheap || isAtLog || (isOwn(table) && !isOwn(next));
  }

  /** Whether the table is internal: counters and catalog, or the metadata before all tables. */
  private static boolean isOwn(int table) {
    return table < Tables.id(Tables.FIRST_FREE, 0);
  }

  private static boolean holdsDocuments(int table) {
    return Tables.kind(table) == Tables.RECORDS || table == Tables.UNDO_LOG;
  }

  private void writeOldest() throws RocksDBException {
    Held oldest = held.removeFirst();
    heldBytes -= oldest.bytes();
    if (end != null && Arrays.compareUnsigned(oldest.key(), end) > 0) {
      end = null;
      growsAtEnd = tableBytes <= EDGE_BYTES;
      if (growsAtEnd) {
        files.endFile();
        if (Tables.isPlainRecords(table) || table == Tables.UNDO_LOG) {
          files.expectNewRecords(ends.get(table).compresses());
        }
      }
    }
    tableBytes += oldest.bytes();
    mergedBytes += end == null ? 0 : oldest.bytes();
    files.put(oldest.key(), oldest.value());
  }

  private void endTable() throws RocksDBException {
    if (held.isEmpty()) {
      return;
    }
    boolean hasOwnFile = growsAtEnd && tableBytes > 0;
    if (hasOwnFile) {
      files.endFile();
    }
    writeHeld();
    if (hasOwnFile) {
      files.endFile();
    }
    byte[] greatest = held.getLast().key();
    if (tableBytes > 0 || ends.size() < MAX_ENDS || ends.containsKey(table)) {
      ends.merge(
          table,
          new End(
              greatest.length > END_BYTES ? Arrays.copyOf(greatest, END_BYTES) : greatest,
              !hasOwnFile || !holdsDocuments(table) || files.lastHasShrunk()),
          (before, last) ->
              Arrays.compareUnsigned(before.key(), last.key()) > 0
                  ? new End(before.key(), true)
                  : last);
    }
    held.clear();
    heldBytes = 0;
  }

  /**
   * The index of large documents adds too little for the small files, but enough to keep its new
   * keys apart from those that overlap.
   */
  private void writeHeld() throws RocksDBException {
    long left = heldBytes;
    for (Held each : held) {
      if (end != null && left >= EDGE_BYTES / 4 && Arrays.compareUnsigned(each.key(), end) > 0) {
        end = null;
        files.endFile();
      }
      files.put(each.key(), each.value());
      left -= each.bytes();
      mergedBytes += end == null ? 0 : each.bytes();
    }
  }

  /** About how many of the written bytes lie among the earlier keys of their tables. */
  long mergedBytes() {
    return mergedBytes;
  }

  /** Ends and fsyncs all files. */
  void finish() throws RocksDBException {
    endTable();
    files.endFile();
  }
}

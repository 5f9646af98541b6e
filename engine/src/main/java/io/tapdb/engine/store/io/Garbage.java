// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import io.tapdb.engine.store.CollectionTotals;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.store.io.CompactionPlan.Live;
import io.tapdb.engine.store.io.SstFile.Counts;
import io.tapdb.invariant.io.LargeBuffers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;
import org.rocksdb.SstFileReader;
import org.rocksdb.TableProperties;

/**
 * Tells where compaction would free space, from what the files of a store count and from the totals
 * of its collections. So nothing is forgotten at a restart, and a copy of the files knows the same.
 * Thread-safe.
 */
final class Garbage {
  private static final long WORTH_DELETING_BYTES = 1L << 20;

  /** The totals of smaller tables are not read. */
  private static final long LARGE_TABLE_BYTES = 4L << 20;

  /** A snapshot that stays open for long does not let more states than these pile up. */
  private static final int MAX_STATES = 64;

  private final RocksDB db;
  private final Options options;

  /** By file name. RocksDB's list of files has these numbers for only some of them. */
  private Map<String, Counts> counted = new HashMap<>();

  /** By sequence number: the newest state that the oldest snapshot sees, and later ones. */
  private final NavigableMap<Long, Live> states = new TreeMap<>();

  Garbage(RocksDB db, Options options) {
    this.db = db;
    this.options = options;
  }

  /** RocksDB copies the first and the last key of each file, which {@link LongKeys} limits. */
  static List<LiveFileMetaData> listFiles(RocksDB db) {
    return LargeBuffers.take(LargeBuffers.MIN_BYTES, db::getLiveFilesMetaData);
  }

  /** The sequence number of the oldest snapshot. */
  static long oldestRead(RocksDB db) throws RocksDBException {
    return db.getLongProperty("rocksdb.num-snapshots") == 0
        ? Long.MAX_VALUE
        : db.getLongProperty("rocksdb.oldest-snapshot-sequence");
  }

  /** The files that are worth a compaction now, the most rewarding first. */
  List<SstFile> worthCompacting(CompactionPlan.Moment now) throws RocksDBException {
    List<SstFile> files = files();
    return CompactionPlan.of(files, liveAt(now.oldestRead(), files), now);
  }

  /** Notes the present state, and returns the newest whose waste no snapshot needs. */
  private Live liveAt(long oldestRead, List<SstFile> files) throws RocksDBException {
    Live present = readLive(files);
    synchronized (states) {
      if (states.size() == MAX_STATES) {
        states.pollLastEntry();
      }
      states.put(present.sequence(), present);
      Map.Entry<Long, Live> seen = states.floorEntry(oldestRead);
      if (seen == null) {
        return Live.UNKNOWN;
      }
      states.headMap(seen.getKey()).clear();
      return seen.getValue();
    }
  }

  private Live readLive(List<SstFile> files) throws RocksDBException {
    Map<Integer, Long> stored = new HashMap<>();
    files.forEach(file -> stored.merge(file.onlyTable(), file.counts().valueBytes(), Long::sum));
    stored.keySet().removeIf(table -> table == SstFile.NO_TABLE || !Tables.isPlainRecords(table));
    stored.values().removeIf(bytes -> bytes < LARGE_TABLE_BYTES);
    Map<Integer, Long> live = new HashMap<>();
    Snapshot state = db.getSnapshot();
    try (ReadOptions at = new ReadOptions().setSnapshot(state)) {
      for (int table : stored.keySet()) {
        byte[] row = db.get(at, RocksKeys.key(Tables.COUNTERS, CollectionTotals.key(table)));
        if (row != null) {
          live.put(table, CollectionTotals.decode(row, 0).bytes());
        }
      }
      return new Live(state.getSequenceNumber(), live);
    } finally {
      db.releaseSnapshot(state);
    }
  }

  /** Whether files of some size have only keys from {@code low} and below {@code high}. */
  boolean hasFilesBetween(byte[] low, byte[] high) {
    long bytes = 0;
    for (LiveFileMetaData file : listFiles(db)) {
      if (Arrays.compareUnsigned(low, file.smallestKey()) <= 0
          && Arrays.compareUnsigned(file.largestKey(), high) < 0) {
        bytes += file.size();
      }
    }
    return bytes >= WORTH_DELETING_BYTES;
  }

  /** Whether any file drops a range. */
  boolean hasDrops() {
    return files().stream().anyMatch(file -> file.counts().droppedRanges() > 0);
  }

  /** About which part of each of these tables is deleted, from 0 to 1. */
  double[] deletedShares(List<Integer> tables) {
    Levels levels = new Levels(files());
    return tables.stream()
        .map(table -> levels.overlapping(RocksKeys.first(table), RocksKeys.first(table + 1)))
        .mapToDouble(Garbage::deletedShare)
        .toArray();
  }

  private static double deletedShare(List<SstFile> files) {
    long entries = files.stream().mapToLong(file -> file.counts().entries()).sum();
    long deletions = files.stream().mapToLong(file -> file.counts().deletions()).sum();
    // a tombstone and the value that it deletes
    return Math.min(1, 2.0 * deletions / Math.max(1, entries));
  }

  private synchronized List<SstFile> files() {
    Map<String, Counts> present = new HashMap<>();
    List<SstFile> files = new ArrayList<>();
    for (LiveFileMetaData file : listFiles(db)) {
      Counts counts = counted.computeIfAbsent(file.fileName(), name -> count(file.path() + name));
      if (counts != null) {
        present.put(file.fileName(), counts);
        files.add(
            new SstFile(
                file.fileName(),
                file.level(),
                file.smallestKey(),
                file.largestKey(),
                file.smallestSeqno(),
                file.largestSeqno(),
                file.size(),
                counts));
      }
    }
    counted = present;
    return files;
  }

  /** Null if the file has been compacted meanwhile, or is damaged, which reads report. */
  private Counts count(String path) {
    // RocksDB.getPropertiesOfTablesInRange returns an object of the wrong class
    try (SstFileReader reader = new SstFileReader(options)) {
      reader.open(path);
      TableProperties of = reader.getTableProperties();
      return new Counts(
          of.getNumEntries(),
          of.getNumDeletions(),
          of.getNumRangeDeletions(),
          of.getRawValueSize());
    } catch (RocksDBException unreadable) {
      return null;
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import io.tapdb.engine.store.Tables;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.TableProperties;

/**
 * Tells where compaction would free space, from the tombstones that the files of a store count. So
 * nothing is forgotten at a restart, and a copy of the files knows the same. Thread-safe.
 */
final class Garbage {
  /** A file is worth a compaction if that rewrites at most so many entries for each deleted one. */
  private static final int REWRITTEN_PER_DELETED = 10;

  /** Weighing a file looks at all others, so only those with most tombstones are weighed. */
  private static final int MAX_WEIGHED = 256;

  private static final long WORTH_DELETING_BYTES = 1L << 20;

  private record Counts(long entries, long deletions, long droppedRanges) {}

  private record File(
      byte[] first, byte[] last, long sequence, int level, long bytes, Counts counts) {
    boolean hasTimeSeries() {
      return Stream.of(first, last)
          .anyMatch(
              key -> key.length >= RocksKeys.PREFIX && Tables.isSeriesOrder(RocksKeys.table(key)));
    }

    boolean overlaps(byte[] low, byte[] high) {
      return Arrays.compareUnsigned(first, high) <= 0 && Arrays.compareUnsigned(low, last) <= 0;
    }
  }

  private final RocksDB db;
  private final Options options;

  /** By file name. RocksDB's list of files has these numbers for only some of them. */
  private Map<String, Counts> counted = new HashMap<>();

  Garbage(RocksDB db, Options options) {
    this.db = db;
    this.options = options;
  }

  /** The sequence number of the oldest snapshot. */
  static long oldestRead(RocksDB db) throws RocksDBException {
    return db.getLongProperty("rocksdb.num-snapshots") == 0
        ? Long.MAX_VALUE
        : db.getLongProperty("rocksdb.oldest-snapshot-sequence");
  }

  /**
   * The first key of a file that is worth a compaction, or null.
   *
   * @param oldestRead the sequence number of the oldest snapshot; what later tombstones delete is
   *     still needed
   * @param drops whether any file that drops a range is worth it
   */
  byte[] worthCompacting(long oldestRead, boolean drops) {
    List<File> all = files();
    List<File> ripe = all.stream().filter(file -> file.sequence() <= oldestRead).toList();
    for (File file : ripe) {
      if (drops && file.counts().droppedRanges() > 0) {
        return file.first();
      }
    }
    return ripe.stream()
        .filter(file -> file.counts().deletions() > file.counts().droppedRanges())
        .sorted(Comparator.comparingLong((File file) -> -file.counts().deletions()))
        .limit(MAX_WEIGHED)
        .filter(
            file ->
                sum(ripe, file.first(), file.last()).deletions() * REWRITTEN_PER_DELETED
                    >= sum(all, file.first(), file.last()).entries())
        .map(File::first)
        .findFirst()
        .orElseGet(() -> replacingBlocks(ripe, all));
  }

  /**
   * A flush replaces blocks of a time series, and no tombstone counts those. So the files above
   * others stand for what is replaced.
   */
  private static byte[] replacingBlocks(List<File> ripe, List<File> all) {
    List<File> upper =
        ripe.stream()
            .filter(File::hasTimeSeries)
            .sorted(Comparator.comparingInt(File::level))
            .limit(MAX_WEIGHED)
            .toList();
    for (File file : upper) {
      List<File> stack =
          all.stream().filter(each -> each.overlaps(file.first(), file.last())).toList();
      int bottom = stack.stream().mapToInt(File::level).max().orElseThrow();
      long above =
          stack.stream().filter(each -> each.level() < bottom).mapToLong(File::bytes).sum();
      if (file.level() < bottom
          && above * REWRITTEN_PER_DELETED >= stack.stream().mapToLong(File::bytes).sum()) {
        return file.first();
      }
    }
    return null;
  }

  /** Whether files of some size have only keys from {@code low} and below {@code high}. */
  boolean hasFilesBetween(byte[] low, byte[] high) {
    long bytes = 0;
    for (LiveFileMetaData file : db.getLiveFilesMetaData()) {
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
    List<File> all = files();
    return tables.stream()
        .map(table -> sum(all, RocksKeys.first(table), RocksKeys.first(table + 1)))
        // a tombstone and the value that it deletes
        .mapToDouble(sum -> Math.min(1, 2.0 * sum.deletions() / Math.max(1, sum.entries())))
        .toArray();
  }

  private static Counts sum(List<File> files, byte[] low, byte[] high) {
    long entries = 0;
    long deletions = 0;
    for (File file : files) {
      if (file.overlaps(low, high)) {
        entries += file.counts().entries();
        deletions += file.counts().deletions();
      }
    }
    return new Counts(entries, deletions, 0);
  }

  private synchronized List<File> files() {
    Map<String, Counts> present = new HashMap<>();
    List<File> files = new ArrayList<>();
    for (LiveFileMetaData file : db.getLiveFilesMetaData()) {
      Counts counts = counted.computeIfAbsent(file.fileName(), name -> count(file.path() + name));
      if (counts != null) {
        present.put(file.fileName(), counts);
        files.add(
            new File(
                file.smallestKey(),
                file.largestKey(),
                file.largestSeqno(),
                file.level(),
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
      return new Counts(of.getNumEntries(), of.getNumDeletions(), of.getNumRangeDeletions());
    } catch (RocksDBException unreadable) {
      return null;
    }
  }
}

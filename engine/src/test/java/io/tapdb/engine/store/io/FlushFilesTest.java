// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.store.Tables;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;

/** Goal: a flush into a table that grows at its end overlaps only small files. */
class FlushFilesTest {
  private static final int RECORDS = Tables.id(Tables.FIRST_FREE, Tables.RECORDS);
  private static final int VALUE_BYTES = 10_000;

  @TempDir Path directory;

  private final RocksOptions options = new RocksOptions(1 << 20);
  private final Map<Integer, FlushFiles.End> ends = new HashMap<>();
  private int files;

  @AfterEach
  void close() {
    options.close();
  }

  /** Writes records from one id up to another, and returns how many each file holds. */
  private List<Integer> flush(long from, long to, long step) throws RocksDBException {
    List<String> written = new ArrayList<>();
    try (SstWriter out =
        new SstWriter(options, () -> directory.resolve("f" + files++).toString(), written)) {
      FlushFiles tables = new FlushFiles(out, ends);
      byte[] value = new byte[VALUE_BYTES];
      for (long id = from; id < to; id += step) {
        new Random(id).nextBytes(value);
        tables.put(RECORDS, Tables.recordKey(id), value.clone());
      }
      tables.finish();
    }
    List<Integer> counts = new ArrayList<>();
    for (String file : written) {
      counts.add(count(file));
    }
    assertThat(counts.stream().mapToInt(Integer::intValue).sum())
        .isEqualTo((int) ((to - from + step - 1) / step));
    return counts;
  }

  private static int count(String file) throws RocksDBException {
    try (Options plain = new Options();
        SstFileReader reader = new SstFileReader(plain);
        ReadOptions all = new ReadOptions()) {
      reader.open(file);
      int count = 0;
      try (SstFileReaderIterator each = reader.newIterator(all)) {
        for (each.seekToFirst(); each.isValid(); each.next()) {
          count++;
        }
      }
      return count;
    }
  }

  @Test
  void whatMayOverlapTheNextFlushHasAFileOfItsOwn() throws RocksDBException {
    assertThat(flush(0, 1000, 1)).containsExactly(896, 104);
  }

  @Test
  void whatOverlapsTheFlushBeforeHasAFileOfItsOwn() throws RocksDBException {
    flush(0, 1000, 1);
    assertThat(flush(990, 2000, 1)).containsExactly(10, 896, 104);
  }

  @Test
  void onlyTheFileOfNewRecordsLacksAFilter() throws RocksDBException {
    flush(0, 1000, 1);
    flush(990, 2000, 1);
    List<Boolean> filtered = new ArrayList<>();
    for (int file = files - 3; file < files; file++) {
      try (SstFileReader reader = new SstFileReader(options.options())) {
        reader.open(directory.resolve("f" + file).toString());
        filtered.add(reader.getTableProperties().getFilterSize() > 0);
      }
    }
    assertThat(filtered).containsExactly(true, false, true);
  }

  @Test
  void changesAllOverTheTableStayInOneFile() throws RocksDBException {
    flush(0, 10_000, 10);
    assertThat(flush(1, 10_000, 10)).hasSize(1);
  }

  @Test
  void aSmallFlushIsOneFile() throws RocksDBException {
    flush(0, 1000, 1);
    assertThat(flush(990, 1020, 1)).containsExactly(30);
  }

  @Test
  void someNewKeysAreKeptApartFromThoseThatOverlap() throws RocksDBException {
    flush(0, 1000, 1);
    assertThat(flush(990, 1050, 1)).containsExactly(10, 50);
  }

  @Test
  void aLargeTableSharesNoFileWithManySmallOnes() throws RocksDBException {
    List<String> written = new ArrayList<>();
    try (SstWriter out =
        new SstWriter(options, () -> directory.resolve("f" + files++).toString(), written)) {
      FlushFiles tables = new FlushFiles(out, ends);
      for (int table = 0; table < 20; table++) {
        for (long id = 0; id < (table == 15 ? 300 : 1); id++) {
          tables.put(
              Tables.id(Tables.FIRST_FREE + table, Tables.RECORDS),
              Tables.recordKey(id),
              new byte[VALUE_BYTES]);
        }
      }
      tables.finish();
    }
    assertThat(written).map(FlushFilesTest::count).endsWith(196, 104, 4);
  }

  @Test
  void theLogOfUndoSharesNoFileEvenIfItHasGrownLittle() throws RocksDBException {
    List<String> written = new ArrayList<>();
    try (SstWriter out =
        new SstWriter(options, () -> directory.resolve("f" + files++).toString(), written)) {
      FlushFiles tables = new FlushFiles(out, ends);
      for (int table :
          List.of(
              Tables.COUNTERS,
              Tables.AGES,
              Tables.UNDO_LOG,
              Tables.UNDO_STATEMENTS,
              Tables.UNDO_NAMES)) {
        tables.put(table, Tables.recordKey(1), new byte[1]);
      }
      tables.finish();
    }
    assertThat(written).map(FlushFilesTest::count).containsExactly(2, 1, 2);
  }

  @Test
  void ofLongKeysLittleIsRemembered() throws RocksDBException {
    byte[] key = new byte[1 << 20];
    try (SstWriter out =
        new SstWriter(options, () -> directory.resolve("long").toString(), new ArrayList<>())) {
      FlushFiles tables = new FlushFiles(out, ends);
      tables.put(Tables.id(Tables.FIRST_FREE, Tables.POINT), key, new byte[1]);
      tables.finish();
    }

    assertThat(ends.values()).allSatisfy(end -> assertThat(end.key()).hasSizeBetween(8, 1000));
  }
}

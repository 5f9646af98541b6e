// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import static io.tapdb.engine.Interleavings.require;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.engine.Interleavings;
import io.tapdb.engine.Interleavings.Scenario;
import io.tapdb.testkit.Mutant;
import io.tapdb.testkit.Soak;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One writer of a memtable against readers, which must see exactly what was published. */
class MemtableInterleavingTest {
  private static final int RECORDS = Tables.id(20, Tables.RECORDS);

  private static final int RANGE = Tables.id(22, Tables.RANGE);

  private static final int SCHEDULES = 80;
  private static final Class<?>[] SCENARIOS = {
    RecordMapGrows.class,
    RootSplits.class,
    LeafSplits.class,
    RunIsStacked.class,
    FilledRunsMerge.class,
    SpillUnderLookup.class,
    SpillUnderScan.class
  };

  @Test
  @Tag("release")
  void readersSeeWhatWasPublished() throws Exception {
    Interleavings.check(SCHEDULES, SCENARIOS);
  }

  @Test
  @Tag("soak")
  void readersSeeWhatWasPublishedUnderManySchedules() throws Exception {
    Interleavings.check(Soak.scale(1000, 2 * SCHEDULES), SCENARIOS);
  }

  @Test
  @Tag("release")
  void aMapThatIsPublishedBeforeItIsFilledIsFound(@TempDir Path classes) {
    Mutant mutant = Mutant.of(KeyTable.class, "Slots grown = new", "Slots grown = slots = new");
    assertThatThrownBy(() -> Interleavings.check(mutant, classes, SCHEDULES, RecordMapGrows.class))
        .hasMessageContaining("AssertionError: a point read is wrong");
  }

  @Test
  @Tag("release")
  void aResultThatIsNotValidatedAfterTheReadIsFound(@TempDir Path classes) {
    Mutant mutant =
        Mutant.of(
            MemtableCursor.class,
            "byte[] value = inMemory.value();",
            "byte[] value = inMemory.value(); if (table > 0) return value;");
    assertThatThrownBy(() -> Interleavings.check(mutant, classes, SCHEDULES, SpillUnderScan.class))
        .hasMessageContaining("AssertionError: a cursor has a wrong value");
  }

  /**
   * Entry 1 has put the keys up to {@code last}. Entry 2 adds the next key and changes the last.
   */
  abstract static class WriterAndReaders implements Scenario {
    final Memtable memtable = new Memtable(0);
    final int table;
    final int last;
    private volatile int published = 1;

    WriterAndReaders(int table, int last) {
      this.table = table;
      this.last = last;
      for (int key = 1; key <= last; key++) {
        put(key, 1);
      }
    }

    final void put(int key, int timestamp) {
      memtable.put(table, Tables.recordKey(key), timestamp, new byte[] {(byte) timestamp});
    }

    void addKey() {
      put(last + 1, 2);
    }

    @Override
    public List<Runnable> threads() {
      return List.of(this::write, this::read);
    }

    final void write() {
      addKey();
      put(last, 2);
      published = 2;
    }

    final void read() {
      int at = published;
      Version changed = memtable.find(table, Tables.recordKey(last), at);
      require(changed != null && changed.value[0] == at, "a point read is wrong");
      Version added = memtable.find(table, Tables.recordKey(last + 1), at);
      require((added != null) == (at == 2), "the new key appears at the wrong time");
      scan(false);
    }

    final void scan(boolean reverse) {
      int at = published;
      int keys = at == 1 ? 1 : 2;
      KeyRange range = new KeyRange(Tables.recordKey(last), null);
      try (EntryCursor cursor = memtable.cursor(table, range, reverse, at)) {
        for (int i = 0; i < keys; i++) {
          int key = last + (reverse ? keys - 1 - i : i);
          require(cursor.next() && Tables.recordId(cursor.key()) == key, "a cursor misses a key");
          require(cursor.value()[0] == at, "a cursor shows the wrong version");
        }
        require(!cursor.next(), "a cursor shows too much");
      }
    }

    @Override
    public void verify() {
      read();
    }

    /** These only compute on data that are immutable, or private to a thread. */
    @Override
    public Map<Class<?>, List<String>> unobserved() {
      return Map.of(
          Tables.class,
          List.of(),
          KeyHash.class,
          List.of(),
          KeyRun.class,
          List.of(),
          KeyRun.Builder.class,
          List.of(),
          Arrays.class,
          List.of("sort", "setAll", "compareUnsigned", "equals"),
          Blobs.class,
          List.of("add", "head", "compare", "shared", "prefix"),
          TreeNode.class,
          List.of("copy", "create", "search"));
    }
  }

  static final class RecordMapGrows extends WriterAndReaders {
    RecordMapGrows() {
      super(RECORDS, KeyTable.FIRST_SLOTS / 8 * 5);
    }
  }

  static final class RootSplits extends WriterAndReaders {
    RootSplits() {
      super(RANGE, TreeNode.SLOTS);
    }
  }

  static final class LeafSplits extends WriterAndReaders {
    LeafSplits() {
      super(RANGE, 2 * TreeNode.SLOTS - 1);
    }

    @Override
    public List<Runnable> threads() {
      return List.of(this::write, this::read, () -> scan(true));
    }
  }

  static final class RunIsStacked extends WriterAndReaders {
    RunIsStacked() {
      super(RANGE, 1);
    }

    @Override
    void addKey() {
      memtable.put(table, runOf(last + 1), 2);
    }
  }

  /** A scan merges the runs of an index build while one is added and a key is looked up. */
  static final class FilledRunsMerge extends WriterAndReaders {
    FilledRunsMerge() {
      super(RANGE, 0);
      fill(1);
      fill(2);
    }

    private void fill(int key) {
      memtable.fill(table, runOf(key), 1);
    }

    private void find(int key) {
      require(memtable.find(table, Tables.recordKey(key), 1) != null, "a filled key is lost");
    }

    @Override
    public List<Runnable> threads() {
      return List.of(
          () -> fill(3),
          () -> find(1),
          () -> memtable.cursor(table, KeyRange.ALL, false, 1).close());
    }

    @Override
    public void verify() {
      List.of(1, 2, 3).forEach(this::find);
    }
  }

  /** A memtable is spilled and its chunk is overwritten, while it is read. */
  abstract static class SpillUnderReader implements Scenario {
    final ChunkPool pool = new ChunkPool(false);
    final Memtable memtable = new Memtable(0, pool);

    SpillUnderReader() {
      memtable.retain();
      memtable.put(RECORDS, Tables.recordKey(1), 1, new byte[] {1});
      memtable.put(RECORDS, Tables.recordKey(2), 1, new byte[] {2});
    }

    abstract void read();

    /** One step for the model checker, which has to find the right step of the reader for it. */
    final void spillAndReuse() {
      try {
        memtable.spill(new HeapSpillStore());
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
      new Arena(pool).allocateZeroed(Arena.CHUNK_WORDS);
    }

    @Override
    public List<Runnable> threads() {
      return List.of(this::read, this::spillAndReuse);
    }

    @Override
    public Map<Class<?>, List<String>> unobserved() {
      return Map.of(
          SpillUnderReader.class,
          List.of("spillAndReuse"),
          SpilledLayer.class,
          List.of(),
          Tables.class,
          List.of(),
          KeyHash.class,
          List.of(),
          Blobs.class,
          List.of("head", "compare"));
    }
  }

  static final class SpillUnderLookup extends SpillUnderReader {
    @Override
    void read() {
      Version found = memtable.findRecord(RECORDS, 2, 1);
      require(found != null && Arrays.equals(found.value, new byte[] {2}), "a lookup is wrong");
    }
  }

  static final class SpillUnderScan extends SpillUnderReader {
    @Override
    void read() {
      try (EntryCursor cursor = memtable.cursor(RECORDS, KeyRange.ALL, false, 1)) {
        for (byte key = 1; key <= 2; key++) {
          require(cursor.next() && Tables.recordId(cursor.key()) == key, "a cursor misses a key");
          require(Arrays.equals(cursor.value(), new byte[] {key}), "a cursor has a wrong value");
        }
        require(!cursor.next(), "a cursor shows too much");
      }
    }
  }

  private static KeyRun runOf(int key) {
    KeyRun.Builder run = new KeyRun.Builder();
    run.add(Tables.recordKey(key), new byte[] {2});
    return run.build();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import static io.tapdb.engine.Interleavings.require;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.engine.Interleavings;
import io.tapdb.engine.Interleavings.Scenario;
import io.tapdb.oplog.OpTime;
import io.tapdb.testkit.Mutant;
import io.tapdb.testkit.Soak;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Readers acquire and release views while seals, spills and flushes replace them. */
class ViewInterleavingTest {
  private static final int TABLE = Tables.id(20, Tables.RECORDS);

  private static final int SCHEDULES = 120;
  private static final Class<?>[] SCENARIOS = {
    ReadersAndSeal.class,
    ReaderAndFlush.class,
    ReaderAndSpill.class,
    ReaderOfHistory.class,
    SealAndFlush.class,
    StableAdvances.class
  };

  @Test
  @Tag("release")
  void aViewIsFreedOnceAndAfterItsLastReader() throws Exception {
    Interleavings.check(SCHEDULES, SCENARIOS);
  }

  @Test
  @Tag("soak")
  void aViewIsFreedOnceAndAfterItsLastReaderUnderManySchedules() throws Exception {
    Interleavings.check(Soak.scale(1500, 2 * SCHEDULES), SCENARIOS);
  }

  @Test
  @Tag("release")
  void aCheckThenIncrementOfTheCountIsFound(@TempDir Path classes) {
    Mutant mutant =
        Mutant.of(
            ReferenceCount.class,
            "COUNT.compareAndSet(this, now, now + 1)",
            "COUNT.incrementAndGet(this) > 0");
    assertThatThrownBy(() -> Interleavings.check(mutant, classes, SCHEDULES, ReaderAndFlush.class))
        .hasMessageContaining("AssertionError: a layer is freed under its reader");
  }

  /** Entry 1 is in a spilled layer, whose freeing can be seen, and entry 2 in the active one. */
  abstract static class TwoLayers implements Scenario {
    final HeapSpillStore spills = new HeapSpillStore();
    final VersionStore store =
        new VersionStore(
            new HeapStableStore(),
            spills,
            RecordCache.NONE,
            new StoreSettings(1 << 20, 0, 1 << 24, 1 << 20, 1000));

    TwoLayers() {
      write(1);
      store.seal();
      maintain();
      write(2);
    }

    final void write(int timestamp) {
      OpTime at = new OpTime(timestamp, 1);
      store.put(TABLE, Tables.recordKey(1), at, new byte[] {(byte) timestamp});
      store.publish(at);
    }

    final void writeAndSeal() {
      write(3);
      store.seal();
    }

    final void advanceStable(int timestamp) {
      store.maintenance().advanceStable(new OpTime(timestamp, 1));
    }

    final void maintain() {
      try {
        require(store.maintenance().maintain(0), "maintenance finds no work");
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }

    final void flush() {
      advanceStable(1);
      maintain();
      store.maintenance().dropUnusedHistory();
    }

    final void read() {
      try (Snapshot snapshot = store.open()) {
        check(snapshot);
      }
    }

    final void check(Snapshot snapshot) {
      require(snapshot.record(TABLE, 1)[0] == snapshot.timestamp(), "a read is wrong");
      require(
          snapshot.flushedTimestamp() > 0 || spills.open() > 0,
          "a layer is freed under its reader");
    }

    @Override
    public void verify() {
      read();
      store.close();
      store.checkNoLeaks();
      require(spills.open() == 0, "a layer is not freed exactly once");
    }

    /** Keeps the switches of threads to the code that replaces and counts views. */
    @Override
    public Map<Class<?>, List<String>> unobserved() {
      Map<Class<?>, List<String>> methods = new HashMap<>();
      List.of(
              Tables.class,
              Memtable.class,
              LeakDetector.class,
              HeapStableStore.class,
              SealedLayers.class,
              DroppedTables.class,
              Counters.class,
              FlushEntries.class,
              CachedBase.class)
          .forEach(type -> methods.put(type, List.of()));
      methods.put(History.class, List.of("trim", "nextToSpill", "dropUnused"));
      methods.put(SpilledLayer.class, List.of("of", "find"));
      methods.put(View.class, List.of("checkContiguous"));
      return methods;
    }
  }

  static final class ReadersAndSeal extends TwoLayers {
    @Override
    public List<Runnable> threads() {
      return List.of(this::read, this::read, this::writeAndSeal);
    }
  }

  static final class ReaderAndFlush extends TwoLayers {
    @Override
    public List<Runnable> threads() {
      return List.of(this::read, this::flush);
    }
  }

  static final class ReaderAndSpill extends TwoLayers {
    ReaderAndSpill() {
      store.seal();
    }

    @Override
    public List<Runnable> threads() {
      return List.of(this::read, this::maintain);
    }
  }

  static final class ReaderOfHistory extends TwoLayers {
    ReaderOfHistory() {
      store.seal();
      flush();
      maintain();
      advanceStable(2);
      maintain();
    }

    @Override
    public List<Runnable> threads() {
      return List.of(this::readPast, store.maintenance()::dropUnusedHistory);
    }

    private void readPast() {
      try (Snapshot past = store.past().openAt(1)) {
        if (past != null) {
          check(past);
          require(spills.open() == 1, "history is freed under its reader");
        }
      }
    }
  }

  static final class SealAndFlush extends TwoLayers {
    @Override
    public List<Runnable> threads() {
      return List.of(this::read, this::writeAndSeal, this::flush);
    }
  }

  static final class StableAdvances extends TwoLayers {
    @Override
    public List<Runnable> threads() {
      return List.of(() -> advanceStable(1), () -> advanceStable(2));
    }

    @Override
    public void verify() {
      require(store.maintenance().stable().timestamp() == 2, "the stable optime falls");
    }
  }
}

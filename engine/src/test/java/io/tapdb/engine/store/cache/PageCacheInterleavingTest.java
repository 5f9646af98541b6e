// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.cache;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.engine.Interleavings;
import io.tapdb.testkit.Mutant;
import io.tapdb.testkit.Soak;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Model-checks the cache's lock-free reads against eviction, frame reuse, loads and flushes. */
class PageCacheInterleavingTest {
  private static final int SCHEDULES = 100;
  private static final int SOAK_SCHEDULES = 200;

  @Test
  @Tag("release")
  void readsShowTheirSnapshots() throws Exception {
    Interleavings.check(
        SCHEDULES,
        GetDuringEviction.class,
        ScanDuringEviction.class,
        GetDuringFlush.class,
        LoadDuringFlush.class);
  }

  @Test
  @Tag("soak")
  void readsShowTheirSnapshotsInAllScenarios() throws Exception {
    Interleavings.check(Soak.scale(SOAK_SCHEDULES, SCHEDULES), getClass().getDeclaredClasses());
  }

  /** The fault shows only if threads switch between the validation and one off-heap read. */
  @Test
  @Tag("release")
  void aSlotThatIsReadAgainAfterValidationIsFound(@TempDir Path classes) {
    Mutant doubleFetch =
        Mutant.of(
            Page.class,
            "if (index < 0) {",
            "if (index < 0 || to != (slot(slab, start, index) & MAX_VALUE_BYTES)) {");

    assertThatThrownBy(
            () -> Interleavings.check(doubleFetch, classes, SCHEDULES, GetDuringEviction.class))
        .hasMessageContaining("AssertionError: a wrong value");
  }

  @Test
  @Tag("soak")
  void aFlushThatDoesNotWaitForALoadIsFound(@TempDir Path classes) {
    Mutant unlocked = Mutant.of(PageCache.class, "synchronized (pages) {", "{");

    assertThatThrownBy(
            () -> Interleavings.check(unlocked, classes, SOAK_SCHEDULES, LoadDuringFlush.class))
        .hasMessageContaining("AssertionError: a wrong key");
  }

  static final class GetDuringEviction extends CacheRace {
    GetDuringEviction() {
      super(ONE_PAGE, 10, ABSENT, 20, 30);
      warm();
    }

    @Override
    public List<Runnable> threads() {
      return List.of(() -> getLatest(2, 1), this::evict);
    }
  }

  /** The value spans two frames. */
  static final class LongGetDuringEviction extends CacheRace {
    LongGetDuringEviction() {
      super(ONE_PAGE, 5000);
      warm();
    }

    @Override
    public List<Runnable> threads() {
      return List.of(() -> get(initial, 0), this::evict);
    }
  }

  static final class ScanDuringEviction extends CacheRace {
    ScanDuringEviction() {
      super(ONE_PAGE, 10, 0, 30);
      warm();
    }

    @Override
    public List<Runnable> threads() {
      return List.of(() -> scan(initial, false), this::evict);
    }
  }

  static final class ReverseScanDuringEviction extends CacheRace {
    ReverseScanDuringEviction() {
      super(ONE_PAGE, 10, 0, 30);
      warm();
    }

    @Override
    public List<Runnable> threads() {
      return List.of(() -> scan(initial, true), this::evict);
    }
  }

  /** The flush moves an unchanged value within its frame. */
  static final class GetDuringFlush extends CacheRace {
    GetDuringFlush() {
      super(MANY_PAGES, 10, 20);
      warm();
      update(15, 20);
    }

    @Override
    public List<Runnable> threads() {
      return List.of(() -> getLatest(1, 0), this::flush);
    }
  }

  /** The flush splits the page into two that are too new for the reader. */
  static final class OldScanDuringSplit extends CacheRace {
    OldScanDuringSplit() {
      super(MANY_PAGES, 1500, ABSENT, 1500);
      warm();
      update(1500, 1500, 1500);
    }

    @Override
    public List<Runnable> threads() {
      return List.of(() -> scan(initial, false), this::flush);
    }
  }

  /** The flush outdates the page that the reader loads. */
  static final class LoadDuringFlush extends CacheRace {
    LoadDuringFlush() {
      super(MANY_PAGES, 10, 20);
      update(ABSENT, 20);
    }

    @Override
    public List<Runnable> threads() {
      return List.of(() -> get(initial, 1), this::flush);
    }
  }

  /** The flush reads the old page optimistically too. */
  static final class FlushDuringEviction extends CacheRace {
    FlushDuringEviction() {
      super(ONE_PAGE, 10, 20);
      warm();
      update(15, 20);
    }

    @Override
    public List<Runnable> threads() {
      return List.of(this::flush, this::evict);
    }
  }

  /** Two readers load pages with different bounds into one gap. */
  static final class OverlappingLoads extends CacheRace {
    OverlappingLoads() {
      super(MANY_PAGES, 1500, 1500, 1500);
    }

    @Override
    public List<Runnable> threads() {
      return List.of(() -> get(initial, 0), () -> getLatest(2));
    }
  }

  /** The flush empties two pages, and merges them. */
  static final class ScanDuringMerge extends CacheRace {
    ScanDuringMerge() {
      super(MANY_PAGES, 3000, 3000, 3000);
      warm();
      update(ABSENT, ABSENT, 3000);
    }

    @Override
    public List<Runnable> threads() {
      return List.of(() -> scanLatest(true), this::flush);
    }
  }

  static final class ScanDuringFlushAndEviction extends CacheRace {
    ScanDuringFlushAndEviction() {
      super(ONE_PAGE, 10, 20);
      warm();
      update(15, 20);
    }

    @Override
    public List<Runnable> threads() {
      return List.of(() -> scanLatest(false), this::flush, this::evict);
    }
  }
}

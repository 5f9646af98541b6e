// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import static io.tapdb.document.QueryFixture.failsWith;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.Engine;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.store.Footprint;
import io.tapdb.engine.store.StoreSettings;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Scans that are held up, each in a snapshot with a memtable of its own. */
class SlowScansTest {
  private static final int MEMTABLE = 100_000;

  private final TestEngine test =
      new TestEngine(new StoreSettings(MEMTABLE, 2 * MEMTABLE, 5 * MEMTABLE, 0, 0), Runnable::run);
  private final Engine engine = test.engine();
  private final List<ScanContext> scans = new ArrayList<>();

  @BeforeEach
  void insert() {
    test.insert("{_id: 1}");
  }

  @AfterEach
  void close() {
    scans.forEach(ScanContext::close);
  }

  private ReadView newest() {
    return engine.states().at(engine.published().timestamp());
  }

  private void beginScans(int count, boolean pinned) {
    for (int i = 0; i < count; i++) {
      String pad = Integer.toString(scans.size() % 10).repeat(MEMTABLE / 10 * 9);
      test.update("{}", "{round: %d, pad: '%s'}".formatted(scans.size(), pad), false, false);
      ReadView view = newest();
      scans.add(new ScanContext(this::newest, view, view.catalog().find(TestEngine.COLL), pinned));
      test.flushAll();
    }
  }

  private static int round(ScanContext scan) {
    scan.tick();
    return scan.document(1).get("round").int32();
  }

  @Test
  void allGoOnInTheirSnapshotsWithinTheAccount() {
    beginScans(20, true);

    Footprint pinned = engine.maintenance().pinnedVersions();
    assertThat(pinned.bytes()).isBetween((long) MEMTABLE, 3L * MEMTABLE);
    for (int i = 0; i < scans.size(); i++) {
      assertThat(round(scans.get(i))).isEqualTo(i);
    }
  }

  @Test
  void withoutDiskSpaceTheOldestMovesOnIfItMayAndOtherwiseEnds() {
    test.scratch.full(true);
    beginScans(1, false);
    beginScans(6, true);

    assertThat(round(scans.get(0))).isEqualTo(6);
    failsWith(239, "no disk space", () -> round(scans.get(1)));
    assertThat(round(scans.get(2))).isEqualTo(2);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.store.Tables;
import io.tapdb.engine.store.io.CompactionPlan.Live;
import io.tapdb.engine.store.io.CompactionPlan.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which compactions are worth their work. A value takes 1000 bytes, and a tombstone 10. */
class CompactionPlanTest {
  private static final int TABLE = Tables.id(20, Tables.RECORDS);
  private static final long ALL = Long.MAX_VALUE;
  private static final Moment BUSY = new Moment(ALL, 0, true, ALL);
  private static final Moment QUIET = new Moment(ALL, 0, false, ALL);

  private final List<SstFile> files = new ArrayList<>();
  private Live live = Live.UNKNOWN;

  /** Adds a file with the keys from one id up to another, written from one sequence to another. */
  private void add(String name, int level, long[] ids, long[] sequences, long puts, long deletes) {
    files.add(
        new SstFile(
            name,
            level,
            RocksKeys.key(TABLE, Tables.recordKey(ids[0])),
            RocksKeys.key(TABLE, Tables.recordKey(ids[1] - 1)),
            sequences[0],
            sequences[1],
            1000 * puts + 10 * deletes,
            new SstFile.Counts(puts + deletes, deletes, 0, 1000 * puts)));
  }

  private static long[] span(long from, long to) {
    return new long[] {from, to};
  }

  /** Adds files of a thousand records each to the last level. */
  private void records(int count) {
    for (long i = 0; i < count; i++) {
      add("records" + i, 6, span(i * 1000, (i + 1) * 1000), span(0, 0), 1000, 0);
    }
  }

  private List<String> plan(Moment now) {
    return CompactionPlan.of(files, live, now).stream().map(SstFile::name).toList();
  }

  @Test
  void loadAsksForAFifthAndQuietForATenth() {
    records(3);
    add("twentieth", 5, span(0, 1000), span(1, 1), 0, 50);
    add("eighth", 5, span(1000, 2000), span(1, 1), 0, 125);
    add("quarter", 5, span(2000, 3000), span(1, 1), 0, 250);
    assertThat(plan(BUSY)).containsExactly("quarter");
    assertThat(plan(QUIET)).containsExactly("quarter", "eighth");
  }

  @Test
  void whatAMergeKeptForSnapshotsIsRewrittenOnlyWhereNothingCountsIt() {
    add("records", 6, span(0, 1000), span(0, 50), 1000, 0);
    live = new Live(50, Map.of(TABLE, 1_000_000L));
    SstFile.Counts counts = new SstFile.Counts(1000, 0, 0, 1_000_000);
    for (int number : new int[] {30, 40, 50}) {
      byte[] first = RocksKeys.first(Tables.id(number, Tables.RECORDS));
      byte[] last = RocksKeys.first(Tables.id(number + 5, Tables.RECORDS));
      long oldest = number == 40 ? number : 0;
      files.add(new SstFile("tenants" + number, 6, first, last, oldest, number, 1_000_000, counts));
    }
    assertThat(plan(new Moment(45, 0, true, ALL))).containsExactly("tenants30");
    assertThat(plan(BUSY)).containsExactly("tenants30", "tenants50");
  }

  @Test
  void insertsAreLeftAlone() {
    records(3);
    add("edge", 5, span(2900, 4000), span(1, 1), 1000, 0);
    live = new Live(1, Map.of(TABLE, 4_000_000L));
    assertThat(plan(QUIET)).isEmpty();
  }

  @Test
  void aFileThatIsAlwaysMergedAnewCountsAsFarAsNoSnapshotNeedsItsValues() {
    records(1);
    add("merged", 5, span(0, 1000), span(1, 100), 0, 500);
    assertThat(plan(new Moment(20, 0, true, ALL))).isEmpty();
    assertThat(plan(new Moment(60, 0, true, ALL))).containsExactly("merged");
  }

  @Test
  void theTombstonesOfAWideFileDoNotCountAgainForEachNarrowOne() {
    records(20);
    add("wide", 0, span(0, 20_000), span(2, 2), 0, 1000);
    add("narrow", 5, span(0, 1000), span(1, 1), 0, 1);
    assertThat(plan(QUIET)).isEmpty();
  }

  @Test
  void aWideFileThatWouldBeTakenAlongCountsAsWork() {
    records(20);
    add("behind", 6, span(20_000, 21_000), span(1, 2), 1000, 900);
    assertThat(plan(BUSY)).containsExactly("behind");
    add("wide", 5, span(0, 21_000), span(3, 3), 2, 0);
    assertThat(plan(BUSY)).isEmpty();
  }

  @Test
  void onANearlyFullDiskOnlyWhatWritesLittleIsCompacted() {
    records(20);
    add("all", 5, span(0, 10_000), span(1, 1), 0, 10_000);
    add("half", 5, span(10_000, 20_000), span(1, 1), 0, 5000);
    assertThat(plan(BUSY)).containsExactly("all", "half");
    assertThat(plan(new Moment(ALL, 0, true, 6_000_000))).containsExactly("all");
  }

  @Test
  void theFilesOfOneStackAreCompactedOnce() {
    records(1);
    add("older", 5, span(0, 1000), span(1, 1), 0, 300);
    add("newer", 0, span(0, 1000), span(2, 2), 0, 300);
    assertThat(plan(BUSY)).hasSize(1);
  }
}

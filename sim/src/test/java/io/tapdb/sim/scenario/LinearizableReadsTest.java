// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Pending.show;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.concern.LeadershipRounds;
import io.tapdb.testkit.Mutant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Linearizable reads need a majority of the members, but neither a write nor a disk. */
class LinearizableReadsTest {
  private static final String FIND = "{find: 'c', readConcern: {level: 'linearizable'}%s}";
  private static final String READ = FIND.formatted("");
  private static final String INSERT =
      "{insert: 'c', documents: [{_id: 1}], writeConcern: {w: 3, j: true}}";
  private static final String FOUND = "[{\"_id\": 1}]";

  private static List<TestMember> secondaries(TestSet set) {
    return set.members().stream().filter(each -> !each.isWritable()).toList();
  }

  @Test
  void aReadEndsOnlyWhereAMajorityFollows() {
    try (TestSet set = TestSet.of(3).initiate()) {
      TestMember old = set.primary();
      old.ok(INSERT);
      assertThat(show(old.ok(READ), "cursor.firstBatch")).isEqualTo(FOUND);
      set.isolate(old, true);
      Pending limited = old.begin("test", FIND.formatted(", maxTimeMS: 500"));
      Pending stale = old.begin("test", READ);
      set.until(limited::isDone, 2000);
      assertThat(show(limited.reply(), "code")).isEqualTo("50");
      set.until(stale::isDone, 30_000);
      assertThat(show(stale.reply(), "code")).isEqualTo("189");
      Doc secondary = old.run("test", FIND.formatted(", $readPreference: {mode: 'nearest'}"));
      assertThat(show(secondary, "code")).isEqualTo("10107");
    }
  }

  @Test
  void aReplacedPrimaryShowsNoOutdatedDocument() {
    assertThat(readAtAReplacedPrimary().has("cursor")).isFalse();
  }

  /** Random runs hardly find this: their writes reach a replaced primary, and hold up its reads. */
  @Test
  @Tag("full")
  void itWouldIfEarlierReportsConfirmedARound() {
    Mutant.of(LeadershipRounds.class, "Quorum.confirms(row.round(), round)", "true")
        .run(
            () -> assertThat(show(readAtAReplacedPrimary(), "cursor.firstBatch")).isEqualTo(FOUND));
  }

  /** Reads a document after another primary has committed its removal. */
  private static Doc readAtAReplacedPrimary() {
    try (TestSet set = TestSet.of(3).initiate()) {
      TestMember old = set.primary();
      old.ok(INSERT);
      old.ok(READ);
      TestMember next = secondaries(set).getFirst();
      set.isolate(old, true);
      next.ok("admin", "{replSetStepUp: 1, skipDryRun: true}");
      set.until(next::isWritable, 5000);
      next.ok("{delete: 'c', deletes: [{q: {}, limit: 0}], writeConcern: {w: 'majority'}}");
      assertThat(old.isWritable()).isTrue();
      Pending read = old.begin("test", READ);
      set.until(read::isDone, 30_000);
      return read.reply();
    }
  }

  @Test
  void readsWriteNothingAndNeedNoDisk() {
    try (TestSet set = TestSet.of(3).initiate()) {
      TestMember primary = set.primary();
      primary.ok(INSERT);
      OpTime last = primary.last();
      set.members().forEach(each -> each.stallDisk(true));
      List<Pending> reads = Stream.generate(() -> primary.begin("test", READ)).limit(20).toList();
      set.until(() -> reads.stream().allMatch(Pending::isDone), 100);
      assertThat(reads).allMatch(each -> show(each.reply(), "cursor.firstBatch").equals(FOUND));
      assertThat(primary.last()).isEqualTo(last);
    }
  }

  @Test
  void aReadWaitsUntilWhatItShowsIsCommitted() {
    try (TestSet set = TestSet.of(3).initiate()) {
      TestMember primary = set.primary();
      primary.ok(INSERT);
      secondaries(set).forEach(each -> each.stallDisk(true));
      primary.ok("{delete: 'c', deletes: [{q: {}, limit: 0}], writeConcern: {w: 1}}");
      Pending read = primary.begin("test", READ);
      set.advance(1000);
      assertThat(read.isDone()).isFalse();
      secondaries(set).getFirst().stallDisk(false);
      set.until(read::isDone, 1000);
      assertThat(show(read.reply(), "cursor.firstBatch")).isEqualTo("[]");
    }
  }

  @Test
  void roundsPassThroughAChainOfSecondaries() {
    try (TestSet set = TestSet.of(5).initiate()) {
      TestMember primary = set.primary();
      primary.ok("{insert: 'c', documents: [{_id: 1}], writeConcern: {w: 5, j: true}}");
      List<TestMember> others = secondaries(set);
      others.get(2).kill();
      others.get(3).kill();
      others.get(1).ok("admin", "{replSetSyncFrom: '" + others.getFirst().host() + "'}");
      set.advance(3000);
      assertThat(show(others.get(1).ok("admin", "{replSetGetStatus: 1}"), "syncSourceHost"))
          .contains(others.getFirst().host().toString());
      for (int i = 0; i < 3; i++) {
        Pending read = primary.begin("test", READ);
        set.until(read::isDone, 100);
        assertThat(show(read.reply(), "cursor.firstBatch")).isEqualTo(FOUND);
      }
    }
  }
}

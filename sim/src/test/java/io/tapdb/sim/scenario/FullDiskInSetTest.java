// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Comparing.health;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Goal: the full disk of one member does not stop a set whose other members can serve. */
class FullDiskInSetTest {
  private static final String MAJORITY = "{w: 'majority', wtimeout: 5000}";

  private static String insert(int bytes, String concern) {
    String document = "{text: '" + "x".repeat(bytes) + "'}";
    return "{insert: 'c', documents: [" + document + "], writeConcern: " + concern + "}";
  }

  private static TestSet started(String lastMember) {
    TestSet set = TestSet.of(3).initiate(lastMember);
    set.advance(5000);
    return set;
  }

  private static List<TestMember> others(TestSet set, TestMember member) {
    return set.members().stream().filter(each -> each != member).toList();
  }

  /** Uses up the segments that were allocated before the disk became full. */
  private static void writeSegments(TestMember primary) {
    for (int i = 0; i < 6; i++) {
      primary.begin("test", insert(100_000, "{w: 1}"));
      primary.settle();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPrimaryHandsOverAndItsSuccessorSaysWhy(boolean copiesOnWrite) {
    try (TestSet set = started("")) {
      TestMember full = set.primary();
      if (copiesOnWrite) {
        full.logDisk().copiesOnWrite();
      }
      full.diskIsFull(true);
      writeSegments(full);
      set.advance(5000);
      assertThat(set.primary()).isNotSameAs(full);
      set.primary().ok(insert(100_000, MAJORITY));
      Doc health = health(set.primary());
      assertThat(health.toString()).contains("memberDiskFull");
      assertThat(health.get("writesStopped").bool()).isFalse();

      full.diskIsFull(false);
      set.primary().ok(insert(1, "{w: 3, wtimeout: 5000}"));
      assertThat(full.rolledBack()).isEmpty();
    }
  }

  @Test
  void everyMemberIsWarnedOfOneDiskThatFillsUp() {
    try (TestSet set = started("")) {
      TestMember tight = others(set, set.primary()).getFirst();
      tight.roomForCopy(false);
      for (TestMember asked : set.members()) {
        Doc health = health(asked);
        assertThat(health.get("healthy").bool()).isTrue();
        assertThat(health.get("warnings").doc().documents())
            .filteredOn(each -> each.get("problem").string().equals("diskNearlyFull"))
            .extracting(each -> each.get("host").string())
            .containsExactly(tight.host().toString());
      }

      tight.roomForCopy(true);
      assertThat(health(set.primary()).toString()).doesNotContain("diskNearlyFull");
    }
  }

  @Test
  void aPrimaryCountsOnAMemberThatItHearsOnlyThroughAnother() {
    try (TestSet set = started("priority: 0")) {
      TestMember full = set.primary();
      set.separate(full, set.member(2));
      set.advance(30_000);
      full.ok(insert(1, "{w: 3, wtimeout: 5000}"));

      full.diskIsFull(true);
      writeSegments(full);
      set.advance(5000);

      set.primary().ok(insert(100_000, MAJORITY));
    }
  }

  @Test
  void aPrimaryThatTheMajorityNeedsStaysAndCanStillAcknowledgeANewTerm() {
    try (TestSet set = started("arbiterOnly: true")) {
      TestMember full = set.primary();
      full.diskIsFull(true);
      for (int bytes = 1 << 16; bytes > 0; ) {
        bytes /= full.run("test", insert(bytes, "{w: 1}")).has("code") ? 2 : 1;
      }
      // no-op entries are the smallest
      set.advance(45_000);
      assertThat(set.primary()).isSameAs(full);

      full.ok("admin", "{replSetStepDown: 60}");
      set.advance(3000);
      assertThat(full.committed()).isEqualTo(set.primary().last());
    }
  }

  private static void reopenWithUnwrittenEntries(TestMember full) {
    full.logDisk().copiesOnWrite();
    full.diskIsFull(true);
    full.begin("test", insert(1, "{w: 1}"));
    full.settle();
    full.node().data().pendingReopen().reopen(() -> {});
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReopenWaitsForRoomToWriteTheLastEntries(boolean shutsDown) throws IOException {
    try (TestSet set = TestSet.of(1)) {
      TestMember full = set.member(0);
      full.restartAlone();
      full.ok(insert(1, MAJORITY));
      reopenWithUnwrittenEntries(full);
      set.advance(3000);
      assertThat(full.node().data().isWaitingForRoom()).isTrue();
      full.diskIsFull(false);
      if (shutsDown) {
        full.shutDown();
        full.restartAlone();
      }
      set.advance(3000);
      assertThat(full.documents("test", "c")).hasSize(shutsDown ? 1 : 2);
    }
  }

  @Test
  void aPrimaryThatCannotCloseItsOplogStepsDown() {
    try (TestSet set = started("")) {
      TestMember full = set.primary();
      reopenWithUnwrittenEntries(full);
      set.advance(20_000);
      assertThat(set.primary()).isNotSameAs(full);
      set.primary().ok(insert(1, MAJORITY));
    }
  }

  @Test
  void aSecondaryLeavesASourceWithAFullDisk() {
    try (TestSet set = started("")) {
      TestMember primary = set.primary();
      TestMember full = others(set, primary).getFirst();
      others(set, primary).getLast().ok("admin", "{replSetSyncFrom: '" + full + "'}");
      set.advance(1000);
      full.diskIsFull(true);
      writeSegments(primary);
      primary.ok(insert(1, MAJORITY));
    }
  }
}

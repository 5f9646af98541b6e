// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Goal: while users cannot write, no member calls the set healthy, and each says what to do. */
final class StoppedWritesTest {
  private static final String INSERT = "{insert: 'c', documents: [{}], writeConcern: {w: 1}}";

  private static TestSet set() {
    TestSet set = TestSet.of(3).initiate("arbiterOnly: true");
    set.primary();
    set.advance(5000);
    return set;
  }

  private static TestMember secondary(TestSet set) {
    return set.member(set.primary() == set.member(0) ? 1 : 0);
  }

  private static Doc health(TestMember member) {
    return member.ok("admin", "{replSetHealth: 1}");
  }

  private static List<Doc> found(Doc health, String problem) {
    return health.get("problems").doc().documents().stream()
        .filter(each -> each.get("problem").string().equals(problem))
        .toList();
  }

  private static void assertStopped(TestSet set, String problem) {
    for (TestMember each : set.members()) {
      Doc health = health(each);
      assertThat(found(health, problem)).as("%s: %s", each, health).hasSize(1);
      assertThat(health.get("problems").doc().documents().getFirst().get("problem").string())
          .isEqualTo(problem);
      assertThat(health.get("healthy").bool()).isFalse();
      assertThat(health.get("writesStopped").bool()).isTrue();
    }
    Doc status = set.ok("admin", "{serverStatus: 1}").get("writesStopped").doc();
    assertThat(status.get(problem).int32()).isOne();
  }

  private static void assertHealthy(TestSet set) {
    set.advance(15_000);
    for (TestMember each : set.members()) {
      Doc health = health(each);
      assertThat(health.get("healthy").bool()).as("%s: %s", each, health).isTrue();
      assertThat(health.get("writesStopped").bool()).isFalse();
      assertThat(health.get("warnings").doc().isEmpty()).isTrue();
    }
  }

  /** Runs on the primary what a secondary advises. */
  private static void mend(TestSet set, String problem) {
    String line = found(health(secondary(set)), problem).getFirst().get("command").string();
    set.ok("admin", line.replaceFirst("db.adminCommand\\((.*)\\).*", "$1"));
    assertHealthy(set);
  }

  @Test
  void aWriteBlock() {
    try (TestSet set = set()) {
      set.ok(
          "admin", "{setUserWriteBlockMode: 1, global: true, reason: 'DiskUseThresholdExceeded'}");
      assertStopped(set, "writesBlocked");
      assertThat(health(set.member(2)).toString()).contains("DiskUseThresholdExceeded");
      mend(set, "writesBlocked");
    }
  }

  @Test
  void aLockOnThePrimaryButNotOneOnASecondary() {
    try (TestSet set = set()) {
      set.ok("admin", "{fsync: 1, lock: true}");
      assertStopped(set, "fsyncLocked");
      Doc lock = found(health(secondary(set)), "fsyncLocked").getFirst();
      assertThat(lock.get("reportedBy").string()).isEqualTo(set.primary().host().toString());
      assertThat(lock.get("command").string()).endsWith("// on " + set.primary().host());
      mend(set, "fsyncLocked");

      secondary(set).ok("admin", "{fsync: 1, lock: true}");
      assertThat(health(secondary(set)).get("writesStopped").bool()).isFalse();
      set.ok("admin", "{fsync: 1, lock: true}");
      assertThat(found(health(secondary(set)), "fsyncLocked")).hasSize(2);
      set.ok("admin", "{fsyncUnlock: 1}");
      secondary(set).ok("admin", "{fsyncUnlock: 1}");
    }
  }

  @Test
  void aFullDisk() {
    try (TestSet set = set()) {
      set.primary().diskIsFull(true);
      String large = INSERT.replace("{}", "{text: '" + "x".repeat(100_000) + "'}");
      int writes = 0;
      while (!set.primary().run("test", large).toString().contains("disk is full")) {
        assertThat(++writes).isLessThan(100);
      }
      assertStopped(set, "diskFull");
      set.primary().diskIsFull(false);
      assertHealthy(set);
    }
  }

  @Test
  void aDiskThatHangs() {
    try (TestSet set = set()) {
      TestMember primary = set.primary();
      primary.stallDisk(true);
      primary.begin("test", INSERT);
      set.advance(1000);
      assertThat(found(health(primary), "diskStalled")).isEmpty();
      set.advance(5000);
      assertStopped(set, "diskStalled");
      primary.stallDisk(false);
      assertHealthy(set);
    }
  }

  @Test
  void aFullHeap() {
    try (TestSet set = set()) {
      set.primary().node().operations().refuseNewWork(true);
      assertStopped(set, "heapNearlyFull");
      set.primary().node().operations().refuseNewWork(false);
      assertHealthy(set);
    }
  }

  @Test
  void aDefaultWriteConcernThatTheSetCannotMeet() {
    try (TestSet set = set()) {
      set.ok(
          "admin", "{setDefaultRWConcern: 1, defaultWriteConcern: {w: 3}, writeConcern: {w: 2}}");
      set.advance(2000);
      assertThat(set.members())
          .allMatch(each -> found(health(each), "defaultWriteConcernUnmet").size() == 1);
      mend(set, "defaultWriteConcernUnmet");
    }
  }

  @Test
  void aLinkThatWaitsIsReportedOnceByEveryMember() {
    try (TestSet set = set()) {
      set.ok("test", "{create: 'copy', mirror: 'test.absent'}");
      set.advance(5000);
      assertThat(set.members()).allMatch(each -> found(health(each), "linkWaits").size() == 1);
    }
  }

  @Test
  void aPrimaryThatDoesNotAnswerIsNotTakenForWell() {
    try (TestSet set = set()) {
      TestMember secondary = secondary(set);
      set.isolate(set.primary(), true);
      Pending asked = secondary.begin("admin", "{replSetHealth: 1}");
      set.advance(1600);
      assertThat(asked.isDone()).isTrue();
      assertThat(found(asked.reply(), "primarySilent")).as("%s", asked.reply()).hasSize(1);
    }
  }
}

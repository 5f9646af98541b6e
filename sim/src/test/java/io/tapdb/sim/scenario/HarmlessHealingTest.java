// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Comparing.compare;
import static io.tapdb.sim.scenario.Comparing.filled;
import static io.tapdb.sim.scenario.Comparing.findings;
import static io.tapdb.sim.scenario.Comparing.flush;
import static io.tapdb.sim.scenario.Comparing.health;
import static io.tapdb.sim.scenario.Comparing.makeOdd;
import static io.tapdb.sim.scenario.Comparing.secondary;
import static io.tapdb.sim.scenario.Pending.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.election.message.MemberState;
import io.tapdb.oplog.MemoryDisk;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.Damage;
import io.tapdb.sim.member.RottingStore.Rot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Goal: a damaged member never costs its set more than the damage does. */
class HarmlessHealingTest {
  private static final String MARKED =
      "{insert: 'c', documents: [{_id: 'needle'}], writeConcern: {w: 'majority'}}";
  private static final String WRITE =
      "{insert: 'w', documents: [{}], writeConcern: {w: 'majority', wtimeout: 500}}";

  private static void scrubFindsTable(TestMember member) {
    member.node().data().damage().found(Damage.Kind.STORE, "1.sst", Damage.Notice.SCRUB, "a bit");
  }

  /** Flips a bit of the entry that {@link #MARKED} has written. */
  private static void damageEntry(TestMember member) {
    MemoryDisk disk = member.logDisk();
    for (String file : disk.list()) {
      byte[] content = disk.content(file);
      int at = new String(content, StandardCharsets.ISO_8859_1).indexOf("needle");
      if (at >= 0) {
        disk.damage(file, at, (byte) (content[at] ^ 1));
        return;
      }
    }
    throw new AssertionError("no such entry");
  }

  private static String healing(TestMember member) {
    return at(member.ok("admin", "{serverStatus: 1}"), "damage.healing").string();
  }

  private static long healings(TestMember member) {
    return member.node().data().damageState().healings().get();
  }

  private static void awaitHealed(TestSet set, TestMember member) {
    set.until(() -> healings(member) > 0 && member.state().isReadable(), 60_000);
  }

  /** Majority writes succeed on that member all the time. */
  private static void writeFor(TestSet set, TestMember primary, int seconds) {
    for (int i = 0; i < 2 * seconds; i++) {
      assertThat(primary.ok(WRITE).has("writeConcernError")).isFalse();
      set.advance(500);
    }
  }

  private static Doc reported(TestMember member, String list) {
    return health(member).get(list).doc().documents().stream()
        .filter(each -> each.get("problem").string().equals("filesDamaged"))
        .findFirst()
        .orElseThrow();
  }

  private static List<TestMember> secondaries(TestSet set) {
    return set.members().stream().filter(each -> each.state() == MemberState.SECONDARY).toList();
  }

  private static void beginEndlessCopy(TestSet set, TestMember damaged) {
    set.members().forEach(each -> flush(set, each));
    String slow =
        "{configureFailPoint: 'failCommand', mode: {skip: 1}, data: {failCommands:"
            + " ['_replSetCheckpoint'], blockConnection: true, blockTimeMS: 100000}}";
    set.members().forEach(each -> each.ok("admin", slow));
    scrubFindsTable(damaged);
    set.advance(2000);
    assertThat(damaged.state()).isEqualTo(MemberState.STARTUP2);
  }

  @Test
  void theOnlyElectableMemberStaysPrimaryWhateverItsBudget() {
    try (TestSet set = filled(2, "priority: 0")) {
      TestMember primary = set.primary();
      scrubFindsTable(primary);
      writeFor(set, primary, 3);
      assertThat(healing(primary)).isEqualTo("neededBySet");
      assertThat(reported(set.member(1), "problems").get("text").string())
          .contains("take over as primary", "priority");
      primary.roomForCopy(false);
      writeFor(set, primary, 3);
      assertThat(healing(primary)).isEqualTo("noRoom");
    }
  }

  @Test
  void aSecondaryBesideAnArbiterGoesOnAcknowledgingAndThePrimarySaysWhy() {
    try (TestSet set = filled(3, "arbiterOnly: true")) {
      TestMember damaged = secondary(set);
      scrubFindsTable(damaged);
      writeFor(set, set.primary(), 5);
      assertThat(damaged.state()).isEqualTo(MemberState.SECONDARY);
      Doc finding = reported(set.primary(), "problems");
      assertThat(finding.get("host").string()).isEqualTo(damaged.toString());
      assertThat(finding.get("text").string()).contains("majority", "replace an arbiter", "resync");
      Comparing.recopy(set, damaged, "{resync: 1}");
      assertThat(healing(damaged)).isEqualTo("none");
    }
  }

  @Test
  void aPrimaryThatCannotBeSparedHandsOverAndStays() {
    try (TestSet set = filled(3, "arbiterOnly: true")) {
      TestMember damaged = set.primary();
      TestMember intact = secondary(set);
      scrubFindsTable(damaged);
      set.until(intact::isWritable, 10_000);
      writeFor(set, intact, 5);
      assertThat(healing(damaged)).isEqualTo("neededBySet");
    }
  }

  @Test
  void aMemberWaitsForTheOneThatIsDown() {
    try (TestSet set = filled(3, "")) {
      List<TestMember> two = secondaries(set);
      two.getLast().kill();
      scrubFindsTable(two.getFirst());
      writeFor(set, set.primary(), 5);
      assertThat(reported(set.primary(), "problems").get("text").string())
          .endsWith("waits for " + two.getLast());
      two.getLast().restart();
      awaitHealed(set, two.getFirst());
    }
  }

  @Test
  void aMemberStaysWhileAnotherReplicatesOnlyThroughIt() {
    try (TestSet set = filled(3, "")) {
      TestMember primary = set.primary();
      List<TestMember> two = secondaries(set);
      set.separate(primary, two.getLast());
      writeFor(set, primary, 30);

      scrubFindsTable(two.getFirst());

      writeFor(set, primary, 3);
      assertThat(healing(two.getFirst())).isEqualTo("neededBySet");
    }
  }

  @Test
  void aNewPrimaryCatchesUpFromAMemberThatStandsAside() {
    try (TestSet set = filled(5, "")) {
      TestMember primary = set.primary();
      TestMember aside = secondary(set);
      aside.roomForCopy(false);
      scrubFindsTable(aside);
      set.until(() -> aside.state() == MemberState.RECOVERING, 3000);
      set.advance(3000);
      secondaries(set).forEach(each -> set.separate(primary, each));
      primary.ok("{insert: 'w', documents: [{}], writeConcern: {w: 2}}");

      primary.kill();

      set.until(() -> set.writable().isPresent(), 30_000);
      assertThat(set.primary().documents("test", "w")).hasSize(1);
    }
  }

  @Test
  void aPrimaryThatCannotReadLetsTheOthersBeFoundEqualAndThenHeals() throws IOException {
    try (TestSet set = filled(3, "")) {
      TestMember primary = set.primary();
      List<TestMember> two = secondaries(set);
      makeOdd(set, two.getFirst());
      flush(set, primary);
      primary.ok("admin", "{setParameter: 1, maxHealingsPerDay: 0}");
      primary.rot(Rot.READS);
      assertThat(findings(compare(set))).hasSize(1);
      primary.ok("admin", "{setParameter: 1, maxHealingsPerDay: 3}");
      Comparing.recopy(
          set, two.getFirst(), "{resync: 1, force: true, from: '" + two.getLast() + "'}");
      assertThat(healing(primary)).isEqualTo("sourceDiffers");

      Comparing.begin(set);

      awaitHealed(set, primary);
    }
  }

  @Test
  void twoThatFindDamageTogetherHealOneAfterTheOther() {
    try (TestSet set = filled(3, "")) {
      List<TestMember> two = secondaries(set);
      two.forEach(HarmlessHealingTest::scrubFindsTable);
      set.until(
          () -> {
            assertThat(secondaries(set)).isNotEmpty();
            return two.stream().allMatch(each -> healings(each) == 1);
          },
          60_000);
    }
  }

  @Test
  void aCopyGivesWayWhenTheSetComesToNeedTheMember() {
    try (TestSet set = filled(3, "")) {
      TestMember primary = set.primary();
      List<TestMember> two = secondaries(set);
      beginEndlessCopy(set, two.getFirst());
      two.getLast().kill();
      set.until(() -> two.getFirst().state() == MemberState.SECONDARY, 3000);
      set.advance(1000);
      writeFor(set, primary, 2);
    }
  }

  @Test
  void aCopyEndsWhenItsSourceTurnsOutToDiffer() throws IOException {
    try (TestSet set = filled(3, "")) {
      List<TestMember> two = secondaries(set);
      makeOdd(set, two.getLast());
      beginEndlessCopy(set, two.getFirst());

      assertThat(findings(compare(set))).hasSize(1);

      set.until(() -> two.getFirst().state() == MemberState.SECONDARY, 2000);
      assertThat(healing(two.getFirst())).isEqualTo("sourceDiffers");
    }
  }

  @ParameterizedTest
  @CsvSource({"false, none", "true, notNeeded"})
  void aCopyEndsWhenTheOwnStoreTurnsOutToBeIntact(boolean hasDamagedEntry, String then) {
    try (TestSet set = filled(3, "")) {
      TestMember member = secondary(set);
      set.primary().ok(MARKED);
      set.primary().ok(WRITE);
      beginEndlessCopy(set, member);
      if (hasDamagedEntry) {
        damageEntry(member);
        member.node().data().damage().suspect(Damage.Kind.OPLOG, "", Damage.Notice.READ, "a bit");
        set.advance(1000);
      }

      member.ok("admin", "{scrub: 1}");

      set.until(() -> member.state() == MemberState.SECONDARY, 3000);
      assertThat(healing(member)).isEqualTo(then);
    }
  }

  @Test
  void aLostSpareSegmentIsMadeAgainBeforeItTakesAnEntry() throws IOException {
    try (TestSet set = filled(3, "")) {
      TestMember member = set.primary();
      member.logDisk().delete(member.logDisk().list().getLast());
      member.ok("admin", "{scrub: 1}");
      set.advance(2000);
      member.ok(MARKED);

      member.kill();
      member.restart();

      assertThat(member.node().data().damageState().isStuck()).isFalse();
      set.until(() -> member.state().isReadable(), 1000);
      assertThat(member.documents("test", "c")).hasSize(101);
    }
  }

  @Test
  void noCopyBeginsWithoutRoom() {
    try (TestSet set = filled(3, "")) {
      TestMember damaged = secondary(set);
      damaged.roomForCopy(false);
      scrubFindsTable(damaged);
      set.advance(5000);
      assertThat(reported(set.primary(), "problems").get("healing").string()).isEqualTo("noRoom");
      assertThat(damaged.messages()).doesNotContain("Copying the data of another member");
      set.ok("test", "{insert: 'c', documents: [{}], writeConcern: {w: 3, j: true}}");
      damaged.roomForCopy(true);
      awaitHealed(set, damaged);
    }
  }

  @Test
  void aMemberWithoutDataWaitsForASourceThatIsNotKnownToDiffer() throws IOException {
    try (TestSet set = filled(3, "")) {
      TestMember damaged = set.primary();
      TestMember divergent = secondaries(set).getFirst();
      TestMember right = secondaries(set).getLast();
      makeOdd(set, divergent);
      assertThat(findings(compare(set))).hasSize(1);
      right.kill();
      damaged.kill();
      damaged.rot(Rot.OPENING);
      damaged.restart();
      set.advance(30_000);
      assertThat(healing(damaged)).isEqualTo("sourceDiffers");
      right.restart();
      awaitHealed(set, damaged);
      assertThat(damaged.documents("test", "c").toString()).doesNotContain("valud");
    }
  }

  @Test
  void theCopyOfAMemberThatDiffersIsNoSourceEither() throws IOException {
    try (TestSet set = filled(3, "")) {
      TestMember damaged = set.primary();
      TestMember divergent = secondaries(set).getFirst();
      TestMember copy = secondaries(set).getLast();
      makeOdd(set, divergent);
      assertThat(findings(compare(set))).hasSize(1);
      Comparing.recopy(set, copy, "{resync: 1, from: '" + divergent + "', force: true}");
      scrubFindsTable(damaged);
      set.advance(5000);
      assertThat(healing(damaged)).isEqualTo("sourceDiffers");
    }
  }

  @Test
  void damageInEntriesCostsNeitherStoreNorRoleAlsoAfterARestart() {
    try (TestSet set = filled(3, "")) {
      TestMember primary = set.primary();
      primary.ok(MARKED);
      set.advance(100);
      damageEntry(primary);
      primary.ok("admin", "{scrub: 1}");
      writeFor(set, primary, 5);
      assertThat(reported(primary, "warnings").get("healing").string()).isEqualTo("notNeeded");
      assertThat(health(primary).get("healthy").bool()).isTrue();
      primary.kill();
      primary.restart();
      set.until(() -> primary.state().isReadable(), 1000);
      assertThat(primary.documents("test", "c")).hasSize(101);
      assertThat(healings(primary)).isZero();
    }
  }

  @Test
  void anIdleMemberLeavesASegmentWithoutHeaderAndFlushesPastIt() {
    try (TestSet set = filled(3, "")) {
      TestMember damaged = secondary(set);
      flush(set, damaged);
      damaged.logDisk().damage(damaged.logDisk().list().getFirst(), 0, (byte) 1);
      damaged.ok("admin", "{scrub: 1}");
      set.advance(1000);
      assertThat(healing(damaged)).isEqualTo("flushing");
      set.advance(25_000);
      assertThat(healing(damaged)).isEqualTo("notNeeded");
      damaged.kill();
      damaged.restart();
      set.until(() -> damaged.state().isReadable(), 1000);
      assertThat(damaged.documents("test", "c")).hasSize(100);
      assertThat(healings(damaged)).isZero();
    }
  }

  @Test
  void oldDamageDoesNotCostTheOplogWhenTheStoreIsLostLater() {
    try (TestSet set = filled(3, "")) {
      List<TestMember> two = secondaries(set);
      set.primary().ok(MARKED);
      set.primary().ok(WRITE);
      set.members().forEach(each -> flush(set, each));
      for (TestMember each : two) {
        each.kill();
        damageEntry(each);
        each.rot(Rot.OPENING);
      }
      two.forEach(TestMember::restart);
      assertThat(two).noneMatch(each -> each.last().equals(OpTime.NULL));
      two.forEach(each -> awaitHealed(set, each));
      assertThat(two).allMatch(each -> each.documents("test", "c").size() == 101);
    }
  }

  @Test
  void aPrimaryHandsOverWhenAReaderNeedsItsDamagedEntries() {
    try (TestSet set = filled(3, "")) {
      TestMember damaged = set.primary();
      damaged.ok(MARKED);
      damaged.ok(WRITE);
      flush(set, damaged);
      damageEntry(damaged);
      String read = "{find: 'oplog.rs', filter: {'o._id': 'needle'}}";
      assertThat(damaged.run("local", read).get("code").int32()).isEqualTo(13436);
      set.until(() -> set.writable().filter(each -> !each.equals(damaged)).isPresent(), 10_000);
      assertThat(set.primary().ok("local", read).toString()).contains("needle");
      assertThat(healings(damaged)).isZero();
    }
  }

  @Test
  void aMemberThatNeedsEntriesWhichNobodyCanReadIsToldThatItIsTooStale() {
    try (TestSet set = filled(3, "")) {
      TestMember behind = secondary(set);
      behind.kill();
      set.primary().ok(MARKED);
      set.primary().ok(WRITE);
      for (TestMember each : set.members().stream().filter(TestMember::isAlive).toList()) {
        set.advance(1000);
        flush(set, each);
        damageEntry(each);
        // it forgets the entries that it has in memory
        each.kill();
        each.restart();
      }
      set.until(() -> set.writable().isPresent(), 30_000);
      behind.restart();
      set.advance(8000);
      assertThat(health(behind).toString()).contains("tooStale");
      Comparing.recopy(set, behind, "{resync: 1}");
      assertThat(behind.documents("test", "c")).hasSize(101);
    }
  }

  @Test
  void anOplogThatCannotBeOpenedIsFetchedAgainBesideTheOwnStore() throws IOException {
    try (TestSet set = filled(3, "")) {
      TestMember damaged = secondary(set);
      // a wrong document shows whose store it has afterwards
      makeOdd(set, damaged);
      set.primary().ok(MARKED);
      set.primary().ok(WRITE);
      set.advance(100);
      damaged.kill();
      damageEntry(damaged);
      damaged.roomForCopy(false);
      damaged.restart();
      awaitHealed(set, damaged);
      assertThat(damaged.documents("test", "c").toString()).contains("valud", "needle");
      damaged.kill();
      damaged.restart();
      set.until(() -> damaged.state() == MemberState.SECONDARY, 10_000);
      assertThat(healing(damaged)).isEqualTo("none");
    }
  }

  @Test
  void anOplogIsNotGivenUpWithoutRoomForANewOne() {
    try (TestSet set = filled(3, "")) {
      TestMember damaged = secondary(set);
      flush(set, damaged);
      set.primary().ok(MARKED);
      set.primary().ok(WRITE);
      set.advance(100);
      damaged.kill();
      damageEntry(damaged);
      damaged.diskIsFull(true);
      damaged.restart();
      set.advance(3000);
      assertThat(healing(damaged)).isEqualTo("noRoom");
      assertThat(damaged.run("admin", "{resync: 1}").toString()).contains("a new oplog needs");

      // nothing is free, but the old segments make room
      damaged.logDisk().capacity(TestSet.OPLOG.segmentBytes() + TestSet.OPLOG.reserveBytes());
      awaitHealed(set, damaged);
      assertThat(damaged.documents("test", "c")).hasSize(101);
    }
  }

  @ParameterizedTest
  @CsvSource({"NONE", "OPENING"})
  void aDiskThatFillsAfterTheDecisionPostponesTheReplacement(Rot ofStore) {
    try (TestSet set = filled(3, "")) {
      TestMember damaged = secondary(set);
      flush(set, damaged);
      damaged.kill();
      damaged.logDisk().damage(damaged.logDisk().list().getFirst(), 0, (byte) 1);
      damaged.rot(ofStore);
      damaged.restart();
      set.stopWhen(
          () -> damaged.node().data().damageState().verdict().repair().isPresent(), 10_000);
      damaged.diskIsFull(true);
      set.advance(3000);
      assertThat(healing(damaged)).isEqualTo("noRoom");
      damaged.diskIsFull(false);
      awaitHealed(set, damaged);
      assertThat(damaged.documents("test", "c")).hasSize(100);
    }
  }

  @ParameterizedTest
  @CsvSource({"NONE, false", "OPENING, false", "NONE, true"})
  void aDiskThatFillsDuringTheReplacementIsWaitedFor(Rot ofStore, boolean shutsDown)
      throws IOException {
    try (TestSet set = filled(3, "")) {
      TestMember damaged = secondary(set);
      flush(set, damaged);
      damaged.kill();
      damaged.logDisk().damage(damaged.logDisk().list().getFirst(), 0, (byte) 1);
      damaged.rot(ofStore);
      damaged.restart();
      set.stopWhen(() -> !damaged.node().data().use(() -> {}), 10_000);
      damaged.diskIsFull(true);
      writeFor(set, set.primary(), 5);
      assertThat(damaged.messages()).anyMatch(each -> each.contains("waiting for space"));
      assertThat(health(damaged).toString()).contains("memberDiskFull", "diskFull");
      assertThat(damaged.run("admin", "{serverStatus: 1}").get("code").int32()).isEqualTo(13436);
      damaged.diskIsFull(false);
      if (shutsDown) {
        damaged.shutDown();
        damaged.restart();
      }
      set.until(() -> damaged.state().isReadable(), 60_000);
      assertThat(damaged.documents("test", "c")).hasSize(100);
    }
  }

  @Test
  void anInitialSyncWithoutRoomForItsOplogTriesAgain() {
    try (TestSet set = filled(3, "")) {
      TestMember fresh = secondary(set);
      set.members().forEach(each -> flush(set, each));
      fresh.wipe();
      fresh.restart();
      fresh.diskIsFull(true);
      set.until(() -> fresh.messages().contains("Copying the data of another member"), 10_000);
      set.advance(3000);
      fresh.diskIsFull(false);
      set.until(() -> fresh.state().isReadable(), 60_000);
      assertThat(fresh.documents("test", "c")).hasSize(100);
    }
  }
}

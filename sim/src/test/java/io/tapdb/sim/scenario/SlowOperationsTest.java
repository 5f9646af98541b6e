// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.replica.port.NodeLog;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SlowOperationsTest {
  private static TestMember secondary(TestSet set) {
    return set.members().stream().filter(each -> each != set.primary()).findFirst().orElseThrow();
  }

  private static List<NodeLog.Event> lines(TestMember member, int id) {
    return member.events().stream().filter(each -> each.id() == id).toList();
  }

  private static void insert(TestSet set, int from, int count) {
    for (int i = from; i < from + count; i++) {
      set.primary().ok("{insert: 'a', documents: [{_id: " + i + "}], writeConcern: {w: 2}}");
    }
  }

  @Test
  void entriesThatTookLongAreLoggedOnASecondary() {
    try (TestSet set = TestSet.of(2).initiate()) {
      insert(set, 0, 5);
      assertThat(lines(secondary(set), 51801)).isEmpty();
      secondary(set).ok("{profile: 0, slowms: 0}");
      insert(set, 5, 10);
      List<NodeLog.Event> applied = lines(secondary(set), 51801);
      List<NodeLog.Event> inserts =
          applied.stream().filter(each -> each.message().contains("test.a")).toList();
      assertThat(inserts).hasSize(10);
      for (NodeLog.Event each : inserts) {
        assertThat(each.component()).isEqualTo(NodeLog.Component.REPL);
        assertThat(each.message()).startsWith("applied op: {").matches("(?s).* took \\d+ms");
        assertThat(each.attributes().get("durationMillis").int64()).isNotNegative();
      }
      assertThat(lines(set.primary(), 51801)).isEmpty();
    }
  }

  @Test
  void theirLinesHaveNoKeysOfUsersAndNoRedactedValues() {
    try (TestSet set = TestSet.of(2).initiate()) {
      secondary(set).ok("{profile: 0, slowms: 0}");
      set.primary().ok("{createUser: 'u', pwd: 'p', roles: [], writeConcern: {w: 2}}");
      secondary(set).ok("admin", "{setParameter: 1, redactClientLogData: true}");
      set.primary().ok("{insert: 'a', documents: [{_id: 'private'}], writeConcern: {w: 2}}");
      insert(set, 0, 1);
      assertThat(lines(secondary(set), 51801).stream().map(NodeLog.Event::message))
          .anyMatch(line -> line.contains("admin.system.users"))
          .anyMatch(line -> line.contains("test.a"))
          .noneMatch(line -> line.contains("storedKey") || line.contains("private"));
    }
  }

  @Test
  void theLevelOfTheLogChangesNothingOfThat() {
    try (TestSet set = TestSet.of(2).initiate()) {
      TestMember secondary = secondary(set);
      int next = 0;
      for (int level : new int[] {0, 5}) {
        secondary.ok(
            "admin",
            "{setParameter: 1, logComponentVerbosity: {replication: {verbosity: " + level + "}}}");
        for (int rate : new int[] {0, 1}) {
          secondary.ok("{profile: 0, slowms: 0, sampleRate: " + rate + "}");
          int before = lines(secondary, 51801).size();
          insert(set, next, 5);
          next += 5;
          assertThat(lines(secondary, 51801).subList(before, lines(secondary, 51801).size()))
              .as("level %s, rate %s", level, rate)
              .hasSize(5 * rate);
        }
        secondary.ok("{profile: 0, slowms: 100}");
        int before = lines(secondary, 51801).size();
        insert(set, next, 5);
        next += 5;
        assertThat(lines(secondary, 51801)).as("fast ones, level %s", level).hasSize(before);
      }
    }
  }

  @Test
  void theProfilerOfASecondaryRecordsRequestsAndNoEntries() {
    try (TestSet set = TestSet.of(2).initiate()) {
      TestMember secondary = secondary(set);
      secondary.ok("{profile: 2, slowms: 0}");
      insert(set, 0, 5);
      secondary.ok("{count: 'a', $readPreference: {mode: 'secondary'}}");
      secondary.ok("{profile: 0}");
      assertThat(lines(secondary, 51801)).hasSizeGreaterThanOrEqualTo(5);
      Doc records = profiled(secondary);
      assertThat(records.size()).as("%s", records).isEqualTo(1);
      assertThat(records.get("0").doc().get("command").doc().firstName()).isEqualTo("count");
    }
  }

  private static String databases(TestMember member) {
    member.settle();
    return member
        .ok(
            "admin",
            "{listDatabases: 1, nameOnly: true, $readPreference: {mode: 'secondaryPreferred'}}")
        .toString();
  }

  @Test
  void eachMemberGivesUpItsRecordsWithTheDatabase() {
    try (TestSet set = TestSet.of(2).initiate()) {
      TestMember secondary = secondary(set);
      insert(set, 0, 1);
      secondary.ok("{profile: 2}");
      secondary.ok("{count: 'a', $readPreference: {mode: 'secondary'}}");
      assertThat(databases(secondary)).contains("test");
      set.primary().ok("{dropDatabase: 1, writeConcern: {w: 2}}");
      assertThat(databases(secondary)).doesNotContain("test");
      secondary.ok("{count: 'a', $readPreference: {mode: 'secondary'}}");
      assertThat(databases(secondary)).doesNotContain("test");
      assertThat(secondary.ok("{profile: -1}").get("was").int32()).isZero();
    }
  }

  @Test
  void aSecondaryMakesItsRecordsLargerByItself() {
    try (TestSet set = TestSet.of(2).initiate()) {
      TestMember secondary = secondary(set);
      insert(set, 0, 1);
      secondary.ok("own", "{profile: 2}");
      secondary.ok("own", "{profile: 0}");
      secondary.ok("own", "{drop: 'system.profile'}");
      assertThat(databases(secondary)).doesNotContain("own");
      secondary.ok("own", "{create: 'system.profile', capped: true, size: 8192}");
      assertThat(databases(secondary)).contains("own");
      assertThat(databases(set.primary())).doesNotContain("own");
      assertThat(secondary.run("test", "{drop: 'a'}").get("code").int32()).isEqualTo(10107);
    }
  }

  private static Doc profiled(TestMember member) {
    member.settle();
    return member
        .ok("{find: 'system.profile', $readPreference: {mode: 'secondary'}}")
        .get("cursor")
        .doc()
        .get("firstBatch")
        .doc();
  }

  @Test
  void theirShareIsThatOfTheSampleRate() {
    try (TestSet set = TestSet.of(2).initiate()) {
      secondary(set).ok("{profile: 0, slowms: 0, sampleRate: 0}");
      insert(set, 0, 50);
      assertThat(lines(secondary(set), 51801)).isEmpty();
      secondary(set).ok("{profile: 0, sampleRate: 0.5}");
      insert(set, 50, 200);
      assertThat(lines(secondary(set), 51801)).hasSizeBetween(60, 140);
    }
  }

  @Test
  void aSlowRequestLeavesALineThatSaysWhereItsTimeWent() {
    try (TestSet set = TestSet.of(3).initiate()) {
      TestMember primary = set.primary();
      primary.ok("{profile: 0, slowms: 50}");
      insert(set, 0, 3);
      assertThat(lines(primary, 51803)).isEmpty();
      set.members().stream().filter(each -> each != primary).forEach(each -> each.pause(true));
      primary.run(
          "test", "{insert: 'a', documents: [{_id: 'x'}], writeConcern: {w: 2, wtimeout: 120}}");
      set.members().forEach(each -> each.pause(false));
      Doc line = lines(primary, 51803).getFirst().attributes();
      assertThat(line.get("ns").string()).isEqualTo("test.a");
      assertThat(line.get("ninserted").int64()).isEqualTo(1);
      assertThat(line.get("timing").doc().get("replicationMillis").int64()).isEqualTo(120);
      assertThat(line.get("waitForWriteConcernDurationMillis").int64()).isEqualTo(120);
      assertThat(line.get("durationMillis").int64()).isEqualTo(120);
      assertThat(line.get("workingMillis").int64()).isZero();
      assertThat(lines(primary, 51803).getFirst().component()).isEqualTo(NodeLog.Component.WRITE);
    }
  }

  @Test
  void theProfilerRecordsWhatAReadLookedAt() {
    try (TestSet set = TestSet.of(1).initiate()) {
      TestMember member = set.primary();
      insert2(member);
      Doc was = member.ok("{profile: 2, slowms: 100}");
      assertThat(was.get("was").int32()).isZero();
      assertThat(was.get("slowms").int32()).isEqualTo(100);
      member.ok("{find: 'a', filter: {b: {$gte: 1}}}");
      member.ok("{update: 'a', updates: [{q: {_id: 1}, u: {$set: {c: 1}}}]}");
      member.ok("{profile: 0}");
      String text = profiled(member).toString();
      assertThat(text).contains("COLLSCAN").contains("docsExamined").contains("nModified");
      assertThat(member.ok("{profile: -1}").get("was").int32()).isZero();
    }
  }

  private static void insert2(TestMember member) {
    member.ok("{insert: 'a', documents: [{_id: 1, b: 1}, {_id: 2, b: 2}]}");
  }

  @Test
  void aFilterChoosesWhatIsRecorded() {
    try (TestSet set = TestSet.of(1).initiate()) {
      TestMember member = set.primary();
      insert2(member);
      member.ok("{profile: 1, filter: {op: 'query', nreturned: 1}}");
      member.ok("{find: 'a', filter: {b: 1}}");
      member.ok("{find: 'a'}");
      Doc shown = member.ok("{profile: 0, filter: 'unset'}");
      assertThat(shown.get("filter").isDocument()).isTrue();
      Doc records = profiled(member);
      assertThat(records.has("0")).isTrue();
      assertThat(records.has("1")).isFalse();
      assertThat(member.ok("{profile: -1}").has("filter")).isFalse();
    }
  }

  @Test
  void wrongLevelsAndSettingsAreRefused() {
    try (TestSet set = TestSet.of(1).initiate()) {
      TestMember member = set.primary();
      assertThat(member.run("test", "{profile: 3}").get("code").int32()).isEqualTo(2);
      assertThat(member.run("test", "{profile: 'all'}").get("code").int32()).isEqualTo(14);
      assertThat(member.run("test", "{profile: 1, sampleRate: 2}").get("code").int32())
          .isEqualTo(2);
      assertThat(member.run("local", "{profile: 1}").get("code").int32()).isEqualTo(2);
    }
  }
}

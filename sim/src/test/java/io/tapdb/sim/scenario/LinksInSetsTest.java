// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Pending.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Links in sets that fail over, lose their network or fill their disks. */
class LinksInSetsTest {
  private static final String REPORT = "{replicationReport: 1}";

  private static void insert(TestSet set, String collection, int first, int count) {
    String documents =
        IntStream.range(first, first + count)
            .mapToObj(id -> "{_id: " + id + "}")
            .collect(Collectors.joining(", "));
    set.ok(
        "test",
        "{insert: '"
            + collection
            + "', documents: ["
            + documents
            + "], writeConcern: {w: 'majority'}}");
  }

  private static Value link(TestMember member, String field) {
    return at(member.ok("admin", REPORT), "links.0." + field);
  }

  private static TestMember secondary(TestSet set) {
    return set.members().stream().filter(each -> !each.isWritable()).findFirst().orElseThrow();
  }

  private static void mirror(TwoSets sets) {
    sets.a().ok("test", "{create: 'c'}");
    sets.b().ok("test", "{create: 'c', mirror: '" + sets.a().uri() + "/test.c'}");
  }

  @Test
  void aMirrorOutwaitsAnOriginThatHasNoRoom() {
    try (TwoSets sets = new TwoSets(1, Map.of("enableTestCommands", "1"), 1, Map.of())) {
      mirror(sets);
      sets.a()
          .ok(
              "admin",
              "{configureFailPoint: 'failCommand', mode: 'alwaysOn',"
                  + " data: {failCommands: ['_feed'], errorCode: 402}}");
      sets.advance(180_000);
      assertThat(link(sets.b().primary(), "state").string()).isEqualTo("ENABLED");
      assertThat(link(sets.b().primary(), "error").string()).contains("402");

      sets.a().ok("admin", "{configureFailPoint: 'failCommand', mode: 'off'}");
      insert(sets.a(), "c", 1, 5);
      assertThat(sets.awaitEqual("test", "c")).hasSize(5);
    }
  }

  @Test
  void comparingDoesNotGoBackToAMemberThatLags() {
    try (TwoSets sets = TwoSets.of(3, 1)) {
      TestSet a = sets.a();
      TestMember lagging = secondary(a);
      a.ok("test", "{insert: 'c', documents: [{_id: 0}], writeConcern: {w: 3}}");
      String from = "tapdb://" + lagging.host() + "/test.c";
      sets.b().ok("test", "{create: 'c', mirror: '" + from + "'}");
      sets.advance(3000);
      a.isolate(lagging, true);
      insert(a, "c", 1, 5);
      sets.b().until(() -> sets.b().primary().documents("test", "c").size() == 6, 10_000);
      sets.b().ok("admin", "{stopReplication: 'test.c'}");
      sets.b().member(0).kill();
      // until the member that lags has forgotten who the primary is
      sets.advance(30_000);
      sets.b().member(0).restart();

      Doc compared = sets.b().ok("admin", "{startReplication: 'test.c', compare: true}");

      assertThat(Numbers.toLong(compared.get("differed"))).isZero();
      assertThat(sets.b().primary().documents("test", "c")).hasSize(6);
    }
  }

  /** Some fields of each row in an array of a report, without quotes. */
  private static List<String> rows(Doc report, String array, String... fields) {
    return IntStream.range(0, at(report, array).doc().size())
        .mapToObj(
            row ->
                Stream.of(fields)
                    .map(field -> at(report, array + "." + row + "." + field))
                    .map(value -> value.isNumber() ? "" + Numbers.toLong(value) : value.toString())
                    .collect(Collectors.joining(" "))
                    .replace("\"", ""))
        .toList();
  }

  private static void assertReports(TestSet set, TestMember owner, int each) {
    String all = set.members() + " " + set.primary();
    for (TestMember member : set.members()) {
      Doc report = member.ok("admin", REPORT);
      assertThat(
              rows(
                  report,
                  "collections",
                  "ns",
                  "storage",
                  "replication",
                  "readers",
                  "documents",
                  "members",
                  "writer"))
          .containsExactly(
              "local.REPORT File Mirror 0 " + 2 * each + " [" + owner + "] " + owner,
              "test.ARCHIVE File Sourced 1 " + 2 * each + " " + all,
              "test.ORDERS Memory  1 " + each + " " + all,
              "test.RETURNS Memory  1 " + each + " " + all);
      assertThat(rows(report, "links", "target", "kind", "origin", "lag", "error"))
          .containsExactly(
              "local.REPORT Mirror test.ARCHIVE 0 ",
              "test.ARCHIVE Source test.ORDERS 0 ",
              "test.ARCHIVE Source test.RETURNS 0 ");
      assertThat(rows(report, "links", "activeMillis"))
          .allMatch(active -> active.equals("null") == (each == 0));
    }
  }

  @Test
  void everyMemberReportsTheWholeSetWithTheMirrorOfOneMember() {
    try (TestSet set = TestSet.of(3).initiate()) {
      set.ok("test", "{create: 'ORDERS', storage: 'memory'}");
      set.ok("test", "{create: 'RETURNS', storage: 'memory'}");
      set.ok("test", "{create: 'ARCHIVE', sources: ['ORDERS', 'RETURNS']}");
      TestMember owner = secondary(set);
      owner.ok("local", "{create: 'REPORT', mirror: 'test.ARCHIVE'}");
      set.advance(1500);
      assertReports(set, owner, 0);

      insert(set, "ORDERS", 1, 100);
      insert(set, "RETURNS", 1001, 100);
      set.advance(1500);
      assertReports(set, owner, 100);

      owner.ok("admin", "{stopReplication: 'local.REPORT'}");
      owner.kill();
      insert(set, "ORDERS", 101, 10);
      set.advance(15_000);
      assertThat(at(set.ok("admin", REPORT), "unreachable.0.host").string())
          .isEqualTo(owner.toString());
      owner.restart();
      set.advance(5000);
      owner.ok("admin", "{startReplication: 'local.REPORT'}");
      set.advance(100);
      assertThat(owner.documents("local", "REPORT")).hasSize(210);
    }
  }

  @Test
  void aLinkWaitsWhileAMajorityOfItsSetCommitsNothing() {
    try (TwoSets sets = TwoSets.of(1, 2)) {
      mirror(sets);
      TestMember target = sets.b().primary();
      secondary(sets.b()).stallDisk(true);
      for (int i = 0; i < 30; i++) {
        sets.a().ok("test", "{insert: 'c', documents: [{a: '" + "x".repeat(200_000) + "'}]}");
        sets.advance(20);
      }
      sets.advance(6000);
      assertThat(link(target, "error").string()).startsWith("a majority of this set has not");
      assertThat(link(target, "documents").int64()).isBetween(20L, 26L);
      secondary(sets.b()).stallDisk(false);
      sets.advance(5000);
      assertThat(link(sets.b().primary(), "documents").int64()).isEqualTo(30);
    }
  }

  @Test
  void aSilentOriginIsShownAndWaitedFor() {
    try (TwoSets sets = TwoSets.of(1, 1)) {
      mirror(sets);
      sets.advance(1000);
      sets.separate(true);
      insert(sets.a(), "c", 1, 10);
      sets.advance(6000);
      TestMember target = sets.b().primary();
      assertThat(link(target, "lag").isNullish()).isTrue();
      assertThat(link(target, "error").string()).startsWith("the origin does not answer");
      assertThat(at(target.ok("admin", "{replSetHealth: 1}"), "problems.0.problem").string())
          .isEqualTo("linkWaits");
      sets.advance(120_000);
      sets.separate(false);
      sets.advance(5000);
      assertThat(target.documents("test", "c")).hasSize(10);
      assertThat(link(target, "error").string()).isEmpty();
    }
  }

  @Test
  void aLinkLeavesAMemberThatIsCutOffFromItsSet() {
    try (TwoSets sets = TwoSets.of(3, 1)) {
      mirror(sets);
      insert(sets.a(), "c", 1, 10);
      sets.advance(3000);
      sets.a().isolate(sets.a().primary(), true);
      sets.advance(30_000);
      insert(sets.a(), "c", 11, 10);
      assertThat(sets.awaitEqual("test", "c")).hasSize(20);
    }
  }

  @Test
  void healthNamesAMemberWhoseParametersDiffer() {
    try (TestSet set = TestSet.of(3).initiate()) {
      set.advance(3000);
      TestMember odd = secondary(set);
      odd.ok("admin", "{setParameter: 1, clusterReplicationSlaveNum: 2}");
      Doc health = set.ok("admin", "{replSetHealth: 1}");
      assertThat(at(health, "problems").doc().size()).as("%s", health).isOne();
      assertThat(health.toString())
          .contains("parameterDiffers", "clusterReplicationSlaveNum is 2 on " + odd);

      odd.ok("admin", "{setParameter: 1, clusterReplicationSlaveNum: 0}");
      assertThat(set.ok("admin", "{replSetHealth: 1}").toString())
          .doesNotContain("parameterDiffers");
    }
  }

  @Test
  void theParametersOfAnArbiterDoNotCount() {
    try (TestSet set = TestSet.of(3).initiate("arbiterOnly: true")) {
      set.advance(3000);
      set.member(2).ok("admin", "{setParameter: 1, clusterReplicationSlaveNum: 2}");

      for (TestMember member : set.members()) {
        assertThat(member.ok("admin", "{replSetHealth: 1}").toString())
            .doesNotContain("parameterDiffers");
      }
    }
  }

  @Test
  void anOriginForgetsALinkThatIsRemovedAtItsTarget() {
    try (TwoSets sets = TwoSets.of(3, 3)) {
      insert(sets.a(), "c", 1, 1);
      String direct = "tapdb://" + secondary(sets.a()).host() + "/test.c?directConnection=true";
      sets.b().ok("test", "{create: 'promoted', mirror: '" + direct + "'}");
      for (String target : List.of("dropped", "kept")) {
        sets.b()
            .ok("test", "{create: '" + target + "', sources: ['" + sets.a().uri() + "/test.c']}");
      }
      sets.advance(5000);
      assertThat(sets.a().primary().documents("config", "feeds")).hasSize(3);

      sets.b().ok("test", "{collMod: 'promoted', mirror: null}");
      sets.b().ok("test", "{drop: 'dropped'}");
      sets.advance(8000);
      sets.b().ok("admin", "{replSetStepDown: 10, secondaryCatchUpPeriodSecs: 1}");
      sets.advance(20_000);

      assertThat(sets.a().primary().documents("config", "feeds"))
          .singleElement()
          .asString()
          .contains("b/test.kept");
    }
  }

  @Test
  void aUuidThatTwoSetsShareIsACycleOnlyWhileOneReplicatesTheOther() {
    try (TwoSets sets = new TwoSets(1, Map.of("clusterReplicationSlaveNum", "1"), 1, Map.of())) {
      insert(sets.a(), "c", 1, 1);
      insert(sets.a(), "d", 1, 1);
      sets.a().ok("admin", "{setClusterReplication: 'test', enabled: true}");
      sets.b().setParameter("clusterReplicationMasterCtl", "'" + sets.a().primary().host() + "'");
      sets.advance(5000);

      sets.a().ok("test", "{collMod: 'd', sources: ['" + sets.b().uri() + "/test.d']}");
      sets.advance(3000);
      assertThat(link(sets.a().primary(), "failedTask.code").int32()).isEqualTo(5);

      sets.b().ok("admin", "{setClusterReplication: 1, enabled: false}");
      sets.b().ok("test", "{collMod: 'c', sources: ['" + sets.a().uri() + "/test.c']}");
      insert(sets.a(), "c", 2, 1);
      assertThat(sets.awaitEqual("test", "c")).hasSize(2);
    }
  }

  @Test
  void aCycleThroughTwoSetsIsRefused() {
    try (TwoSets sets = TwoSets.of(1, 1)) {
      sets.a().ok("test", "{create: 'A', sources: ['" + sets.b().uri() + "/test.B']}");
      sets.a().ok("test", "{create: 'COPY', mirror: 'A'}");
      sets.advance(100);
      Doc refusal =
          sets.b()
              .primary()
              .run("test", "{create: 'B', mirror: '" + sets.a().uri() + "/test.COPY'}");
      assertThat(refusal.get("code").int32()).isEqualTo(5);
      assertThat(sets.b().ok("admin", REPORT).get("collections").doc().isEmpty()).isTrue();
    }
  }

  @Test
  void aCycleThatIsClosedDuringAPartitionStopsALink() {
    try (TwoSets sets = TwoSets.of(1, 1)) {
      sets.separate(true);
      sets.a().ok("test", "{create: 'A', sources: ['" + sets.b().uri() + "/test.B']}");
      sets.b().ok("test", "{create: 'B', sources: ['" + sets.a().uri() + "/test.A']}");
      sets.separate(false);
      sets.advance(20_000);
      assertThat(sets.a().ok("admin", REPORT).toString() + sets.b().ok("admin", REPORT))
          .contains("STOPPED", "which gets documents from");
    }
  }

  @Test
  void aStoppedLinkStaysStoppedOverAFailoverAndHealthNamesIt() {
    try (TestSet set = TestSet.of(3).initiate()) {
      insert(set, "from", 1, 3);
      set.ok("test", "{insert: 'to', documents: [{_id: 2, mine: true}]}");
      set.ok("test", "{collMod: 'to', sources: ['from']}");
      set.advance(60_000);
      set.primary().kill();
      set.advance(5000);
      Doc health = set.ok("admin", "{replSetHealth: 1}");
      assertThat(health.toString())
          .contains("linkStopped", "test.from to test.to", "task 2 failed");
      set.ok("admin", "{skipReplicationTask: 'test.to', task: 2}");
      String remedy = health.get("problems").doc().documents().getLast().get("command").string();
      set.ok("admin", remedy.replaceFirst("db.adminCommand\\((.*)\\)", "$1"));
      set.advance(100);
      assertThat(set.primary().documents("test", "to")).hasSize(3);
    }
  }

  @Test
  @Tag("full")
  void aFullDiskStopsTheLinkAndNothingIsLost() {
    try (TwoSets sets = TwoSets.of(1, 1)) {
      mirror(sets);
      sets.advance(1000);
      TestMember target = sets.b().primary();
      target.diskIsFull(true);
      for (int i = 0; i < 10; i++) {
        insert(sets.a(), "c", i * 1000, 1000);
        sets.advance(100);
      }
      sets.advance(70_000);
      assertThat(link(target, "state").string()).isEqualTo("STOPPED");
      assertThat(link(target, "failedTask.code").int32()).isEqualTo(14031);
      target.diskIsFull(false);
      sets.advance(5000);
      assertThat(link(target, "state").string()).isEqualTo("STOPPED");
      target.ok("admin", "{startReplication: 'test.c'}");
      assertThat(sets.awaitEqual("test", "c")).hasSize(10_000);
    }
  }

  @Test
  void aRetriedInsertArrivesOnceOverAFailover() {
    try (TestSet set = TestSet.of(3).initiate()) {
      set.ok("test", "{create: 'to', sources: ['from']}");
      String insert =
          "{insert: 'from', documents: [{m: 1}], writeConcern: {w: 'majority'}, txnNumber:"
              + " {$numberLong: '1'}, lsid: {id: {$uuid: '00112233-4455-6677-8899-aabbccddeeff'}}}";
      set.ok("test", insert);
      set.primary().kill();
      set.ok("test", insert);
      set.advance(2000);
      assertThat(set.primary().documents("test", "to")).hasSize(1);
    }
  }
}

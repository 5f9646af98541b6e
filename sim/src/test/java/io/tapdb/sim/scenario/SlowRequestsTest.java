// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Pending.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Goal: health names the cause that is planted in a set, and only while it lasts. */
final class SlowRequestsTest {
  private static final String INSERT = "{insert: 'c', documents: [{}]}";
  private static final String UNREPLICATED = "{insert: 'c', documents: [{}], writeConcern: {w: 1}}";
  private static final String UPDATE = "{update: 'c', updates: [{q: {_id: 1}, u: {$inc: {n: 1}}}]";
  private static final String IN_TRANSACTION =
      ", lsid: {id: {$uuid: '00000000-0000-4000-8000-000000000001'}},"
          + " txnNumber: NumberLong('1'), autocommit: false}";

  private final TestSet set =
      TestSet.of(
          3,
          Map.of(
              "enableTestCommands", "1",
              "flowControlTargetLagSeconds", "2",
              "flowControlMinTicketsPerSecond", "5"));

  private TestMember primary;
  private List<TestMember> secondaries;

  @BeforeEach
  void start() {
    primary = set.initiate().primary();
    secondaries = set.members().stream().filter(each -> each != primary).toList();
    primary.ok("{insert: 'c', documents: [{_id: 1}], writeConcern: {w: 3}}");
    set.members().forEach(each -> each.node().history().resume());
    primary.node().history().keep();
  }

  @AfterEach
  void stop() {
    set.close();
  }

  /** Sends ten requests a second, whether or not they are answered. */
  private void send(TestMember member, String request, int seconds) {
    for (int i = 0; i < 10 * seconds; i++) {
      member.begin("test", request);
      set.advance(100);
    }
  }

  private static Doc health(TestMember member) {
    return member.ok("admin", "{replSetHealth: 1}");
  }

  private static List<Doc> warnings(TestMember member) {
    return health(member).get("warnings").doc().documents();
  }

  private static Doc assertNamed(TestMember member, String bottleneck) {
    List<Doc> warnings = warnings(member);
    assertThat(warnings).hasSize(1);
    Doc finding = warnings.getFirst();
    assertThat(finding.get("bottleneck").string()).as("%s", finding).isEqualTo(bottleneck);
    assertThat(finding.get(bottleneck + "Percent").int32()).as("%s", finding).isGreaterThan(50);
    return finding;
  }

  private void assertGoesAway() {
    send(primary, INSERT, 10);
    set.members().forEach(each -> assertThat(warnings(each)).isEmpty());
  }

  /** Lets the secondaries apply so many writes a second; any number if that is 0. */
  private void throttleSecondaries(int perSecond) {
    String mode = perSecond == 0 ? "'off'" : "'alwaysOn', data: {opsPerSecond: " + perSecond + "}";
    secondaries.forEach(
        each ->
            each.ok(
                "admin", "{configureFailPoint: 'throttleOplogApplication', mode: " + mode + "}"));
  }

  @Test
  void slowDisksAreNamedAlthoughWritesWaitForAMajority() {
    set.members().forEach(each -> each.slowDisk(true));
    send(primary, INSERT, 14);

    Doc finding = assertNamed(primary, "disk");
    assertThat(finding.get("syncMeanMillis").float64()).isBetween(299.0, 302.0);
    assertThat(finding.get("text").string()).contains("a sync takes 300 ms on average");
    Doc samples = primary.ok("admin", "{getHistory: 'samples'}");
    assertThat(at(samples, "series.syncLatency.max").doc().values().getLast().float64())
        .isGreaterThan(200);
    assertThat(at(samples, "series.machine.cpuWaiting").toString()).doesNotContainPattern("\\d");

    set.members().forEach(each -> each.slowDisk(false));
    assertGoesAway();
  }

  @Test
  void slowSecondariesAreNamedByEveryMemberAndTheSetStaysHealthyAndReady() {
    secondaries.forEach(each -> each.slowDisk(true));
    send(primary, INSERT, 14);

    for (TestMember each : set.members()) {
      Doc finding = assertNamed(each, "replication");
      assertThat(finding.get("host").string()).isEqualTo(primary.toString());
      assertThat(finding.has("reportedBy")).isEqualTo(each != primary);
      assertThat(health(each).get("healthy").bool()).isTrue();
      assertThat(each.node().isReady()).isTrue();
    }

    secondaries.forEach(each -> each.slowDisk(false));
    assertGoesAway();
  }

  @Test
  void readsThatWaitForALaggingMemberWaitForReplication() {
    TestMember behind = secondaries.getFirst();
    behind.ok("admin", "{fsync: 1, lock: true}");
    Value written = at(primary.ok(INSERT), "opTime.ts");
    send(
        behind,
        "{find: 'c', maxTimeMS: 700, $readPreference: {mode: 'nearest'},"
            + " readConcern: {afterClusterTime: "
            + Json.write(written)
            + "}}",
        10);

    assertThat(assertNamed(behind, "replication").get("text").string()).contains(" reads in ");
    assertThat(warnings(primary)).isEmpty();

    behind.ok("admin", "{fsyncUnlock: 1}");
    assertGoesAway();
  }

  @Test
  void flowControlIsNamed() {
    throttleSecondaries(2);
    send(primary, UNREPLICATED, 25);

    assertNamed(primary, "flowControl");

    throttleSecondaries(0);
    set.advance(20_000);
    assertGoesAway();
  }

  @Test
  void aTransactionThatIsLeftOpenIsNamedWithACommandThatShowsIt() {
    primary.ok(UPDATE + ", startTransaction: true" + IN_TRANSACTION);
    send(primary, UPDATE + "}", 10);

    String line = assertNamed(primary, "conflicts").get("command").string();
    String command = line.replaceFirst("db.currentOp\\(\\{(.*)\\}\\).*", "{currentOp: 1, $1}");
    assertThat(primary.ok("admin", command).get("inprog").doc().size()).isOne();

    primary.ok("admin", "{abortTransaction: 1" + IN_TRANSACTION);
    set.advance(2000);
    assertNamed(primary, "conflicts");
    assertGoesAway();
  }

  @Test
  void writesThatGiveUpWaitingForATransactionCountToo() {
    primary.ok(UPDATE + ", startTransaction: true" + IN_TRANSACTION);
    send(primary, UPDATE + ", maxTimeMS: 300}", 10);

    assertNamed(primary, "conflicts");
  }

  @Test
  void changeStreamsAndTailingCursorsWaitOnPurpose() {
    primary.ok("{create: 'log', capped: true, size: 100000}");
    primary.ok("{insert: 'log', documents: [{}]}");
    List<String> getMores = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      getMores.add(getMore("c", "{aggregate: 'c', pipeline: [{$changeStream: {}}], cursor: {}}"));
      getMores.add(getMore("log", "{find: 'log', tailable: true, awaitData: true}"));
    }

    for (int round = 0; round < 8; round++) {
      List<Pending> waiting = getMores.stream().map(each -> primary.begin("test", each)).toList();
      set.advance(1400);
      assertThat(waiting).noneMatch(Pending::isDone);
      set.advance(200);
      assertThat(warnings(primary)).isEmpty();
    }
    assertThat(at(primary.ok("{serverStatus: 1}"), "slowRequests.count").int64()).isZero();
  }

  private String getMore(String collection, String opening) {
    long id = at(primary.ok(opening), "cursor.id").int64();
    return "{getMore: NumberLong('" + id + "'), collection: '" + collection + "', maxTimeMS: 1500}";
  }
}

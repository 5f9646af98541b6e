// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Comparing.SMALL_RANGES;
import static io.tapdb.sim.scenario.Comparing.begin;
import static io.tapdb.sim.scenario.Comparing.compare;
import static io.tapdb.sim.scenario.Comparing.end;
import static io.tapdb.sim.scenario.Comparing.fill;
import static io.tapdb.sim.scenario.Comparing.filled;
import static io.tapdb.sim.scenario.Comparing.flush;
import static io.tapdb.sim.scenario.Comparing.health;
import static io.tapdb.sim.scenario.Comparing.insert;
import static io.tapdb.sim.scenario.Comparing.isRunning;
import static io.tapdb.sim.scenario.Comparing.leftOutOfEqual;
import static io.tapdb.sim.scenario.Comparing.secondary;
import static io.tapdb.sim.scenario.Pending.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.compare.Comparison;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: comparing members that hold the same history raises no alarm, and says what it left out.
 */
@Tag("full")
class ComparedEqualMembersTest {
  private static final String MEASUREMENT =
      "{_id: #, t: {$date: {$numberLong: '#000'}}, m: 'a', v: #.5}";

  private static void assertWhollyEqual(TestSet set) {
    assertThat(leftOutOfEqual(set, compare(set))).isEmpty();
  }

  @Test
  void aPassComesOnceADayButNotInTheFirstMinutes() {
    try (TestSet set = filled(2, "")) {
      TestMember primary = set.primary();
      set.advance(570_000);
      assertThat(set.sent(primary, Comparison.RANGE_COMMAND)).isZero();
      assertThat(set.sent(primary, Comparison.RESULTS_COMMAND)).isZero();
      set.advance(60_000);
      // documents, their keys in two indexes, and the collection; three of the feature level
      assertThat(at(health(secondary(set)), "comparison.last.entries").int64()).isEqualTo(304);
      long sent = set.sent(primary, Comparison.RANGE_COMMAND);
      set.advance(60_000);
      assertThat(set.sent(primary, Comparison.RANGE_COMMAND)).isEqualTo(sent);
      assertThat(leftOutOfEqual(set, health(primary))).isEmpty();
    }
  }

  @Test
  void onlyThePrimaryBeginsAndEndsAPassWhichWritesNothing() {
    try (TestSet set = filled(3, "")) {
      set.setParameter("writePeriodicNoops", "false");
      assertThat(secondary(set).run("admin", "{replSetCompare: 1}").get("code").int32())
          .isEqualTo(10107);
      OpTime last = set.primary().last();
      begin(set);
      set.advance(500);
      set.ok("admin", "{replSetCompare: false}");
      set.advance(10_000);
      assertThat(health(set.primary()).get("comparison").toString())
          .doesNotContain("running", "last");
      assertWhollyEqual(set);
      assertThat(set.primary().last()).isEqualTo(last);
    }
  }

  @Test
  void everyKindOfCollectionIsEqualHoweverTheMembersHaveFlushed() {
    try (TestSet set = filled(3, "")) {
      set.ok("test", "{create: 'capped', capped: true, size: 4096, max: 20}");
      set.ok("test", "{create: 'clustered', clusteredIndex: {key: {_id: 1}, unique: true}}");
      set.ok("test", "{create: 'series', timeseries: {timeField: 't', metaField: 'm'}}");
      set.ok("test", "{createIndexes: 'series', indexes: [{key: {v: 1}, name: 'v'}]}");
      set.ok("test", "{create: 'view', viewOn: 'c', pipeline: []}");
      set.ok(
          "test",
          """
          {createIndexes: 'c', indexes: [{key: {v: 'text'}, name: 'text'}, {key: {'$**': 1}, name: 'all'},
            {key: {k: 'hashed'}, name: 'hashed'}, {key: {v: 1}, name: 'fr', collation: {locale: 'fr'}}]}""");
      for (int round = 0; round < 3; round++) {
        insert(set, "capped", round * 15, 15, "{_id: #}");
        insert(set, "clustered", round * 15, 15, "{_id: -#}");
        insert(set, "series", round * 20 + 1, 20, MEASUREMENT);
        set.ok("test", "{delete: 'series', deletes: [{q: {v: " + (round + 2) + ".5}, limit: 0}]}");
        flush(set, set.member(round));
      }
      assertWhollyEqual(set);
    }
  }

  @Test
  void updatesLeaveTheSameBytesAsTheirLoggedDiffs() {
    try (TestSet set = filled(3, "")) {
      insert(set, "d", 0, 3, "{_id: #, a: 1, b: [1, 2.0, {c: 3}], z: '" + "z".repeat(3000) + "'}");
      set.ok("test", "{createIndexes: 'd', indexes: [{key: {a: 1, b: 1}, name: 'ab'}]}");
      flush(set, secondary(set));
      for (String update :
          List.of(
              "{$set: {a: 1.0, y: 1, x: 2, 'b.7': -0.0}}",
              "{$rename: {y: 'w'}, $currentDate: {now: {$type: 'timestamp'}}}",
              "[{$replaceWith: {z: '$z', _id: '$_id', b: '$b', a: {$rand: {}}}}]",
              "{$pull: {b: 2}, $set: {a: {$numberDecimal: '1.00'}}}")) {
        set.ok("test", "{update: 'd', updates: [{q: {}, u: " + update + ", multi: true}]}");
      }
      assertWhollyEqual(set);
    }
  }

  @Test
  void localDataAndOpenTransactionsAreNotCompared() {
    try (TestSet set = filled(3, "")) {
      secondary(set).ok("local", "{insert: 'own', documents: [{_id: 1}]}");
      set.ok("test", "{profile: 2}");
      String session =
          ", lsid: {id: {$uuid: '00000000-0000-4000-8000-000000000001'}}, txnNumber: {$numberLong: '1'}, autocommit: false";
      set.ok(
          "test",
          "{delete: 'c', deletes: [{q: {_id: {$gt: 5}}, limit: 0}], startTransaction: true"
              + session
              + "}");
      assertWhollyEqual(set);
      begin(set);
      set.advance(500);
      set.ok("admin", "{commitTransaction: 1" + session + "}");
      assertThat(leftOutOfEqual(set, end(set))).isEmpty();
    }
  }

  @Test
  void documentsMayExpireAndChangeDuringAPass() {
    try (TestSet set = filled(3, "")) {
      set.ok(
          "test",
          "{createIndexes: 'e', indexes: [{key: {t: 1}, name: 't', expireAfterSeconds: 0}]}");
      set.ok(
          "test",
          "{create: 's', timeseries: {timeField: 't', metaField: 'm'}, expireAfterSeconds: 1}");
      set.setParameter("ttlMonitorSleepSecs", "1");
      set.advance(60_000);
      begin(set);
      for (int round = 1; isRunning(set); round++) {
        insert(set, "e", round * 10, 10, MEASUREMENT);
        insert(set, "s", round * 10, 10, MEASUREMENT);
        set.ok(
            "test",
            "{update: 'c', updates: [{q: {}, u: {$set: {k: 'a" + round + "'}}, multi: true}]}");
        flush(set, set.member(round % 3));
      }
      assertThat(leftOutOfEqual(set, end(set))).isEmpty();
      assertThat(
              at(set.ok("admin", "{serverStatus: 1}"), "metrics.ttl.deletedDocuments").toString())
          .isNotEqualTo("0");
    }
  }

  @Test
  void collectionsAndIndexesMayComeGoAndBeRenamedDuringAPass() {
    try (TestSet set = filled(3, "")) {
      List<String> changes =
          List.of(
              "{createIndexes: 'c', indexes: [{key: {v: 1}, name: 'v'}]}",
              "{renameCollection: 'test.c', to: 'test.a'}",
              "{dropIndexes: 'a', index: 'k'}",
              "{createIndexes: 'a', indexes: [{key: {k: -1}, name: 'k'}]}",
              "{aggregate: 'a', pipeline: [{$out: 'c'}], cursor: {}}",
              "{drop: 'a'}");
      for (int round = 0; round < 2; round++) {
        for (String change : changes) {
          begin(set);
          set.advance(700 + round * 2200L);
          set.ok(change.startsWith("{rename") ? "admin" : "test", change);
          assertThat(leftOutOfEqual(set, end(set))).isEmpty();
        }
        set.ok("test", "{createIndexes: 'c', indexes: [{key: {k: 1}, name: 'k'}]}");
      }
    }
  }

  @Test
  void aNewPrimaryGoesOnWithThePassWhileTheOldOneRollsBack() {
    try (TestSet set = filled(3, "")) {
      set.setParameter("comparisonIntervalSecs", "30");
      set.advance(40_000);
      TestMember old = set.primary();
      long before = at(health(old), "comparison.last.begun").int64();
      begin(set);
      set.advance(500);
      set.isolate(old, true);
      old.ok("{update: 'c', updates: [{q: {}, u: {k: 'lost'}}], writeConcern: {w: 1}}");
      set.until(() -> set.writable().filter(each -> !each.equals(old)).isPresent(), 30_000);
      set.advance(1500);
      set.isolate(old, false);
      Doc health = end(set);
      leftOutOfEqual(set, health);
      assertThat(at(health, "comparison.last.begun").int64()).isGreaterThan(before);
      assertThat(set.primary().events())
          .anyMatch(each -> each.attributes().get("resumed").sameBytes(Value.TRUE));
      set.until(() -> !old.rolledBack().isEmpty(), 30_000);
      set.advance(5000);
      assertWhollyEqual(set);
    }
  }

  @Test
  void aPassOutlastsAStepDownThatFails() {
    try (TestSet set = filled(2, "priority: 0")) {
      begin(set);
      set.advance(500);
      Doc reply = set.primary().run("admin", "{replSetStepDown: 5, secondaryCatchUpPeriodSecs: 1}");
      assertThat(reply.get("code").int32()).isEqualTo(262);
      assertThat(leftOutOfEqual(set, end(set))).isEmpty();
    }
  }

  /** Why a member refuses a request for the state after that entry; empty if it answers. */
  private static String refusal(TestMember member, String setName, OpTime at, Doc table) {
    DocWriter request = new DocWriter().open(Comparison.RANGE_COMMAND).copyAll(table);
    request.put("set", setName).put("ts", at.timestamp()).put("t", at.term()).put("bytes", 1L);
    return member
        .node()
        .comparison()
        .answer(request.close().build(), Operation.UNSTOPPABLE)
        .build()
        .get("refusal")
        .string();
  }

  private static String identity(TestSet set) {
    return "rs0 "
        + set.primary()
            .node()
            .membership()
            .view()
            .config()
            .orElseThrow()
            .settings()
            .replicaSetId()
            .orElseThrow()
            .toHexString();
  }

  @Test
  void aMemberWithAnotherHistoryDoesNotAnswer() {
    try (TestSet set = filled(3, "")) {
      TestMember member = secondary(set);
      OpTime last = member.applied();
      OpTime other = new OpTime(last.timestamp(), last.term() + 1);
      assertThat(refusal(member, identity(set), last, Doc.EMPTY)).isEmpty();
      assertThat(refusal(member, identity(set), other, Doc.EMPTY)).contains("oplog");
      assertThat(refusal(member, "rs0", last, Doc.EMPTY)).contains("another set");
      for (String malformed :
          List.of("{_replSetCompareRange: 1}", "{_replSetCompareResults: {term: 'a'}}")) {
        assertThat(member.run("admin", malformed).get("code").int32()).isEqualTo(2);
      }
    }
  }

  @Test
  void anIndexIsLeftOutWhileItIsBuilt() {
    try (TestSet set = filled(3, "")) {
      TestMember primary = set.primary();
      Namespace name = new Namespace("test", "c");
      Supplier<CollectionEntry> entry =
          () -> primary.node().data().engine().listings().catalog(name).find(name);
      Pending build =
          primary.begin("test", "{createIndexes: 'c', indexes: [{key: {v: 1}, name: 'v'}]}");
      set.stopWhen(() -> entry.get().index("v") != null, 1000);
      OpTime begun = primary.applied();
      set.until(build::isDone, 1000);
      set.advance(100);
      Doc index = new DocWriter().put("uuid", entry.get().uuidValue()).put("index", "v").build();
      for (TestMember each : set.members()) {
        assertThat(refusal(each, identity(set), begun, index)).contains("being built");
      }
      assertWhollyEqual(set);
    }
  }

  @Test
  void aRangeDoesNotEndAtALongKey() {
    try (TestSet set = filled(2, "")) {
      insert(set, "c", 100, 3, "{_id: #, k: '" + "k".repeat(70_000) + "#'}");
      assertThat(at(compare(set), "comparison.last.entries").int64()).isEqualTo(313);
    }
  }

  @Test
  void aMemberThatCopiesItsDataIsLeftOutUntilItHasThem() {
    try (TestSet set = filled(3, "")) {
      TestMember member = secondary(set);
      begin(set);
      set.advance(500);
      member.wipe();
      set.advance(500);
      member.restart();
      assertThat(leftOutOfEqual(set, end(set)))
          .isNotEmpty()
          .allMatch(gap -> gap.startsWith(member + " "));
      set.advance(10_000);
      assertWhollyEqual(set);
    }
  }

  @Test
  void aMemberThatLacksDocumentsInMemoryIsLeftOutOfThem() {
    try (TestSet set = filled(3, "")) {
      set.ok("test", "{create: 'm', storage: 'memory'}");
      insert(set, "m", 0, 30, "{_id: #}");
      TestMember member = secondary(set);
      flush(set, member);
      String refill =
          "{configureFailPoint: 'failCommand', data: {failCommands: ['_memoryDocuments'], errorCode: 2}, mode: ";
      set.members().forEach(each -> each.ok("admin", refill + "'alwaysOn'}"));
      member.kill();
      member.restart();
      set.advance(5000);
      assertThat(leftOutOfEqual(set, compare(set)))
          .containsExactly(member + " it has not got the documents in memory back yet");
      set.members().forEach(each -> each.ok("admin", refill + "'off'}"));
      set.advance(1000);
      assertWhollyEqual(set);
    }
  }

  @Test
  void anOlderVersionIsAskedOnce() {
    try (TestSet set =
        fill(TestSet.of(2, SMALL_RANGES).atLevelZero().initiate("priority: 0, votes: 0"))) {
      TestMember old = set.member(1);
      old.restartKnowing(0);
      set.advance(5000);
      assertThat(leftOutOfEqual(set, compare(set)))
          .containsExactly(old + " it runs a version before 0.8.0");
      assertThat(set.sent(set.primary(), Comparison.RANGE_COMMAND)).isEqualTo(1);
      assertThat(health(set.primary()).get("healthy").bool()).isTrue();
      assertThat(at(health(set.primary()), "comparison.last.entries").int64()).isZero();
    }
  }

  @Test
  void aDelayedMemberIsLeftOutAndAnArbiterHasNothing() {
    try (TestSet set = filled(3, "priority: 0, secondaryDelaySecs: 3600")) {
      assertThat(leftOutOfEqual(set, compare(set))).contains(set.member(2) + " it is delayed");
    }
    try (TestSet set = filled(3, "arbiterOnly: true")) {
      assertWhollyEqual(set);
    }
  }

  @Test
  void aMemberThatLagsIsWaitedForButNotLong() {
    try (TestSet set = filled(3, "")) {
      TestMember slow = secondary(set);
      String delay =
          "{configureFailPoint: 'delayReplication', mode: 'alwaysOn', data: {millis: %d}}";
      slow.ok("admin", delay.formatted(2000));
      insert(set, "c", 100, 1, "{_id: #}");
      assertWhollyEqual(set);
      slow.ok("admin", delay.formatted(25_000));
      insert(set, "c", 101, 1, "{_id: #}");
      assertThat(leftOutOfEqual(set, compare(set))).contains(slow + " it lags");
    }
  }

  @Test
  void whatALinkCopiesIsEqual() {
    try (TwoSets sets = new TwoSets(1, Map.of(), 3, SMALL_RANGES)) {
      insert(sets.a(), "c", 0, 100, "{_id: #}");
      sets.b().ok("test", "{create: 'c', mirror: '" + sets.a().uri() + "/test.c'}");
      sets.advance(3000);
      begin(sets.b());
      insert(sets.a(), "c", 100, 100, "{_id: #}");
      assertThat(leftOutOfEqual(sets.b(), end(sets.b()))).isEmpty();
      assertThat(sets.awaitEqual("test", "c")).hasSize(200);
    }
  }
}

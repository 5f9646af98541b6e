// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Clusters.fill;
import static io.tapdb.sim.scenario.Clusters.list;
import static io.tapdb.sim.scenario.Clusters.number;
import static io.tapdb.sim.scenario.Clusters.status;
import static io.tapdb.sim.scenario.Clusters.turn;
import static io.tapdb.sim.scenario.Pending.at;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.testkit.Soak;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each change arrives once and in order under load; every case has a short and a soak form. */
class LinksUnderLoadTest {
  private static final String REPORT = "{replicationReport: 1}";
  private static final int ROUNDS = 10;
  private static final int BATCH = 1000;

  private static String array(int first, int count, IntFunction<String> item) {
    return IntStream.range(first, first + count).mapToObj(item).collect(joining(", ", "[", "]"));
  }

  private static void insert(TestSet set, int first, int count) {
    for (int done = 0; done < count; done += BATCH) {
      String documents =
          array(first + done, Math.min(BATCH, count - done), id -> "{_id: " + id + "}");
      set.ok("test", "{insert: 'c', documents: " + documents + ", writeConcern: {w: 'majority'}}");
    }
  }

  @Test
  void nothingIsLostOrRepeatedWhenThePrimariesOfBothSetsFail() {
    mirrorThroughKills(3000);
  }

  @Test
  @Tag("soak")
  void nothingIsLostOrRepeatedAtFullSize() {
    mirrorThroughKills(10_000);
  }

  private static void mirrorThroughKills(int inserts) {
    try (TwoSets sets = TwoSets.of(3, 3)) {
      sets.a().ok("test", "{create: 'c'}");
      sets.b().ok("test", "{create: 'c', mirror: '" + sets.a().uri() + "/test.c'}");
      sets.b().ok("test", "{create: 'all', sources: [{from: 'c', ids: 'tag'}]}");
      for (int round = 0; round < ROUNDS; round++) {
        insert(sets.a(), round * inserts / ROUNDS, inserts / ROUNDS);
        TestMember killed = (round % 2 == 0 ? sets.a() : sets.b()).primary();
        sets.advance(round % 4);
        killed.kill();
        sets.advance(3000);
        killed.restart();
        sets.advance(3000);
      }
      assertThat(sets.awaitEqual("test", "c")).hasSize(inserts);
      sets.advance(2000);
      Doc report = sets.b().ok("admin", REPORT);
      assertThat(at(report, "links.0.documents").int64()).isEqualTo(inserts);
      assertThat(at(report, "links.1.documents").int64()).isEqualTo(inserts);
      assertThat(at(sets.a().ok("admin", REPORT), "readers.0.name").string()).isEqualTo("b/test.c");
    }
  }

  @Test
  void aPrimaryThatStepsDownWritesEachDocumentOnce() {
    gatherThroughStepDowns(3000);
  }

  @Test
  @Tag("soak")
  void aPrimaryThatStepsDownAtFullSize() {
    gatherThroughStepDowns(Soak.scale(50_000, 10_000));
  }

  private static void gatherThroughStepDowns(int inserts) {
    try (TwoSets sets = TwoSets.of(1, 3)) {
      sets.b().ok("test", "{create: 'c', sources: ['" + sets.a().uri() + "/test.c']}");
      for (int round = 0; round < ROUNDS; round++) {
        insert(sets.a(), round * inserts / ROUNDS, inserts / ROUNDS);
        sets.b().ok("admin", "{replSetStepDown: 2, secondaryCatchUpPeriodSecs: 1}");
        sets.advance(1500);
      }
      assertThat(sets.awaitEqual("test", "c")).hasSize(inserts);
      assertThat(at(sets.b().ok("admin", REPORT), "links.0.documents").int64()).isEqualTo(inserts);
    }
  }

  @Test
  @Tag("full")
  void eachTaskIsAppliedOnceWhilePrimariesAreKilled() {
    replicateThroughKills(4000);
  }

  @Test
  @Tag("soak")
  void eachTaskIsAppliedOnceAtFullSize() {
    replicateThroughKills(Soak.scale(200_000, 20_000));
  }

  private static void replicateThroughKills(int operations) {
    try (Clusters clusters = new Clusters(3, 3)) {
      TestSet a = clusters.origin;
      turn(a, "db", true);
      fill(a, "db.counter", 0, 0);
      NavigableMap<Long, Long> tasks = new TreeMap<>();
      for (int round = 0; round < ROUNDS; round++) {
        mix(a, round, operations / ROUNDS);
        clusters.advance(round % 4);
        TestMember killed = (round % 2 == 0 ? a : clusters.replica).primary();
        killed.kill();
        clusters.advance(2000);
        killed.restart();
        noteTasks(clusters.replica, tasks);
      }
      clusters.awaitEqual("db");
      assertThat(clusters.replica.primary().documents("db", "counter").getFirst())
          .contains("\"n\": " + operations / 4);
      noteTasks(clusters.replica, tasks);
      long last = number(status(clusters.replica), "lastFinishedTaskId");
      assertThat(tasks.values())
          .containsExactlyElementsOf(LongStream.rangeClosed(1, last).boxed().toList());
    }
  }

  /** Of that many operations 70 % are inserts, 25 % updates of the counter, and 5 % deletes. */
  private static void mix(TestSet set, int round, int operations) {
    int first = round * operations;
    fill(set, "db.c", first, first + operations * 7 / 10 - 1);
    String update =
        "{q: {_id: 0}, u: {$push: {rounds: {$each: [" + round + "], $slice: -5}}, $inc: {n: 1}}}";
    set.ok("db", "{update: 'counter', updates: " + array(0, operations / 4, any -> update) + "}");
    String deletes = array(first, operations / 20, id -> "{q: {_id: " + id + "}, limit: 1}");
    set.ok("db", "{delete: 'c', deletes: " + deletes + "}");
  }

  /** Keeps the task numbers in the oplog by their timestamps, since the oplog drops old entries. */
  private static void noteTasks(TestSet set, NavigableMap<Long, Long> tasks) {
    String find =
        "{find: 'oplog.rs', filter: {'from.set.task': {$gt: 0}}, projection: {ts: 1, from: 1},"
            + " batchSize: 999999}";
    List<Doc> entries = list(set.ok("local", find).get("cursor").doc(), "firstBatch");
    if (!entries.isEmpty()) {
      // some that were noted before may have been rolled back
      tasks.tailMap(entries.getFirst().get("ts").int64()).clear();
    }
    entries.forEach(
        entry -> tasks.put(entry.get("ts").int64(), Numbers.toLong(at(entry, "from.set.task"))));
  }

  @Test
  void updatesOfOneDocumentKeepTheirOrderAmongInserts() {
    interleave(100, 2000);
  }

  @Test
  @Tag("soak")
  void updatesKeepTheirOrderAtFullSize() {
    interleave(1000, 80_000);
  }

  private static void interleave(int updates, int inserts) {
    try (Clusters clusters = new Clusters(1, 1)) {
      TestSet a = clusters.origin;
      turn(a, "db", true);
      fill(a, "db.counter", 0, 0);
      clusters.awaitEqual("db");
      String watch = "{aggregate: 'counter', pipeline: [{$changeStream: {}}], cursor: {}}";
      long cursor = at(clusters.replica.ok("db", watch), "cursor.id").int64();
      List<Long> seen = new ArrayList<>();
      int each = inserts / updates;
      for (int i = 0; i < updates; i++) {
        fill(a, "db.c", i * each, (i + 1) * each - 1);
        a.ok("db", "{update: 'counter', updates: [{q: {_id: 0}, u: {$inc: {n: 1}}}]}");
        if (i % 100 == 99) {
          clusters.advance(100);
          seen.addAll(counted(clusters.replica, cursor));
        }
      }
      clusters.awaitEqual("db");
      seen.addAll(counted(clusters.replica, cursor));

      assertThat(seen).isEqualTo(LongStream.rangeClosed(1, updates).boxed().toList());
      assertThat(Clusters.count(clusters.replica, "db", "c")).isEqualTo(inserts);
    }
  }

  /** The values of the counter in the next batch of a change stream. */
  private static List<Long> counted(TestSet set, long cursor) {
    String more = "{getMore: NumberLong('" + cursor + "'), collection: 'counter', maxTimeMS: 10}";
    return list(set.ok("db", more).get("cursor").doc(), "nextBatch").stream()
        .map(event -> Numbers.toLong(at(event, "updateDescription.updatedFields.n")))
        .toList();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.link.LinkCounts;
import io.tapdb.engine.link.LinkId;
import io.tapdb.engine.link.LinkMark;
import io.tapdb.engine.link.LinkPosition;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.link.LinkRows;
import io.tapdb.engine.link.LinkState;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.write.Author;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.Transaction;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.engine.write.WriteTask;
import io.tapdb.oplog.OpTime;
import io.tapdb.testkit.Mutant;
import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A link applies each change of its origin once and in order, wherever the target's log is cut and
 * however often a batch comes.
 */
class LinkTest {
  private static final String UNIQUE = "{key: {u: 1}, unique: true, sparse: true}";

  private static void write(TestEngine origin, RandomGenerator random) {
    String id = "{_id: " + random.nextInt(25) + "}";
    String unique = "u: " + random.nextInt(12);
    try {
      switch (random.nextInt(8)) {
        case 0, 1, 2 ->
            origin.insertUnordered(id, "{_id: " + random.nextInt(25) + ", " + unique + "}");
        case 3 -> origin.update(id, "{$set: {" + unique + "}}", false, false);
        case 4 -> origin.update("{}", "{$inc: {n: 1}}", true, false);
        case 5 -> origin.update(id, "{" + unique + "}", false, true);
        default -> origin.delete(id, false);
      }
    } catch (TapdbException refused) {
      assertThat(refused.code()).isEqualTo(ErrorCode.DUPLICATE_KEY);
    }
  }

  private static void transaction(TestEngine origin, RandomGenerator random) {
    Transaction open = origin.begin(SessionId.of(new UUID(random.nextLong(), 1)), 1);
    origin.in(open);
    String id = "{_id: " + (100 + random.nextInt(1 << 20)) + "}";
    origin.insert(id);
    origin.update(id, "{$set: {t: 1}}", false, false);
    origin.delete("{_id: " + random.nextInt(25) + "}", false);
    origin.in(null).commit(open);
  }

  private static TestLink mirror(RandomGenerator random) {
    TestLink link = TestLink.of("{}", "{mirror: 'origin.c'}");
    link.origin.createIndex(UNIQUE);
    link.target.createIndex(UNIQUE);
    link.round = 1 + random.nextInt(5);
    for (int i = 0; i < 15; i++) {
      write(link.origin, random);
    }
    return link;
  }

  /** What the target has of the copied ids is the origin at the position in its row. */
  private static void assertCopyIsHistory(TestLink link) {
    LinkPosition position = link.row().position();
    NavigableMap<Long, String> expected = new TreeMap<>();
    link.originAt(position.at())
        .headMap(position.copiedTo(), true)
        .forEach((id, document) -> expected.put(id, document.toString()));
    assertThat(TestLink.records(link.target).headMap(position.copiedTo(), true))
        .isEqualTo(expected);
    assertThat(link.target.problems()).isEmpty();
  }

  private static void step(TestLink link, List<OriginBatch> sent, RandomGenerator random) {
    switch (random.nextInt(12)) {
      case 0, 1, 2, 3 -> write(link.origin, random);
      case 4 -> transaction(link.origin, random);
      case 5 -> sent.add(link.batch(random.nextBoolean()));
      case 6 -> {
        if (random.nextInt(4) == 0) {
          link.edit(LinkRow::comparingAgain);
        }
      }
      case 7, 8 -> {
        if (!sent.isEmpty()) {
          assertThat(link.task(sent.get(random.nextInt(sent.size()))).failure()).isNull();
        }
      }
      default -> {
        sent.add(link.batch(random.nextInt(3) == 0));
        assertThat(link.task(sent.getLast()).status())
            .isIn(TaskOutcome.Status.DONE, TaskOutcome.Status.MORE, TaskOutcome.Status.DIFFERS);
      }
    }
  }

  @Test
  @Tag("full")
  void oldRepeatedAndOverlappingBatchesNeverBreakTheCopy() {
    Seeds.forEach(
        40,
        random -> {
          TestLink link = mirror(random);
          int defined = link.target.log.size();
          List<OriginBatch> sent = new ArrayList<>();
          for (int i = 0; i < 80; i++) {
            step(link, sent, random);
            if (random.nextInt(15) == 0) {
              link.target.crash(random.nextInt(defined, link.target.log.size() + 1));
            } else if (random.nextInt(30) == 0) {
              link.target.flushAll();
              defined = link.target.log.size();
            }
            assertCopyIsHistory(link);
          }
          link.catchUp();
          assertThat(TestLink.records(link.target)).isEqualTo(TestLink.records(link.origin));
        });
  }

  @Test
  void logCutBehindEveryEntryGoesOnWithoutLossOrRepetition() {
    Seeds.forEach(
        5,
        random -> {
          TestLink link = mirror(random);
          int defined = link.target.log.size();
          List<OriginBatch> sent = new ArrayList<>();
          for (int i = 0; i < 50; i++) {
            step(link, sent, random);
          }
          for (int kept = defined; kept <= link.target.log.size(); kept++) {
            TestEngine successor = TestLink.engine();
            successor.follow();
            successor.applyAll(List.copyOf(link.target.log.subList(0, kept)));
            TestLink next = new TestLink(link.origin, successor, link.link);
            Doc followed = next.row().encode();
            successor.crash(kept);
            assertThat(next.row().encode().toString()).isEqualTo(followed.toString());
            assertCopyIsHistory(next);
            successor.lead(2);
            next.catchUp();
            assertThat(TestLink.records(successor)).isEqualTo(TestLink.records(link.origin));
          }
        });
  }

  @Test
  void twoRunnersWithTheSameBatchWriteItOnce() {
    TestLink link = TestLink.of("{}", "{sources: [{from: 'origin.c', replace: true}]}");
    link.catchUp();
    link.origin.insert("{_id: 1}");
    OriginBatch batch = link.batch();
    int[] plans = {0};
    WriteTask<TaskOutcome> late =
        view -> {
          LinkRow row = LinkRows.read(view.snapshot(), link.link.id());
          PlanBuilder plan = new PlanBuilder(view, Author.LINK);
          plan.advance(LinkMark.between(row, row.afterTask(LinkCounts.NONE)));
          if (plans[0]++ == 0) {
            link.task(batch);
          }
          return new WriteTask.Planned<>(plan.build(), null);
        };
    link.target.await(
        (WriteListener<TaskOutcome> l) ->
            link.target.engine().links().submit(link.link.id(), late, l));
    int entries = link.target.log.size();

    assertThat(link.task(batch).status()).isEqualTo(TaskOutcome.Status.DONE);
    assertThat(plans[0]).isEqualTo(2);
    assertThat(link.row().task()).isEqualTo(2);
    assertThat(link.target.log).hasSize(entries);
  }

  @Test
  void taskIsOneEntryOfAtMostAThousandChangesButATransactionStaysWhole() {
    TestLink link = TestLink.of("{}", "{mirror: 'origin.c'}");
    link.catchUp();
    link.origin.insert(documents(0, 1200));
    Transaction open = link.origin.begin(SessionId.of(new UUID(1, 1)), 1);
    link.origin.in(open).insert(documents(1200, 2700));
    link.origin.in(null).commit(open);
    int entries = link.target.log.size();
    OriginBatch batch = link.batch();

    List<TaskOutcome> tasks = List.of(link.task(batch), link.task(batch), link.task(batch));

    assertThat(tasks).extracting(TaskOutcome::operations).containsExactly(1000, 200, 1500);
    assertThat(tasks).extracting(task -> task.row().task()).containsExactly(1L, 2L, 3L);
    assertThat(tasks.getLast().status()).isEqualTo(TaskOutcome.Status.DONE);
    assertThat(link.target.log).hasSize(entries + 3);
    assertThat(new Doc(link.target.log.getLast().entry()).has("lsid")).isFalse();
  }

  private static List<Doc> documents(int from, int to) {
    return IntStream.range(from, to)
        .mapToObj(id -> new DocWriter().put("_id", id).build())
        .toList();
  }

  @Test
  void batchAfterAGapOrOfAnotherOriginOrForAStoppedLinkWritesNothing() {
    TestLink link = TestLink.of("{}", "{mirror: 'origin.c'}");
    link.catchUp();
    link.origin.insert("{_id: 1}");
    OriginBatch first = link.batch();
    link.origin.insert("{_id: 2}");
    OriginBatch both = link.batch();
    OriginBatch second =
        new OriginBatch(
            both.origin(), 0, first.end(), both.entries().subList(1, 2), both.upTo(), null);
    OriginBatch foreign =
        new OriginBatch(new UUID(1, 2), 0, both.after(), both.entries(), both.upTo(), null);

    assertThat(link.task(second).status()).isEqualTo(TaskOutcome.Status.GAP);
    assertThat(link.task(foreign).status()).isEqualTo(TaskOutcome.Status.GAP);
    link.edit(row -> row.withState(LinkState.DISABLED));
    assertThat(link.task(both).status()).isEqualTo(TaskOutcome.Status.HALTED);
    assertThat(link.target.find("{}")).isEmpty();
  }

  @Test
  void markOfThisVersionStaysReadable() {
    Doc stored =
        Json.parse(
            """
            {v: 1, l: 'cluster', set: {_id: 'cluster', origin: null,
              ts: {$timestamp: {t: 1700000000, i: 7}}, t: {$numberLong: '3'},
              copiedTo: {$numberLong: '40'}, floor: {$numberLong: '2'}, found: {$numberLong: '4'},
              comparing: true, task: {$numberLong: '938'}, state: 'STOPPED',
              counts: {documents: {$numberLong: '5'}, bytes: {$numberLong: '6'},
                missed: {$numberLong: '7'}, differed: {$numberLong: '8'},
                lastRecordId: {$numberLong: '9'}, lastWrite: {$date: '1970-01-01T00:00:01Z'}},
              skipped: [], notes: {}}}
            """);
    LinkRow row =
        new LinkRow(
            LinkId.of("cluster"),
            null,
            new LinkPosition(OpTime.of(1_700_000_000, 7, 3), 40),
            2,
            4,
            true,
            938,
            LinkState.STOPPED,
            new LinkCounts(5, 6, 7, 8, 9, 1000),
            List.of(),
            Doc.EMPTY);
    TestEngine engine = TestLink.engine();
    WriteTask<Boolean> task =
        view -> {
          PlanBuilder plan = new PlanBuilder(view, Author.LINK);
          plan.advance(LinkMark.decode(stored));
          return new WriteTask.Planned<>(plan.build(), true);
        };
    engine.await((WriteListener<Boolean> l) -> engine.engine().links().submit(row.id(), task, l));

    assertThat(LinkMark.between(null, row).encode().sameBytes(stored)).isTrue();
    assertThat(
            engine.engine().links().row(row.id(), ReadAt.NEWEST).encode().sameBytes(row.encode()))
        .isTrue();
  }

  @Test
  void aRepeatedBatchMakesNoTask() {
    assertThat(tasksOfARepeatedBatch()).isZero();
  }

  @Test
  @Tag("full")
  void onlyTheRowKeepsARepeatedBatchOut() {
    Mutant.of(FollowOrigin.class, "Continuation.of(row, batch)", "Continuation.CONTINUES")
        .and(TaskPlan.class, "row.position().covers(entry.at())", "false")
        .run(() -> assertThat(tasksOfARepeatedBatch()).isOne());
  }

  private static long tasksOfARepeatedBatch() {
    TestLink link = TestLink.of("{}", "{mirror: 'origin.c'}");
    link.origin.insert("{_id: 1}");
    link.take(link.batch());
    link.origin.update("{_id: 1}", "{$set: {n: 1}}", false, false);
    OriginBatch batch = link.batch();
    long task = link.take(batch).row().task();
    return link.task(batch).row().task() - task;
  }
}

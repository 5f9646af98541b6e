// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.Wait;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.write.LaneScene.End;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A costly write of a contended document succeeds, and is never planned on the lane. */
class WriteReservationsTest {
  private static final int COSTLY = 100;

  private final LaneScene scene = new LaneScene().create();
  private int completePlans;
  private long transactions;

  @BeforeEach
  void insert() {
    scene.insert("{_id: 1, n: 0}");
    scene.insert("{_id: 2, n: 0}");
  }

  @AfterEach
  void nothingIsLeft() {
    assertThat(scene.faults).isEmpty();
    assertThat(scene.lane.transactions().memory().used()).isZero();
  }

  /** Adds 1 to a field of a record, with that many checks of work. */
  private WriteTask<Integer> increment(int id, int checks, Operation operation) {
    return new StoppableTask<>(
        view -> {
          for (int i = 0; i < checks; i++) {
            operation.meter().checkNow();
          }
          completePlans += checks == COSTLY ? 1 : 0;
          PlanBuilder plan = new PlanBuilder(view);
          CollectionEntry collection = view.find(LaneScene.COLL);
          Doc before = new Doc(view.snapshot().record(collection.recordTable(), id));
          int n = before.get("n").int32() + 1;
          Doc after = new DocWriter().put("_id", id).put("n", n).build();
          plan.update(collection, id, before, after, null);
          return new WriteTask.Planned<>(plan.build(), n);
        },
        operation);
  }

  private End<Integer> cheap(int id) {
    return scene.submit(increment(id, 0, new TestRequest()));
  }

  private Transaction begin() {
    SessionId session = SessionId.of(new UUID(1, ++transactions));
    return scene
        .lane
        .transactions()
        .begin(new Transaction.Start(session, 1, 0, 60_000, timeout -> {}, how -> {}));
  }

  private End<Integer> in(Transaction open, WriteTask<Integer> task) {
    End<Integer> end = new End<>();
    scene.lane.transactions().writer(open).submit(task, false, end);
    return end;
  }

  private End<Integer> commit(Transaction open) {
    End<Integer> end = new End<>();
    scene.lane.transactions().commit(open, Operation.UNSTOPPABLE, false, end);
    return end;
  }

  /**
   * Makes a costly write of record 1 lose twice; its reservation has begun, and waits for a worker.
   */
  private End<Integer> costlyWithReservation(TestRequest request) {
    request.afterPlan(() -> cheap(1));
    End<Integer> costly = scene.submit(increment(1, COSTLY, request));
    scene.lane.hold(true);
    cheap(1);
    scene.planners.remove().run();
    scene.lane.hold(false);
    assertThat(scene.planners).hasSize(1);
    assertThat(completePlans).as("none of them on the lane").isEqualTo(2);
    return costly;
  }

  @Test
  void onlyWritesOfItsDocumentWaitForIt() {
    End<Integer> costly = costlyWithReservation(new TestRequest());
    End<Integer> same = cheap(1);
    assertThat(cheap(2).answer).isEqualTo(1);
    assertThat(scene.insert("{_id: 3}").calls).isEqualTo(1);
    assertThat(same.calls).isZero();
    scene.runPlanners();
    assertThat(costly.answer).isEqualTo(3);
    assertThat(same.answer).isEqualTo(4);
    assertThat(completePlans).isEqualTo(3);
  }

  @Test
  void thoseThatWaitForItReportAConflict() {
    costlyWithReservation(new TestRequest());
    TestRequest write = new TestRequest();
    TestRequest statement = new TestRequest();
    TestRequest other = new TestRequest();
    Transaction open = begin();
    scene.submit(increment(1, 0, write));
    in(open, increment(1, 0, statement));
    scene.submit(increment(2, 0, other));
    assertThat(List.of(write.awaited, statement.awaited, other.awaited))
        .containsExactly(Wait.CONFLICT, Wait.CONFLICT, Wait.NOTHING);
    scene.runPlanners();
    commit(open);
  }

  @Test
  void aFlushDuringItsReservationDoesNotOutdateIt() {
    End<Integer> costly = costlyWithReservation(new TestRequest());
    scene.lane.hold(true);
    cheap(2);
    scene.lane.runBetweenWrites(scene::makeRoom);
    scene.planners.remove().run();
    scene.lane.hold(false);
    assertThat(costly.answer).isEqualTo(3);
  }

  @Test
  void theOthersGoOnWhenItIsKilled() {
    TestRequest request = new TestRequest();
    End<Integer> costly = costlyWithReservation(request);
    End<Integer> same = cheap(1);
    request.kill();
    scene.runPlanners();
    assertThat(costly.code()).isEqualTo(ErrorCode.INTERRUPTED.code());
    assertThat(same.answer).isEqualTo(3);
  }

  @Test
  void aWriteThatWaitsForItCanBeKilled() {
    End<Integer> costly = costlyWithReservation(new TestRequest());
    TestRequest request = new TestRequest();
    End<Integer> same = scene.submit(increment(1, 0, request));
    request.kill();
    scene.lane.failKilledWrites();
    assertThat(same.code()).isEqualTo(ErrorCode.INTERRUPTED.code());
    scene.runPlanners();
    assertThat(same.calls).isEqualTo(1);
    assertThat(costly.answer).isEqualTo(3);
    assertThat(cheap(1).answer).isEqualTo(4);
  }

  @Test
  void aStepDownFailsItAndThoseWhoWait() {
    List<End<Integer>> all =
        List.of(
            costlyWithReservation(new TestRequest()),
            cheap(1),
            in(begin(), increment(1, 0, new TestRequest())));
    int logged = scene.log.size();
    scene.lane.follow(last -> {});
    scene.lane.lead(4);
    scene.runPlanners();
    assertThat(all).allMatch(end -> end.calls == 1 && end.failure != null);
    assertThat(scene.log).hasSize(logged);
    assertThat(cheap(1).answer).isEqualTo(3);
  }

  @Test
  void aTransactionWaitsWithItsFirstStatementAndFailsWithALaterOne() {
    End<Integer> costly = costlyWithReservation(new TestRequest());
    Transaction fresh = begin();
    End<Integer> first = in(fresh, increment(1, 0, new TestRequest()));
    Transaction older = begin();
    in(older, increment(2, 0, new TestRequest()));
    assertThat(in(older, increment(1, 0, new TestRequest())).code())
        .isEqualTo(ErrorCode.WRITE_CONFLICT.code());
    scene.runPlanners();
    assertThat(costly.answer).isEqualTo(3);
    assertThat(first.answer).isEqualTo(4);
    assertThat(commit(fresh).answer).isEqualTo(1);
  }

  @Test
  void aCostlyStatementOfATransactionGetsAReservationToo() {
    TestRequest request = new TestRequest();
    List<End<Integer>> rivals = new ArrayList<>();
    request.afterEachPlan(() -> rivals.add(cheap(1)));
    Transaction open = begin();
    End<Integer> costly = in(open, increment(1, COSTLY, request));
    scene.runPlanners();
    assertThat(costly.answer).isEqualTo(rivals.size());
    assertThat(rivals.getLast().calls).isZero();
    commit(open);
    assertThat(rivals.getLast().answer).isEqualTo(rivals.size() + 1);
  }

  @Test
  void noIncrementIsLostInAnyOrder() {
    Random random = new Random(7);
    List<End<Integer>> writes = new ArrayList<>();
    List<End<Integer>> statements = new ArrayList<>();
    List<Transaction> open = new ArrayList<>();
    for (int step = 0; step < 3000; step++) {
      WriteTask<Integer> task =
          increment(1 + random.nextInt(2), random.nextBoolean() ? COSTLY : 0, new TestRequest());
      switch (random.nextInt(12)) {
        case 0, 1 -> writes.add(scene.submit(task));
        case 2 -> {
          open.add(begin());
          statements.add(in(open.getLast(), task));
        }
        case 3 -> scene.lane.hold(random.nextInt(3) == 0);
        case 4 -> scene.lane.runBetweenWrites(scene::makeRoom);
        case 5, 6, 7 -> commitAnswered(open, statements, writes);
        default -> runAnyPlanner(random);
      }
    }
    scene.lane.hold(false);
    for (int round = 0; round < 1000 && !open.isEmpty(); round++) {
      scene.runPlanners();
      commitAnswered(open, statements, writes);
    }
    scene.runPlanners();
    assertThat(open).isEmpty();
    assertThat(writes).allMatch(end -> end.calls == 1 && end.failure == null);
    assertThat(cheap(1).answer + cheap(2).answer).isEqualTo(writes.size() + 2);
  }

  private void runAnyPlanner(Random random) {
    for (int skipped = random.nextInt(3); skipped > 0 && !scene.planners.isEmpty(); skipped--) {
      scene.planners.add(scene.planners.remove());
    }
    if (!scene.planners.isEmpty()) {
      scene.planners.remove().run();
    }
  }

  private void commitAnswered(
      List<Transaction> open, List<End<Integer>> statements, List<End<Integer>> commits) {
    for (int i = open.size() - 1; i >= 0; i--) {
      if (statements.get(i).calls > 0) {
        assertThat(statements.remove(i).failure).isNull();
        commits.add(commit(open.remove(i)));
      }
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.MemoryAccount;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.engine.write.LaneScene.End;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Large writes wait for memory or for a flush, and small ones pass them. */
class WaitingWritesTest {
  private static final String TEXT = "x".repeat(1 << 20);

  /** Room for one plan of {@link #large}. */
  private final MemoryAccount operations = MemoryAccount.root("operations", 3 << 20);

  private final LaneScene scene =
      new LaneScene(new StoreSettings(1 << 20, 2 << 20, 5 << 20, 1 << 20, 1000)).create();
  private int ids;

  @AfterEach
  void nothingIsLeft() {
    assertThat(scene.faults).isEmpty();
    assertThat(operations.used()).isZero();
    assertThat(scene.lane.waiting().heldByPlans()).isZero();
  }

  private End<Integer> large() {
    return large(new TestRequest(operations));
  }

  private End<Integer> large(TestRequest request) {
    return insert(TEXT, request);
  }

  private End<Integer> insert(String text, TestRequest request) {
    Doc document = new DocWriter().put("_id", ++ids).put("s", text).build();
    return scene.submit(
        new StoppableTask<>(
            view -> {
              PlanBuilder plan = new PlanBuilder(view);
              plan.insert(LaneScene.collection(plan), document);
              return new WriteTask.Planned<>(plan.build(), 1);
            },
            request));
  }

  @Test
  void plansTakeTheMemoryInTurn() {
    scene.lane.hold(true);
    List<End<Integer>> all = List.of(large(), large(), large());
    assertThat(operations.used()).isBetween(2L << 20, 3L << 20);
    scene.lane.hold(false);
    scene.runPlanners();
    assertThat(all).allMatch(end -> end.calls == 1 && end.failure == null);
  }

  @Test
  void aCrowdOfMiddlingPlansIsChargedAndBounded() {
    scene.lane.hold(true);
    List<End<Integer>> all =
        Stream.generate(() -> insert(TEXT.substring(0, 50_000), new TestRequest(operations)))
            .limit(40)
            .toList();
    assertThat(operations.used()).isBetween(2L << 20, 3L << 20);
    scene.lane.hold(false);
    scene.runPlanners();
    assertThat(all).allMatch(end -> end.calls == 1 && end.failure == null);
  }

  @Test
  void aPlanOfTheNodeItselfIsCharged() {
    scene.lane.hold(true);
    End<Integer> own = large(new TestRequest());
    assertThat(scene.accounts.reserve().used()).isGreaterThanOrEqualTo(2 << 20);
    scene.lane.hold(false);
    assertThat(scene.accounts.reserve().used()).isZero();
    assertThat(own.answer).isEqualTo(1);
  }

  @Test
  void aWriteIsRefusedIfNoOtherPlanCanGiveItsMemoryBack() {
    End<Integer> refused = large(new TestRequest(operations.child("few", 1 << 20)));
    assertThat(refused.code()).isEqualTo(ErrorCode.EXCEEDED_MEMORY_LIMIT.code());
    assertThat(refused.failure).hasMessageContaining("index keys of a write");
  }

  @Test
  void aKillOrAStepDownEndsTheWaitForMemory() {
    scene.lane.hold(true);
    TestRequest request = new TestRequest(operations);
    List<End<Integer>> all = List.of(large(), large(request), large(), large());
    request.kill();
    scene.lane.failKilledWrites();
    assertThat(all.get(1).code()).isEqualTo(ErrorCode.INTERRUPTED.code());
    scene.lane.follow(last -> {});
    assertThat(all).allMatch(end -> end.calls == 1 && end.failure != null);
  }

  @Test
  void theLastMemtablesAreForSmallWrites() {
    assertThat(List.of(large(), large(), large())).allMatch(end -> end.answer != null);
    End<Integer> waiting = large();
    assertThat(scene.insert("{_id: 'small'}").answer).isEqualTo(1);
    assertThat(waiting.calls).isZero();
    assertThat(scene.lane.isStalled()).isTrue();
    scene.makeRoom();
    scene.lane.resume();
    scene.runPlanners();
    assertThat(waiting.answer).isEqualTo(1);
  }

  @Test
  void aKillOrAStepDownEndsTheWaitForAFlush() {
    assertThat(List.of(large(), large(), large())).allMatch(end -> end.answer != null);
    TestRequest request = new TestRequest();
    List<End<Integer>> all = List.of(large(request), large());
    request.kill();
    scene.lane.failKilledWrites();
    assertThat(all.getFirst().code()).isEqualTo(ErrorCode.INTERRUPTED.code());
    scene.lane.follow(last -> {});
    scene.runPlanners();
    assertThat(all).allMatch(end -> end.calls == 1 && end.failure != null);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.update.DocDiff;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.write.LaneScene.End;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Plans that take long are not repeated on the lane while all other writes wait. */
class LongPlansTest {
  private final LaneScene scene = new LaneScene().create();

  /** Changes the record between the plan of a write and its commit. */
  private void assertPlannedOutsideAgain(Consumer<Runnable> handIn, String expected) {
    scene.lane.hold(true);
    scene.replace(1, "{_id: 1, n: 5}");
    int[] calls = {0};
    handIn.accept(() -> calls[0]++);
    scene.lane.hold(false);
    assertThat(scene.planners).hasSize(1);
    End<Integer> other = scene.insert("{_id: 'other'}");
    assertThat(other.calls).as("the lane is free meanwhile").isEqualTo(1);
    scene.planners.remove().run();
    assertThat(calls[0]).isEqualTo(2);
    assertThat(scene.documents().getFirst()).startsWith(expected);
    assertThat(scene.faults).isEmpty();
  }

  /** Writes that arrive while this thread has the lane. */
  private List<End<Integer>> arriveMeanwhile(int count, String padding) {
    List<End<Integer>> others = new ArrayList<>();
    scene.lane.runBetweenWrites(
        () -> {
          for (int i = 0; i < count; i++) {
            others.add(scene.insert("{_id: " + i + ", p: '" + padding + "'}"));
          }
        });
    return others;
  }

  @Test
  void aThreadLeavesLargeWritesOfOthersToAWorker() {
    List<End<Integer>> others = arriveMeanwhile(3, "x".repeat(1_100_000));
    assertThat(others).noneMatch(end -> end.calls > 0);
    scene.planners.remove().run();
    assertThat(others).allMatch(end -> end.calls == 1);
    assertThat(scene.planners).isEmpty();
  }

  @Test
  void aThreadCommitsOnlySoManySmallWritesOfOthers() {
    List<End<Integer>> others = arriveMeanwhile(3 * LaneRunner.STINT_ITEMS, "");
    assertThat(others).filteredOn(end -> end.calls == 1).hasSize(LaneRunner.STINT_ITEMS);
    scene.planners.remove().run();
    assertThat(others).allMatch(end -> end.calls == 1);
    assertThat(scene.documents()).hasSameSizeAs(others);
  }

  @Test
  void aSmallChangeOfALongDocumentIsLong() {
    String text = "x".repeat(70_000);
    scene.insert("{_id: 1, l: '" + text + "', n: 0}");
    assertPlannedOutsideAgain(
        planned ->
            scene.submit(
                view -> {
                  planned.run();
                  PlanBuilder plan = new PlanBuilder(view);
                  CollectionEntry collection = view.find(LaneScene.COLL);
                  Doc before = new Doc(view.snapshot().record(collection.recordTable(), 1));
                  Doc after = Json.parse("{_id: 1, l: '" + text + "', n: 1}");
                  plan.update(collection, 1, before, after, DocDiff.between(before, after));
                  return new WriteTask.Planned<>(plan.build(), 1);
                }),
        "{\"_id\": 1, \"l\": \"xxx");
  }

  @Test
  void aWalkThroughManyDocumentsIsLong() {
    scene.insert("{_id: 1, n: 0}");
    scene.write(
        plan -> {
          for (int i = 2; i < 2000; i++) {
            plan.insert(LaneScene.collection(plan), Json.parse("{_id: " + i + "}"));
          }
        });
    assertPlannedOutsideAgain(
        planned ->
            scene.submit(
                view -> {
                  planned.run();
                  PlanBuilder plan = new PlanBuilder(view);
                  int table = view.find(LaneScene.COLL).recordTable();
                  try (EntryCursor all = view.snapshot().scan(table, KeyRange.ALL, false)) {
                    assertThat(all.next()).isTrue();
                  }
                  LaneScene.replace(plan, view, 1, "{_id: 1, m: 1}");
                  return new WriteTask.Planned<>(plan.build(), 1);
                }),
        "{\"_id\": 1, \"m\": 1");
  }
}

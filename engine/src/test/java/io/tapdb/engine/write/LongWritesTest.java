// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.engine.admission.Demand;
import io.tapdb.engine.admission.io.Preemption;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.write.LaneScene.End;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** While short writes arrive, long ones give way to them. */
class LongWritesTest {
  private static final Preemption.Scheduler BESIDE_SHORT_WRITES =
      new Preemption.Scheduler() {
        @Override
        public Demand demand() {
          return Demand.WRITES;
        }

        @Override
        public void checkpoint(Operation operation) {
          throw new AssertionError("preempted");
        }

        @Override
        public void countLongWrite(boolean deferred) {}
      };

  private final LaneScene scene = new LaneScene().create();
  private final List<End<Integer>> longs = new ArrayList<>();

  @AfterEach
  void nothingIsBroken() {
    assertThat(scene.faults).isEmpty();
  }

  private End<Integer> insertLong() {
    String document = "{_id: " + longs.size() + ", p: '" + "x".repeat(70_000) + "'}";
    Preemption.run(BESIDE_SHORT_WRITES, () -> longs.add(scene.insert(document)));
    return longs.getLast();
  }

  private End<Integer> insertBehindBacklog() {
    assertThat(insertLong().at).isNotNull();
    scene.millis += 50;
    End<Integer> deferred = insertLong();
    assertThat(scene.insert("{_id: 'short'}").at).isNotNull();
    assertThat(deferred.calls).isZero();
    return deferred;
  }

  @Test
  void aShortWriteWaitsForOneOfThemAndLeavesTheOthersToAWorker() {
    scene.lane.hold(true);
    IntStream.range(0, 3).forEach(each -> insertLong());
    End<Integer> small = scene.insert("{_id: 'short'}");
    scene.lane.hold(false);
    assertThat(small.at).isNotNull();
    assertThat(longs).extracting(end -> end.calls).containsExactly(1, 0, 0);
    scene.runPlanners();
    assertThat(longs).extracting(end -> end.at).doesNotContainNull().isSorted();
  }

  /** Submits a later part of a bulk write, which has done much work. */
  private End<Integer> insertPart(int id) {
    WorkMeter meter = new WorkMeter(Operation.UNSTOPPABLE);
    meter.count(1 << 20);
    Operation bulk =
        new Operation() {
          @Override
          public void checkForInterrupt() {}

          @Override
          public WorkMeter meter() {
            return meter;
          }
        };
    Doc document = Json.parse("{_id: 'part " + id + "', p: '" + "x".repeat(70_000) + "'}");
    return scene.submit(
        new WriteTask<>() {
          @Override
          public WriteTask.Planned<Integer> plan(ReadView view) {
            PlanBuilder plan = new PlanBuilder(view);
            plan.insert(LaneScene.collection(plan), document);
            return new WriteTask.Planned<>(plan.build(), 1);
          }

          @Override
          public Operation operation() {
            return bulk;
          }
        });
  }

  @Test
  void oneDocumentPassesTheLaterPartsOfBulkWrites() {
    scene.lane.hold(true);
    List<End<Integer>> parts = new ArrayList<>();
    Preemption.run(
        BESIDE_SHORT_WRITES, () -> IntStream.range(0, 3).forEach(id -> parts.add(insertPart(id))));
    End<Integer> single = insertLong();
    scene.lane.hold(false);
    scene.runPlanners();
    assertThat(List.of(parts.get(0).at, single.at, parts.get(1).at, parts.get(2).at)).isSorted();
  }

  @Test
  void oneGoesOnWhenTheEarlierOnesAreStable() {
    End<Integer> deferred = insertBehindBacklog();
    scene.store.maintenance().advanceStable(longs.getFirst().at);
    scene.lane.stableAdvanced();
    scene.runPlanners();
    assertThat(deferred.at).isNotNull();
    scene.millis += 50;
    assertThat(insertLong().at).as("that delay is the usual one").isNotNull();
  }

  @Test
  void aLostMajorityStopsThemOnlyOnce() {
    End<Integer> deferred = insertBehindBacklog();
    scene.millis += 1000;
    scene.lane.failKilledWrites();
    scene.runPlanners();
    assertThat(deferred.at).isNotNull();
    scene.millis += 50;
    assertThat(insertLong().at).isNotNull();
  }

  @Test
  void aStepDownEndsTheWait() {
    End<Integer> deferred = insertBehindBacklog();
    scene.lane.follow(last -> {});
    scene.runPlanners();
    assertThat(deferred.code()).isEqualTo(WriteGate.replacedError().code().code());
  }

  @Test
  void aShutdownEndsAllWaitsWithoutWorkers() {
    End<Integer> deferred = insertBehindBacklog();
    End<Integer> next = insertLong();
    scene.lane.close();
    assertThat(List.of(deferred.code(), next.code()))
        .containsOnly(Refusals.shuttingDown().code().code());
  }

  @Test
  void theLastRoomInTheLogIsForShortWrites() {
    scene.room = 1 << 20;
    End<Integer> deferred = insertLong();
    assertThat(scene.insert("{_id: 'short'}").at).isNotNull();
    assertThat(deferred.calls).isZero();
    scene.room = Long.MAX_VALUE;
    scene.lane.resume();
    scene.runPlanners();
    assertThat(deferred.at).isNotNull();
  }

  @Test
  void theOwnerOfTheLaneIsNotPreempted() {
    Preemption.run(
        BESIDE_SHORT_WRITES,
        () -> scene.lane.runBetweenWrites(() -> Preemption.checkpoint(Operation.UNSTOPPABLE)));
  }

  @Test
  void aSmallChangeOfALargeDocumentIsShort() {
    String rest = ", p: '" + "x".repeat(200_000) + "'}";
    Doc before = Json.parse("{_id: 'large', n: 1" + rest);
    Doc after = Json.parse("{_id: 'large', n: 2" + rest);
    Doc diff = Json.parse("{u: {n: 2}}");
    scene.write(plan -> plan.insert(LaneScene.collection(plan), before));
    insertBehindBacklog();
    Preemption.run(
        BESIDE_SHORT_WRITES,
        () -> {
          End<Integer> change =
              scene.write(plan -> plan.update(LaneScene.collection(plan), 1, before, after, diff));
          assertThat(change.at).isNotNull();
        });
  }
}

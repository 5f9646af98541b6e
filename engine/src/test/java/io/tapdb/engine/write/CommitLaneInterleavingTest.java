// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import static io.tapdb.engine.Interleavings.require;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.Interleavings;
import io.tapdb.engine.Interleavings.Scenario;
import io.tapdb.engine.LocalJournalRetries;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.oplog.OpTime;
import io.tapdb.testkit.Mutant;
import io.tapdb.testkit.Soak;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lane passes between threads: each item is done once, and by one thread at a time. */
class CommitLaneInterleavingTest {
  private static final int SCHEDULES = 150;
  private static final Class<?>[] SCENARIOS = {
    Submitters.class, StallAndResume.class, HandoverToWorker.class, LocalJournalRetries.class
  };

  @Test
  @Tag("release")
  void everyItemIsDoneOnceAndAlone() throws Exception {
    Interleavings.check(SCHEDULES, SCENARIOS);
  }

  @Test
  @Tag("soak")
  void everyItemIsDoneOnceAndAloneUnderManySchedules() throws Exception {
    Interleavings.check(Soak.scale(2000, 2 * SCHEDULES), SCENARIOS);
  }

  @Test
  @Tag("release")
  void aLostWakeUpIsFound(@TempDir Path classes) {
    Mutant mutant =
        Mutant.of(
            LaneQueue.class,
            "admission.mustWait(item) || !stalled.compareAndSet(true, false)",
            "true");
    assertThatThrownBy(() -> Interleavings.check(mutant, classes, SCHEDULES, StallAndResume.class))
        .hasMessageContaining("AssertionError: an item is lost");
  }

  /** Each scenario submits three items. */
  abstract static class ThreeItems implements Scenario, WriteListener<Void> {
    static final Doc SMALL = new DocWriter().put("msg", "x").build();

    final LaneScene scene = new LaneScene();
    private volatile boolean occupied;
    private int done;

    private void work() {
      require(!occupied, "two threads own the lane");
      occupied = true;
      done++;
      occupied = false;
    }

    final void errand() {
      scene.lane.runBetweenWrites(this::work);
    }

    final void write() {
      write(plan -> plan.noop(SMALL));
    }

    final void write(Consumer<PlanBuilder> steps) {
      scene.lane.submit(
          view -> {
            PlanBuilder plan = new PlanBuilder(view);
            steps.accept(plan);
            return new WriteTask.Planned<>(plan.build(), null);
          },
          false,
          this);
    }

    @Override
    public void committed(Void answer, OpTime at) {
      work();
    }

    @Override
    public void failed(RuntimeException why) {
      scene.faults.add(why);
    }

    @Override
    public void verify() {
      require(scene.faults.isEmpty(), "the lane has faults: " + scene.faults);
      require(done == 3, "an item is lost or done twice");
      errand();
      require(done == 4, "the lane stays occupied");
    }

    /** Planning and committing a write are single steps here. */
    @Override
    public Map<Class<?>, List<String>> unobserved() {
      return Map.of(
          WriteProcessor.class,
          List.of(),
          WriteJob.class,
          List.of(),
          WaitingWrites.class,
          List.of(),
          VersionStore.class,
          List.of(),
          ReadView.class,
          List.of(),
          CommitLane.class,
          List.of("view"));
    }
  }

  static final class Submitters extends ThreeItems {
    @Override
    public List<Runnable> threads() {
      return List.of(this::errand, this::errand, this::write);
    }
  }

  /** Room returns while a write finds that it has to wait. */
  static final class StallAndResume extends ThreeItems {
    StallAndResume() {
      scene.lane.hold(true);
    }

    @Override
    public List<Runnable> threads() {
      return List.of(
          () -> {
            write();
            errand();
          },
          () -> {
            scene.lane.hold(false);
            errand();
          });
    }
  }

  /** The second write exceeds the stint of the thread that resumes the lane. */
  static final class HandoverToWorker extends ThreeItems {
    private static final Doc LARGE =
        new DocWriter().put("_id", 1).put("text", "x".repeat(1 << 20)).build();

    private int handovers;

    HandoverToWorker() {
      scene.create();
      scene.lane.hold(true);
      write();
      write(plan -> plan.insert(LaneScene.collection(plan), LARGE));
    }

    @Override
    public List<Runnable> threads() {
      return List.of(() -> scene.lane.hold(false), this::runWorker, this::errand);
    }

    private void runWorker() {
      Runnable rest = scene.planners.poll();
      if (rest != null) {
        handovers++;
        rest.run();
      }
    }

    @Override
    public void verify() {
      runWorker();
      require(handovers == 1, "the lane is not handed over once");
      super.verify();
    }
  }
}

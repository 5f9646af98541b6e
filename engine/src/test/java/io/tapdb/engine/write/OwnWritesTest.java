// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Json;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.link.LinkId;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.engine.write.LaneScene.End;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** The writes of links and of expiry are bounded on the lane like those of clients. */
class OwnWritesTest {
  private final Queue<Runnable> workers = new ArrayDeque<>();
  private final TestEngine engine = new TestEngine(StoreSettings.ofHeap(1 << 28), workers);
  private boolean overtaken;

  @Test
  void aCostlyPlanOfALinkIsRepeatedOnAWorker() {
    engine.insert("{_id: 1}");
    End<Integer> end = new End<>();
    WriteTask<Integer> costly =
        view -> {
          for (int check = 0; check <= WriteProcessor.CHECKS_ON_LANE; check++) {
            view.writeMemory().work().checkNow();
          }
          PlanBuilder plan = new PlanBuilder(view);
          plan.insert(view.find(TestEngine.COLL), Json.parse(overtaken ? "{_id: 3}" : "{_id: 2}"));
          if (!overtaken) {
            overtaken = true;
            engine.insert("{_id: 2}");
          }
          return new WriteTask.Planned<>(plan.build(), 1);
        };
    engine.engine().links().submit(LinkId.of("link"), costly, end);
    assertThat(end.calls).isZero();
    workers.remove().run();
    assertThat(end.answer).isEqualTo(1);
  }
}

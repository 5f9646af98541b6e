// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.WouldBlock;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.collation.Collation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlacementStepTest {
  private static final long RUN_NANOS = 100_000;

  private final StepFixture fixture = new StepFixture();

  /** How the command was run, each time. */
  private final List<String> runs = new ArrayList<>();

  private boolean blocks;
  private long nanos;

  private final Steps steps =
      fixture.steps(
          new PlacementStep(
              new RequestQueue(fixture.threads),
              new InlineExecutionPolicy(fixture.threads, () -> nanos)),
          (invocation, rest) -> {
            runs.add(invocation.isMemoryOnly() ? "in memory" : "freely");
            nanos += RUN_NANOS;
            if (blocks && invocation.isMemoryOnly()) {
              throw WouldBlock.INSTANCE;
            }
            invocation.replyOk();
            return false;
          });

  private static CommandSpec.Builder placed(Placement where) {
    return CommandSpec.of("test", "tests").anyClient().placement(request -> where);
  }

  @Test
  void anInlineCommandRunsAtOnce() {
    steps.run(fixture.request(placed(Placement.INLINE), "{test: 1}"));
    assertThat(runs).containsExactly("freely");
  }

  @Test
  void othersRunOnAWorker() {
    steps.run(fixture.request(placed(Placement.WORKER), "{test: 1}"));
    assertThat(runs).isEmpty();
    fixture.threads.settle();
    assertThat(runs).containsExactly("freely");
    assertThat(fixture.pending.isDone()).isTrue();
  }

  @Test
  void aRequestOnAWorkerStaysThere() {
    Invocation request = fixture.request(placed(Placement.WORKER), "{test: 1}");
    request.setOnWorker(true);
    steps.run(request);
    assertThat(runs).containsExactly("freely");
  }

  @Test
  void aLargeRequestRunsOnAWorkerWhateverTheCommand() {
    String text = "x".repeat(WouldBlock.SHORT_BYTES);
    steps.run(fixture.request(placed(Placement.INLINE), new DocWriter().put("test", text).build()));
    assertThat(runs).isEmpty();
    fixture.threads.settle();
    assertThat(runs).containsExactly("freely");
  }

  @Test
  void whatIsNotInMemoryRunsAgainOnAWorker() {
    steps.run(fixture.request(placed(Placement.INLINE_IF_IN_MEMORY), "{test: 1}"));
    assertThat(runs).containsExactly("in memory");
    assertThat(fixture.pending.isDone()).isTrue();

    runs.clear();
    blocks = true;
    steps.run(fixture.request(placed(Placement.INLINE_IF_IN_MEMORY), "{test: 1}"));
    assertThat(runs).containsExactly("in memory");
    assertThat(fixture.pending.isDone()).isFalse();
    fixture.threads.settle();
    assertThat(runs).containsExactly("in memory", "freely");
    assertThat(fixture.pending.isDone()).isTrue();
  }

  private List<String> runsOfQuery() {
    runs.clear();
    steps.run(fixture.request(placed(Placement.INLINE_IF_IDLE), "{test: 1}"));
    fixture.threads.settle();
    assertThat(fixture.pending.isDone()).isTrue();
    return runs;
  }

  @Test
  void aQueryIsTriedInlineUnlessItHasWaitedOrOthersRun() {
    assertThat(runsOfQuery()).containsExactly("in memory");
    assertThat(runsOfQuery()).as("right behind it").containsExactly("freely");
    assertThat(runsOfQuery()).containsExactly("in memory");
    nanos += InlineExecutionPolicy.GAP_NANOS;
    fixture.threads.executeLong(() -> {}, 0, 0);
    assertThat(runsOfQuery()).as("beside another").containsExactly("freely");
  }

  @Test
  void anAbortedInlineExecutionIsFollowedByABackoff() {
    blocks = true;
    assertThat(runsOfQuery()).containsExactly("in memory", "freely");
    for (int i = 0; i < InlineExecutionPolicy.BACKOFF_FACTOR; i++) {
      assertThat(runsOfQuery()).containsExactly("freely");
    }
    assertThat(runsOfQuery()).containsExactly("in memory", "freely");
  }

  @Test
  void aRequestIsRefusedWhenTooManyWaitForAWorker() {
    blocks = true;
    fixture.threads.queueLimit(0);
    for (Placement each : List.of(Placement.WORKER, Placement.INLINE_IF_IN_MEMORY)) {
      steps.run(fixture.request(placed(each), "{test: 1}"));
      assertThat(fixture.pending.reply().toString())
          .contains("SystemOverloadedError", "too many requests wait already");
    }
  }

  @Test
  void theFirstUseOfACollationRunsOnAWorker() {
    Doc request = Json.parse("{collation: {locale: 'is', strength: 4, numericOrdering: true}}");
    assertThat(QueryOptions.placement(request)).isEqualTo(Placement.WORKER);
    assertThat(Collation.in(request).isSimple()).isFalse();
    assertThat(QueryOptions.placement(request)).isEqualTo(Placement.INLINE_IF_IN_MEMORY);
    assertThat(QueryOptions.placement(Doc.EMPTY)).isEqualTo(Placement.INLINE_IF_IN_MEMORY);
  }
}

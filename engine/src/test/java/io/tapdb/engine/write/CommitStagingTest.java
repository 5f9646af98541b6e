// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.oplog.OpTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What may come between the slices in which a large commit is prepared. */
class CommitStagingTest {
  private static final int DOCUMENTS = 1500;

  private final Queue<Runnable> background = new ArrayDeque<>();
  private final TestEngine engine =
      new TestEngine(new StoreSettings(1 << 24, 1 << 28, 1 << 29, 20_000, 1000), background);
  private final List<String> outcomes = new ArrayList<>();

  /** Leaves the commit after its first slice, where the lane goes to a worker. */
  @BeforeEach
  void beginCommit() {
    engine.createIndex("{key: {n: 1}}");
    engine.insert(
        IntStream.range(0, DOCUMENTS)
            .mapToObj(i -> new DocWriter().put("_id", i).put("n", i).put("text", "x".repeat(300)))
            .map(DocWriter::build)
            .toList());
    engine.flushAll();
    runBackground();
    Transaction large = engine.begin(SessionId.of(new UUID(1, 1)), 1);
    engine.in(large).update("{}", "{$inc: {n: 10000}}", true, false);
    engine.update("{_id: 0}", "{$inc: {n: 10000}}", false, false);
    engine.delete("{_id: 1}", false);
    engine.insert("{_id: -1, n: 30000}");
    engine.in(null);
    runBackground();
    engine.engine().transactions().commit(large, Operation.UNSTOPPABLE, false, listener());
  }

  private WriteListener<Integer> listener() {
    return new WriteListener<>() {
      @Override
      public void committed(Integer operations, OpTime at) {
        outcomes.add("committed");
      }

      @Override
      public void failed(RuntimeException failure) {
        outcomes.add("failed");
      }
    };
  }

  private void runBackground() {
    while (!background.isEmpty()) {
      background.remove().run();
    }
  }

  private void assertUnchanged() {
    assertThat(engine.find("{n: {$gte: 0, $lt: 10000}}")).hasSize(DOCUMENTS);
    assertThat(engine.find("{n: {$gte: 10000}}")).isEmpty();
    assertThat(engine.find("{_id: 2, n: 2}")).hasSize(1);
  }

  private void assertCommitted() {
    runBackground();
    assertThat(outcomes).containsExactly("committed");
    for (int pass = 0; pass < 2; pass++) {
      assertThat(engine.find("{n: {$gte: 0, $lt: 10000}}")).isEmpty();
      assertThat(engine.find("{n: {$gte: 10000}}")).hasSize(DOCUMENTS);
      assertThat(engine.find("{_id: 0, n: 20000}")).hasSize(1);
      assertThat(engine.find("{_id: 1}")).isEmpty();
      engine.flushAll();
    }
  }

  @Test
  void aShortWritePassesAndNobodySeesThePartThatIsStaged() {
    assertUnchanged();
    int logged = engine.log.size();
    engine.insert("{_id: 'short', n: -1}");
    assertCommitted();
    assertThat(engine.log.subList(logged, engine.log.size()))
        .map(each -> new ParsedLogEntry(each.opTime(), each.entry()).isTransaction())
        .containsExactly(false, true);
  }

  @Test
  void aWriteOfOneOfItsDocumentsStillWaits() {
    engine.update("{_id: 2}", "{$mul: {n: 2}}", false, false);
    assertCommitted();
    assertThat(engine.find("{_id: 2, n: 20004}")).hasSize(1);
  }

  @Test
  void aSealBetweenTwoSlicesLosesNothing() {
    OpTime flushed = engine.engine().flushed();
    engine.atNextWrite(() -> engine.engine().maintenance().seal());
    engine.insert("{_id: 'short', n: -1}");
    engine.flush(engine.engine().published());
    assertThat(engine.engine().flushed()).isEqualTo(engine.log.get(engine.log.size() - 2).opTime());
    assertThat(engine.engine().flushed()).isNotEqualTo(flushed);
    assertCommitted();
  }

  @Test
  void aRunOfKeysBetweenTwoSlicesLosesNothing() {
    DocWriter many = new DocWriter().put("_id", "many").openArray("n");
    IntStream.rangeClosed(1, KeyPuts.MANY).forEach(i -> many.add(Value.of(-i)));
    engine.insert(List.of(many.close().build()));
    assertCommitted();
  }

  @Test
  void aCommitThatFailsLeavesNothing() {
    engine.follow();
    runBackground();
    assertThat(outcomes).containsExactly("failed");
    assertUnchanged();
    engine.flushAll();
    engine.lead(2);
    engine.insert("{_id: 'later', n: -1}");
    engine.flushAll();
    engine.restart();
    assertUnchanged();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Json;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.write.Transaction;
import io.tapdb.engine.write.TransactionEnd;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.oplog.OpTime;
import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Transactions on one engine, against a model that copies all documents. */
@Isolated("measures the heap")
class TransactionsTest {
  private static final int IDS = 12;

  /** An open transaction and what it should see. */
  private static final class Open {
    private final Transaction transaction;
    private final SortedMap<Integer, Integer> seen;
    private final Map<Integer, Integer> written = new HashMap<>();

    Open(Transaction transaction, SortedMap<Integer, Integer> seen) {
      this.transaction = transaction;
      this.seen = seen;
    }
  }

  /** One run: a few transactions and other writes, step by step. */
  private static final class Run {
    private final RandomGenerator random;
    private final TestEngine engine = new TestEngine();
    private final TreeMap<Integer, Integer> committed = new TreeMap<>();
    private final List<Open> open = new ArrayList<>();
    private int sessions;
    private int value;

    Run(RandomGenerator random) {
      this.random = random;
      engine.createIndex("{key: {v: 1}, name: 'v', unique: true}");
    }

    void go() {
      for (int step = 0; step < 120; step++) {
        switch (random.nextInt(10)) {
          case 0 -> begin();
          case 1 -> end();
          case 2, 3 -> writeOutside();
          case 4 -> maintain();
          default -> {
            if (!open.isEmpty()) {
              use(open.get(random.nextInt(open.size())));
            }
          }
        }
        assertThat(all(engine, ReadAt.NEWEST)).isEqualTo(shown(committed));
      }
      while (!open.isEmpty()) {
        end();
      }
      checkCopies();
    }

    private void begin() {
      if (open.size() < 4) {
        Transaction begun = engine.begin(SessionId.of(new UUID(1, ++sessions)), 1);
        Open one = new Open(begun, new TreeMap<>(committed));
        open.add(one);
        read(one);
      }
    }

    private void maintain() {
      engine.advanceClock(random.nextInt(2000));
      if (random.nextBoolean()) {
        engine.flushAll();
      } else {
        engine.engine().maintenance().seal();
      }
    }

    private void read(Open one) {
      assertThat(all(engine, ReadAt.in(one.transaction))).isEqualTo(shown(one.seen));
      int id = random.nextInt(IDS);
      Integer at = one.seen.get(id);
      assertThat(engine.find("{_id: " + id + "}", ReadAt.in(one.transaction)))
          .hasSize(at == null ? 0 : 1);
      if (at != null) {
        assertThat(engine.find("{v: " + at + "}", ReadAt.in(one.transaction))).hasSize(1);
      }
    }

    private void use(Open one) {
      int id = random.nextInt(IDS);
      boolean conflict = isTaken(id, one) || hasChanged(id, one);
      engine.in(one.transaction);
      try {
        Integer after = write(id, one.seen.get(id));
        assertThat(conflict).as("a conflict was missed").isFalse();
        if (after == null) {
          one.seen.remove(id);
        } else {
          one.seen.put(id, after);
        }
        one.written.put(id, after);
      } catch (TapdbException refused) {
        assertThat(refused.code()).isEqualTo(ErrorCode.WRITE_CONFLICT);
        assertThat(conflict).as("there was no conflict").isTrue();
        open.remove(one);
        return;
      } finally {
        engine.in(null);
      }
      read(one);
    }

    /** Inserts, updates or deletes a document; returns its new value. */
    private Integer write(int id, Integer present) {
      value++;
      if (present == null) {
        assertThat(engine.insert("{_id: " + id + ", v: " + value + "}").errors()).isEmpty();
        return value;
      }
      if (random.nextInt(3) == 0) {
        assertThat(engine.delete("{_id: " + id + "}", random.nextBoolean())).isEqualTo(1);
        return null;
      }
      String update = "{$set: {v: " + value + "}}";
      assertThat(engine.update("{_id: " + id + "}", update, random.nextBoolean(), false).modified())
          .isEqualTo(1);
      return value;
    }

    private boolean isTaken(int id, Open by) {
      return open.stream().anyMatch(each -> each != by && each.written.containsKey(id));
    }

    private boolean hasChanged(int id, Open one) {
      return !one.written.containsKey(id) && !Objects.equals(committed.get(id), one.seen.get(id));
    }

    /** Others would wait, which the simulator tests, so only free documents are written. */
    private void writeOutside() {
      int id = random.nextInt(IDS);
      if (!isTaken(id, null)) {
        apply(id, write(id, committed.get(id)));
      }
    }

    private void apply(int id, Integer after) {
      if (after == null) {
        committed.remove(id);
      } else {
        committed.put(id, after);
      }
    }

    private void end() {
      if (open.isEmpty()) {
        return;
      }
      Open one = open.remove(random.nextInt(open.size()));
      if (random.nextInt(4) == 0) {
        engine.engine().transactions().end(one.transaction, TransactionEnd.CLIENT);
        return;
      }
      OpTime before = engine.engine().published();
      int operations = engine.commit(one.transaction);
      one.written.forEach(this::apply);
      assertThat(engine.engine().published().equals(before)).isEqualTo(operations == 0);
    }

    /** After a crash, and on another member, there are the same documents. */
    private void checkCopies() {
      assertThat(engine.engine().transactions().memory().used()).isZero();
      TestEngine follower = new TestEngine();
      follower.follow();
      follower.apply(
          engine.log,
          new WriteListener<>() {
            @Override
            public void committed(OpTime last, OpTime at) {}

            @Override
            public void failed(RuntimeException failure) {
              throw failure;
            }
          });
      assertThat(all(follower, ReadAt.NEWEST)).isEqualTo(shown(committed));
      assertThat(follower.problems()).isEmpty();
      engine.crash(engine.log.size());
      assertThat(all(engine, ReadAt.NEWEST)).isEqualTo(shown(committed));
      assertThat(engine.problems()).isEmpty();
    }

    private static List<String> all(TestEngine of, ReadAt at) {
      return of.find(TestEngine.query("{}", at).withSort(Json.parse("{_id: 1}")));
    }

    private static List<String> shown(SortedMap<Integer, Integer> documents) {
      List<String> shown = new ArrayList<>();
      documents.forEach((id, v) -> shown.add("{\"_id\": " + id + ", \"v\": " + v + "}"));
      return shown;
    }
  }

  @Test
  @Tag("full")
  void eachSeesItsOwnStateAndTheFirstWriterWins() {
    Seeds.forEach(150, random -> new Run(random).go());
  }

  /** Servers keep many sessions, and a client may forget its transactions. */
  @Test
  void tenThousandOpenOnesAreSmallAndEndTogether() {
    TestEngine engine = new TestEngine();
    int count = 10_000;
    for (int i = 0; i < count; i += 1000) {
      List<String> documents = new ArrayList<>();
      for (int id = i; id < i + 1000; id++) {
        documents.add("{_id: " + id + ", v: 0}");
      }
      engine.insert(documents.toArray(String[]::new));
    }
    List<Transaction> all = new ArrayList<>();
    long bytes =
        HeapHeld.by(
            () -> {
              for (int i = 0; i < count; i++) {
                Transaction open = engine.begin(SessionId.of(new UUID(1, i)), 1);
                engine.in(open).update("{_id: " + i + "}", "{$inc: {v: 1}}", false, false);
                engine.insert("{v: 'x'}");
                all.add(open);
              }
              return all;
            });
    assertThat(bytes).isLessThan(100 << 20);
    engine.in(null).follow();
    assertThat(all).noneMatch(Transaction::isOpen);
    assertThat(engine.engine().transactions().memory().used()).isZero();
    assertThatThrownBy(all.getFirst()::checkOpen).isInstanceOf(TapdbException.class);
  }
}

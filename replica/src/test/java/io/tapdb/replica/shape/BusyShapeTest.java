// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.shape;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.tapdb.document.MemoryAccount;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.replica.parameter.QueryStatsSettings;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.OperationTimes;
import io.tapdb.replica.port.RunningOperation;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What the statistics cost a shape that many threads execute all the time. */
class BusyShapeTest {
  private static final int RUNS = 20_000;

  private long nanos;
  private final NodeClock clock =
      new NodeClock() {
        @Override
        public long millis() {
          return 0;
        }

        @Override
        public long nanos() {
          return nanos;
        }
      };
  private final QueryStats stats =
      new QueryStats(
          new QueryStatsSettings(),
          clock,
          new Random(1),
          MemoryAccount.root("node", Long.MAX_VALUE),
          1 << 28);

  /** A point read as a driver sends it. */
  private RunningOperation read(int id) {
    String find =
        "{find: 'c', filter: {_id: #}, limit: 1, singleBatch: true, $db: 'test',"
            + " lsid: {id: '#'}, $clusterTime: {clusterTime: {$timestamp: {t: #, i: 1}}}}";
    Doc command = Json.parse(find.replace("#", Integer.toString(id)));
    RunningOperation operation =
        new RunningOperation(id, new Connection(id, "here"), "test", command, clock);
    operation.examined(1, 1);
    return operation;
  }

  private void run(RunningOperation read) {
    for (int i = 0; i < RUNS; i++) {
      stats.ended("find", read, null, Doc.EMPTY, null);
    }
  }

  @Test
  void aPointReadAllocatesNothing() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    run(read(1));
    RunningOperation other = read(22_222);
    long before = threads.getCurrentThreadAllocatedBytes();
    run(other);

    // an object in each run would take 16 bytes
    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(4L * RUNS);
  }

  @Test
  void aWindowLeavesOutTheEarlierExecutionsOfABusyShape() {
    run(ended(read(1), 9));
    nanos += TimeUnit.MINUTES.toNanos(10);
    run(ended(read(2), 4));

    ShapeEntry.Snapshot entry = stats.snapshots().findFirst().orElseThrow();
    assertThat(entry.within(TimeWindow.FIVE_MINUTES, nanos))
        .isEqualTo(new ShapeTotals(RUNS, 4000L * RUNS, 4000, RUNS, RUNS, 0));
    assertThat(entry.within(TimeWindow.HOUR, nanos)).isEqualTo(entry.tally().totals());
  }

  @Test
  void thePlanOfASearchKeepsNoValueOfItsRequest() {
    RunningOperation read = read(1);
    read.plan("SEARCH { secret }");
    stats.ended("find", read, null, Doc.EMPTY, null);

    assertThat(stats.snapshots().map(ShapeEntry.Snapshot::plan)).containsExactly("SEARCH");
  }

  private RunningOperation ended(RunningOperation read, int afterMillis) {
    nanos += TimeUnit.MILLISECONDS.toNanos(afterMillis);
    read.ended(OperationTimes.Part.PLAN);
    return read;
  }

  private void readFrom(String collection, int documents) {
    Doc command = new DocWriter().put("find", collection).build();
    RunningOperation read =
        new RunningOperation(1, new Connection(1, "here"), "test", command, clock);
    read.examined(0, documents);
    stats.ended("find", read, null, Doc.EMPTY, null);
  }

  private long status(String field) {
    DocWriter status = new DocWriter();
    stats.status(status);
    return status.build().get(field).int64();
  }

  @Test
  void readsOfMoreCollectionsThanFitDoNotAllPayForAnEntry() {
    for (int i = 0; i < RUNS; i++) {
      readFrom("tenant" + i, 1);
    }
    assertThat(status("numEvicted")).isBetween(1L, RUNS / 5L);
    assertThat(status("numEntries") + status("numEvicted") + status("numRateLimitedRequests"))
        .isEqualTo(RUNS);

    readFrom("costly", 1000);
    nanos += 1_000_000_000;
    readFrom("later", 50);
    assertThat(stats.snapshots().map(entry -> entry.tally().work())).contains(1000L, 50L);
  }

  @Test
  void noExecutionIsLostBetweenMoreThreadsThanStripes() throws InterruptedException {
    List<Thread> threads = new ArrayList<>();
    for (int id = 0; id < 70; id++) {
      RunningOperation read = read(id);
      threads.add(Thread.ofPlatform().start(() -> run(read)));
      assertThat(stats.snapshots())
          .allSatisfy(
              entry -> assertThat(entry.tally().work()).isEqualTo(2 * entry.tally().count()));
    }
    for (Thread thread : threads) {
      thread.join();
    }

    assertThat(stats.snapshots().map(entry -> entry.tally().count())).containsExactly(70L * RUNS);
  }
}

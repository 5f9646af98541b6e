// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.load;

import static io.tapdb.commands.TestNode.at;
import static io.tapdb.commands.TestNode.show;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.Pending;
import io.tapdb.commands.TestNode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.port.Machine.Figure;
import io.tapdb.replica.port.OperationTimes;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Causes that are planted on one node are named, and what takes long on purpose is not. */
final class LoadWatchTest {
  private static final long MILLI = 1_000_000;
  private static final String COUNT = "{count: 'small', query: {a: 1}}";
  private static final String INSERT = "{insert: 'small', documents: [{}]}";

  private final TestNode node = TestNode.start();
  private final Map<Figure, Long> machine = node.process().figures();

  @BeforeEach
  void start() {
    node.fill("small", 1, 3, "a: #");
    node.node().history().resume();
    node.threads().advance(LoadWatch.INTERVAL_MILLIS);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private Doc status() {
    return node.ok("admin", "{serverStatus: 1, none: 1, machine: 1, slowRequests: 1}");
  }

  /** The bottleneck that is named; empty if there is no finding. */
  private String named() {
    Value bottleneck = at(status(), "slowRequests.findings.0.bottleneck");
    return bottleneck.isMissing() ? "" : bottleneck.string();
  }

  private void repeat(int times, Runnable round) {
    for (int i = 0; i < times; i++) {
      round.run();
    }
  }

  /** Runs a request that gets no worker for half a second. */
  private void queued() {
    node.threads().holdLongOnes(true);
    Pending waiting = node.begin("test", COUNT);
    node.threads().advance(500);
    assertThat(waiting.isDone()).isFalse();
    node.threads().holdLongOnes(false);
    node.threads().settle();
  }

  /** Runs a request that executes for two seconds. */
  private Doc executing(String request) {
    Pending running = node.begin("test", request);
    OperationTimes times = running.operation().times();
    node.clock().advance(1);
    node.clock()
        .onReading(
            () -> {
              if (times.nanos(OperationTimes.Part.QUEUE) > 0) {
                node.clock().onReading(() -> {});
                node.clock().advance(2000);
              }
            });
    node.threads().settle();
    assertThat(times.nanos(OperationTimes.Part.PLAN)).isGreaterThanOrEqualTo(2000 * MILLI);
    return running.reply();
  }

  private void assertGoesAway() {
    repeat(
        20,
        () -> {
          node.ok(COUNT);
          node.ok(INSERT);
          node.threads().advance(500);
        });
    assertThat(named()).isEmpty();
  }

  @Test
  void requestsWithoutAThreadWaitInTheQueue() {
    repeat(20, this::queued);

    Doc status = status();
    assertThat(at(status, "slowRequests.findings.0.text").string())
        .startsWith(
            "20 of 20 reads in the last 10 s took longer than 100 ms, 500 ms on average. They spend"
                + " 100 % of that time in a queue");
    assertThat(show(status, "slowRequests.bottleneck")).contains("\"queue\": 1", "\"cpu\": 0");
    assertGoesAway();
    assertThat(at(status(), "slowRequests.micros.queue").int64()).isEqualTo(10_000_000);
    assertThat(node.process().messages()).containsOnlyOnce("Requests are slow");
  }

  @Test
  void aStarvedNodeIsNamedOnlyWhileItsRequestsAreSlow() {
    Runnable starve =
        () -> {
          machine.merge(Figure.CPU_WAIT_NANOS, 900 * MILLI, Long::sum);
          machine.merge(Figure.TIMESLICES, 20L, Long::sum);
        };
    repeat(
        30,
        () -> {
          starve.run();
          node.ok(COUNT);
          node.threads().advance(500);
        });
    assertThat(named()).isEmpty();
    assertThat(at(status(), "machine.cpuWaitMicros").int64()).isPositive();

    repeat(
        16,
        () -> {
          starve.run();
          queued();
        });

    assertThat(named()).isEqualTo("cpu");
    assertThat(at(status(), "machine.recent.cpuWaitingPercent").float64()).isEqualTo(90);
    assertGoesAway();
  }

  @Test
  void aMachineThatTellsNothingGivesNoFigures() {
    node.threads().advance(20_000);

    assertThat(at(status(), "machine").toString())
        .isEqualTo("{\"syncs\": 0, \"syncMicros\": 0, \"recent\": {}}");
    assertThat(named()).isEmpty();
  }

  @Test
  void writesThatNeverEndAreSeen() {
    node.threads().committing(false);
    repeat(3, () -> node.begin("test", INSERT));
    node.threads().advance(8000);

    assertThat(named()).isEqualTo("disk");
    node.threads().committing(true);
    assertGoesAway();
  }

  @Test
  void writesThatWaitForAFlushWaitForTheDisk() {
    String large = INSERT.replace("{}", "{text: '" + "x".repeat(100_000) + "'}");
    node.threads().maintaining(false);
    for (int writes = 0; !node.engine().maintenance().waitsForRoom(); writes++) {
      assertThat(writes).isLessThan(1000);
      node.begin("test", large);
      node.threads().settle();
    }
    repeat(5, () -> node.begin("test", large));
    node.threads().advance(8000);

    assertThat(named()).isEqualTo("disk");
    node.threads().maintaining(true);
    assertGoesAway();
  }

  @Test
  void writesThatFsyncHasLockedWaitOnPurpose() {
    Pending locked = node.begin("admin", "{fsync: 1, lock: true}");
    node.threads().advance(1000);
    assertThat(locked.isDone()).isTrue();
    repeat(
        20,
        () -> {
          node.begin("test", INSERT);
          node.threads().advance(500);
        });
    assertThat(named()).isEmpty();

    node.ok("admin", "{fsyncUnlock: 1}");
    node.threads().advance(4000);
    assertThat(at(status(), "slowRequests.count").int64()).isZero();
  }

  @Test
  void reportsMayTakeLongButSmallQueriesMayNot() {
    node.fill("large", 1, 2000, "a: #");
    repeat(
        6, () -> executing("{aggregate: 'large', pipeline: [{$sortByCount: '$a'}], cursor: {}}"));
    long cursor = at(node.ok("{find: 'large', batchSize: 1}"), "cursor.id").int64();
    repeat(
        6,
        () ->
            executing(
                "{getMore: NumberLong('" + cursor + "'), collection: 'large', batchSize: 300}"));
    assertThat(at(status(), "slowRequests.count").int64()).isZero();

    repeat(6, () -> executing(COUNT));
    assertThat(named()).isEqualTo("execution");
  }

  @Test
  void slowmsRaisesTheThresholdButDoesNotLowerIt() {
    node.ok("{profile: 0, slowms: 600}");
    repeat(20, this::queued);
    assertThat(named()).isEmpty();

    node.ok("{profile: 0, slowms: -1}");
    assertGoesAway();
    assertThat(at(status(), "slowRequests.thresholdMillis").int64()).isEqualTo(100);
    assertThat(at(status(), "slowRequests.count").int64()).isZero();
  }
}

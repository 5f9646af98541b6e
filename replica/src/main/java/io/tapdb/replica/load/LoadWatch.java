// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.load;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.data.SyncTimes;
import io.tapdb.replica.health.Finding;
import io.tapdb.replica.node.NodeContext;
import io.tapdb.replica.port.Machine;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.slow.Delayed;
import io.tapdb.replica.slow.Delays;
import io.tapdb.replica.slow.Latencies;
import io.tapdb.replica.slow.TimeSpent.Stage;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Measures the machine and the slow requests, and keeps what the last measurements say. One worker
 * at a time measures. Any thread may ask for the result, which reads no file and waits for nothing.
 */
public final class LoadWatch {
  /** How often {@link #measure} is to be called. */
  public static final int INTERVAL_MILLIS = 2000;

  /** How many intervals are judged together. */
  private static final int WINDOW = 5;

  private static final long WINDOW_NANOS = MILLISECONDS.toNanos((long) WINDOW * INTERVAL_MILLIS);
  private static final long LOG_EVERY_NANOS = MINUTES.toNanos(1);
  private static final int LOG_SLOW = 60613;

  /** One interval, and the reading before it. */
  private record Interval(
      Reading from, long longestSyncNanos, Traffic.Measurement reads, Traffic.Measurement writes) {}

  /** What is shown until the next measurement. */
  private record Result(
      Optional<MachineLoad> machine,
      Optional<Bottleneck> bottleneck,
      Optional<Finding> finding,
      Delayed total) {}

  private final NodeContext node;
  private final Delays delays;
  private final Deque<Interval> intervals = new ArrayDeque<>();
  private @Nullable Reading last;
  private long reads;
  private long writes;
  private long nextLogNanos;

  private volatile Result result =
      new Result(Optional.empty(), Optional.empty(), Optional.empty(), Delayed.NONE);

  public LoadWatch(NodeContext node) {
    this.node = node;
    this.delays = node.requestHooks().slow().delays();
  }

  /** Ends an interval, and judges the window anew. It reads files. */
  public void measure() {
    Map<Machine.Figure, Long> figures = node.process().machine().read();
    SyncTimes syncs = node.data().syncs();
    Reading now =
        new Reading(node.clock().nanos(), figures, node.process().usage(), syncs.totals());
    Interval interval = since(last == null ? now : last);
    if (last == null) {
      nextLogNanos = now.nanos();
    } else {
      if (intervals.size() == WINDOW) {
        intervals.removeFirst();
      }
      intervals.addLast(interval);
    }
    last = now;
    judge(now, result.total().plus(interval.reads().slow()).plus(interval.writes().slow()));
  }

  private Interval since(Reading from) {
    Delays.ByKind slow = delays.takeEnded();
    Delays.ByKind waiting = delays.waiting(node.operations().all(), WINDOW_NANOS);
    Latencies latencies = node.requestHooks().slow().latencies();
    long newReads = Arrays.stream(latencies.reads()).sum() - reads;
    long newWrites = Arrays.stream(latencies.writes()).sum() - writes;
    reads += newReads;
    writes += newWrites;
    return new Interval(
        from,
        node.data().syncs().takeLongestNanos(),
        new Traffic.Measurement(newReads, slow.reads(), waiting.reads()),
        new Traffic.Measurement(newWrites, slow.writes(), waiting.writes()));
  }

  private void judge(Reading now, Delayed total) {
    MachineLoad machine =
        new MachineLoad(
            intervals.isEmpty() ? now : intervals.getFirst().from(),
            now,
            intervals.stream().mapToLong(Interval::longestSyncNanos).max().orElse(0));
    Optional<Slowdown> slowdown =
        Slowdown.find(
            Traffic.of(intervals.stream().map(Interval::reads).toList()),
            Traffic.of(intervals.stream().map(Interval::writes).toList()),
            machine);
    Optional<Finding> finding =
        slowdown.map(found -> SlowdownFinding.of(found, delays.thresholdNanos()));
    result =
        new Result(
            Optional.of(machine), slowdown.map(found -> found.cause().bottleneck), finding, total);
    if (finding.isPresent() && now.nanos() - nextLogNanos >= 0) {
      nextLogNanos = now.nanos() + LOG_EVERY_NANOS;
      DocWriter attributes = new DocWriter().copyAll(finding.get().numbers());
      node.log().info(NodeLog.Component.COMMAND, LOG_SLOW, "Requests are slow", attributes);
    }
  }

  /** What the machine has done in the last seconds; empty before the first measurement. */
  public Optional<MachineLoad> machine() {
    return result.machine();
  }

  /** Present while requests are slow. */
  public Optional<Finding> finding() {
    return result.finding();
  }

  /** Writes the section {@code machine} of {@code serverStatus}. */
  public void writeMachine(DocWriter into) {
    SyncTimes.Totals syncs = node.data().syncs().totals();
    into.put("syncs", syncs.count()).put("syncMicros", NANOSECONDS.toMicros(syncs.nanos()));
    Optional<MachineLoad> machine = machine();
    machine.ifPresent(known -> known.writeTotals(into));
    into.open("recent");
    machine.ifPresent(known -> known.writeRates(into));
    into.close();
  }

  /** Writes the section {@code slowRequests} of {@code serverStatus}. */
  public void writeSlowRequests(DocWriter into) {
    Result now = result;
    into.put("thresholdMillis", NANOSECONDS.toMillis(delays.thresholdNanos()))
        .put("count", now.total().count())
        .open("micros");
    for (Stage each : Stage.ALL) {
      into.put(each.field(), NANOSECONDS.toMicros(now.total().time().nanos(each)));
    }
    into.close().open("bottleneck");
    for (Bottleneck each : Bottleneck.values()) {
      into.put(each.shown(), now.bottleneck().equals(Optional.of(each)) ? 1 : 0);
    }
    into.close().openArray("findings");
    now.finding().ifPresent(finding -> finding.write(into));
    into.close();
  }
}

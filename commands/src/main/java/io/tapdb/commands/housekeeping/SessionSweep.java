// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.housekeeping;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.node.Cursors;
import io.tapdb.replica.parameter.Parameters;
import io.tapdb.replica.periodic.PeriodicTask;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.Workers;
import io.tapdb.replica.session.OpenTransactions;
import io.tapdb.replica.session.Sessions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Periodically ends expired sessions: closes their cursors on this node and, on a primary, deletes
 * the records of their retryable writes.
 *
 * <p>A retry without its record runs again, and wall clocks may be wrong. So a record is deleted
 * only if the monotonic clock agrees: this process has had the write for the whole timeout.
 */
public final class SessionSweep {
  private static final long PERIOD_MILLIS = 60_000;
  private static final int MAX_AT_ONCE = 1000;
  private static final int LOG_FAILED = 7310070;

  private final Sessions sessions;
  private final Cursors cursors;
  private final OpenTransactions transactions;
  private final NodeData data;
  private final Membership member;
  private final Parameters parameters;
  private final Workers workers;
  private final NodeClock clock;
  private final NodeLog log;
  private final PeriodicTask passes;

  /** One for each pass within the timeout, oldest first. Passes do not overlap. */
  private final Deque<Sample> samples = new ArrayDeque<>();

  /** The newest entry that this process had applied a whole timeout ago. */
  private volatile OpTime expiredUpTo = OpTime.NULL;

  private record Sample(long nanos, OpTime applied) {}

  public SessionSweep(
      Sessions sessions,
      Cursors cursors,
      OpenTransactions transactions,
      NodeData data,
      Membership member,
      Parameters parameters,
      Workers workers,
      NodeClock clock,
      NodeLog log) {
    this.sessions = sessions;
    this.cursors = cursors;
    this.transactions = transactions;
    this.data = data;
    this.member = member;
    this.parameters = parameters;
    this.workers = workers;
    this.clock = clock;
    this.log = log;
    this.passes = PeriodicTask.async(workers, () -> PERIOD_MILLIS, this::pass);
  }

  public void start() {
    passes.start();
  }

  public void stop() {
    passes.stop();
  }

  private void pass() {
    long idle = parameters.sessionTimeoutMinutes.get() * 60_000;
    sessions.expire(idle).forEach(cursors::killOf);
    // also of sessions that were ended while one of their requests was on its way
    transactions.endOf(session -> !sessions.has(session));
    data.use(() -> sample(idle));
    if (!member.view().isWritable() || !data.use(() -> forget(idle))) {
      passes.finishRun();
    }
  }

  private void sample(long idleMillis) {
    OpTime applied = data.engine().published();
    long now = clock.nanos();
    samples.addLast(new Sample(now, applied));
    while (now - samples.getFirst().nanos() >= TimeUnit.MILLISECONDS.toNanos(idleMillis)) {
      expiredUpTo = samples.removeFirst().applied();
    }
  }

  /** Deletes a batch of the records of sessions that have not written for some time. */
  private void forget(long idleMillis) {
    long second = (clock.millis() - idleMillis) / 1000;
    List<SessionId> idle =
        data.engine().sessions().idleSince(second, expiredUpTo, MAX_AT_ONCE, sessions::has);
    if (idle.isEmpty() || passes.isStopped()) {
      passes.finishRun();
      return;
    }
    data.engine()
        .sessions()
        .forget(
            idle,
            WriteListener.of(
                (found, at) -> {
                  // not on the commit lane, which must not wait for the disk
                  workers.execute(() -> forgetMore(idleMillis, idle.size() == MAX_AT_ONCE));
                },
                this::failed));
  }

  private void forgetMore(long idleMillis, boolean more) {
    if (!more || !data.use(() -> forget(idleMillis))) {
      passes.finishRun();
    }
  }

  private void failed(RuntimeException failure) {
    if (!(failure instanceof TapdbException)) {
      log.warn(
          NodeLog.Component.COMMAND,
          LOG_FAILED,
          "Expired sessions could not be deleted; the next pass tries again",
          new DocWriter().put("error", String.valueOf(failure.getMessage())));
    }
    passes.finishRun();
  }
}

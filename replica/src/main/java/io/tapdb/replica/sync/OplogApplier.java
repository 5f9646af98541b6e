// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.write.ParsedLogEntry;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.Damage;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Applies the oplog on a secondary: reads entries in batches and passes them to the engine, some
 * batches ahead. Entries that a delayed member must hold back wait in the oplog, not in memory.
 *
 * <p>Confined to one executor; the engine's work runs on another. An applier is used for one period
 * of replication and then closed.
 */
final class OplogApplier implements OplogReader.Taker {
  private static final OplogReader.Portion PORTION = new OplogReader.Portion(2000, 4L << 20);
  private static final int MAX_IN_FLIGHT = 2;

  private final PlaneContext context;
  private final OplogReader reader;
  private final ApplyBatchSize pace;
  private final SlowApplyLog timer;
  private final Deque<RawEntry> taken = new ArrayDeque<>();
  private int inFlight;
  private boolean lookingAgain;
  private boolean closed;
  private Runnable whenDrained;
  private Runnable whenIdle;

  /** Starts after the last applied entry. */
  OplogApplier(PlaneContext context, OpTime applied) {
    this.context = context;
    this.pace = new ApplyBatchSize(context);
    this.timer = context.appliedEntries();
    this.reader =
        new OplogReader(context.oplog(), applied, context.workers(), context.replicationExecutor());
  }

  /** Continues if there is something to apply. */
  void work() {
    boolean more = true;
    while (more && !closed && inFlight < MAX_IN_FLIGHT) {
      if (taken.isEmpty() && context.oplog().last().isAfter(reader.at())) {
        reader.take(PORTION, this);
      }
      more = applyTaken();
    }
    tellIfDone();
  }

  /** Runs the task as soon as everything in the oplog has been applied. */
  void whenDrained(Runnable task) {
    whenDrained = task;
    work();
  }

  /** Stops applying, and runs the task when work in progress has ended. */
  void close(Runnable idle) {
    closed = true;
    reader.close();
    taken.clear();
    whenDrained = null;
    whenIdle = idle;
    tellIfDone();
  }

  private void tellIfDone() {
    if (inFlight > 0) {
      return;
    }
    if (whenIdle != null) {
      Runnable task = whenIdle;
      whenIdle = null;
      task.run();
    } else if (whenDrained != null
        && !closed
        && taken.isEmpty()
        && reader.at().equals(context.oplog().last())) {
      Runnable task = whenDrained;
      whenDrained = null;
      task.run();
    }
  }

  @Override
  public void taken(List<RawEntry> entries) {
    taken.addAll(entries);
    if (reader.isPrompt()) {
      return;
    }
    work();
  }

  @Override
  public void lost(IOException why) {
    context.data().freezeOrStop(why, Damage.Notice.READ);
    closed = true;
  }

  private boolean applyTaken() {
    long newest = Long.MAX_VALUE;
    long delay = context.delaySecs();
    if (delay > 0) {
      newest = context.clock().millis() - delay * 1000;
    }
    int max = pace.nextBatchSize();
    List<RawEntry> due = new ArrayList<>(Math.min(max, taken.size()));
    while (!taken.isEmpty()
        && due.size() < max
        && (delay <= 0 || taken.peek().wallMillis() <= newest)) {
      due.add(taken.remove());
    }
    if (max == 0 && !taken.isEmpty()) {
      lookAgainSoon();
    }
    if (due.isEmpty()) {
      return false;
    }
    inFlight++;
    context.applyExecutor().execute(() -> apply(due));
    return true;
  }

  private void lookAgainSoon() {
    if (lookingAgain) {
      return;
    }
    lookingAgain = true;
    context
        .workers()
        .schedule(
            ApplyBatchSize.PAUSE_MILLIS, () -> context.replicationExecutor().execute(this::again));
  }

  private void again() {
    lookingAgain = false;
    work();
  }

  private void apply(List<RawEntry> due) {
    List<ParsedLogEntry> entries = new ArrayList<>(due.size());
    long bytes = 0;
    for (RawEntry entry : due) {
      entries.add(new ParsedLogEntry(entry.opTime(), entry.bytes()));
      bytes += entry.bytes().length;
    }
    context.metrics().bytesApplied.add(bytes);
    Ending ending = new Ending(due.size(), bytes, context.clock().nanos());
    boolean open =
        context.data().use(() -> context.data().engine().role().apply(entries, timer, ending));
    if (!open) {
      context.replicationExecutor().execute(() -> ended(false));
    }
  }

  /** Receives the outcome of a batch. */
  private final class Ending implements WriteListener<OpTime> {
    private final int count;
    private final long bytes;
    private final long begun;

    Ending(int count, long bytes, long begun) {
      this.count = count;
      this.bytes = bytes;
      this.begun = begun;
    }

    @Override
    public void committed(OpTime last, OpTime at) {
      // entries that were in the oplog when it was opened have not been counted as waiting
      context.metrics().entriesUnapplied.add(-count);
      context.metrics().bytesUnapplied.add(-bytes);
      context.oplog().applied(last);
      context.metrics().batchesApplied.increment();
      context.metrics().entriesApplied.add(count);
      long took = context.clock().nanos() - begun;
      context.metrics().applyNanos.add(took);
      pace.applied(count, took);
      context.replicationExecutor().execute(() -> ended(true));
    }

    @Override
    public void failed(RuntimeException failure) {
      boolean closing =
          failure instanceof TapdbException known
              && known.code() == ErrorCode.INTERRUPTED_AT_SHUTDOWN;
      if (!closing) {
        context.fault(failure);
      }
      context.replicationExecutor().execute(() -> ended(false));
    }
  }

  private void ended(boolean applied) {
    inFlight--;
    if (!applied) {
      // the data are being closed; another applier continues afterwards
      closed = true;
      taken.clear();
    }
    work();
  }
}

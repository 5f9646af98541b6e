// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.core.Event;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.level.FeatureLevel;
import java.util.function.Consumer;

/**
 * The primary's side of the data plane: writes the first entry of the term, writes a no-op entry
 * when there have been no writes for some time, and ends when the commit lane is idle. Confined to
 * one executor, except for the callbacks of the lane.
 */
final class PrimarySide {
  private static final long RETRY_MILLIS = 100;
  private static final long NANOS_PER_SECOND = 1_000_000_000L;

  private final PlaneContext context;
  private boolean active;
  private boolean writable;
  private boolean paused;
  private long term;
  private OpTime lastSeen = OpTime.NULL;
  private long lookedAtNanos;

  PrimarySide(PlaneContext context) {
    this.context = context;
  }

  /** Begins a term as primary; everything in the oplog is applied, and nothing else appends. */
  void begin(long newTerm) {
    active = true;
    writable = false;
    paused = false;
    term = newTerm;
    context.oplog().leading(true);
    writeFirst(newTerm);
  }

  private void writeFirst(long inTerm) {
    if (!active || term != inTerm) {
      return;
    }
    context
        .data()
        .use(() -> context.data().engine().role().lead(inTerm, message("new primary"), first()));
  }

  private static Doc message(String text) {
    return new DocWriter(64).put("msg", text).build();
  }

  private WriteListener<OpTime> first() {
    long inTerm = term;
    return new WriteListener<>() {
      @Override
      public void committed(OpTime written, OpTime at) {
        context.progress().lead(inTerm, written);
        context.replicationExecutor().execute(() -> opened(inTerm, written));
      }

      @Override
      public void failed(RuntimeException refused) {
        // no room at present, or this member has stepped down meanwhile
        context
            .workers()
            .schedule(
                RETRY_MILLIS,
                () -> context.replicationExecutor().execute(() -> writeFirst(inTerm)));
      }
    };
  }

  private void opened(long inTerm, OpTime written) {
    if (!active || term != inTerm) {
      return;
    }
    writable = true;
    lookedAtNanos = context.nowNanos();
    lastSeen = written;
    context.report(new Event.NoopWritten(inTerm, written));
    context.workers().execute(() -> context.data().use(this::resumeBuilds));
  }

  /**
   * Goes on in its term after the data were reopened with the same oplog.
   *
   * @return false if this member does not lead
   */
  boolean resume() {
    if (writable) {
      context.data().use(() -> context.data().engine().role().lead(term));
      pauseWrites(paused);
      context.workers().execute(() -> context.data().use(this::resumeBuilds));
    } else {
      writeFirst(term);
    }
    return active;
  }

  private void resumeBuilds() {
    context.data().engine().resumeBuilds(context.data().ownBuilds());
  }

  /** Blocks writes, or resumes them. */
  void pauseWrites(boolean held) {
    paused = held;
    if (active) {
      context
          .data()
          .use(
              () -> {
                if (held) {
                  context.data().engine().role().pause(last -> {});
                } else {
                  context.data().engine().role().resumeWrites();
                }
              });
    }
  }

  /** Refuses new writes, and runs the task when the last one has ended. */
  void end(Runnable done) {
    active = false;
    writable = false;
    boolean open =
        context
            .data()
            .use(
                () ->
                    context
                        .data()
                        .engine()
                        .role()
                        .follow(last -> context.replicationExecutor().execute(() -> ended(done))));
    if (!open) {
      ended(done);
    }
  }

  private void ended(Runnable done) {
    context.oplog().leading(false);
    context.progress().follow();
    done.run();
  }

  /** Writes a no-op entry if there were no writes for some time; called often. */
  void tick() {
    long pause = context.parameters().periodicNoopIntervalSecs.get() * NANOS_PER_SECOND;
    if (!writable || context.nowNanos() - lookedAtNanos < pause) {
      return;
    }
    lookedAtNanos = context.nowNanos();
    OpTime last = context.oplog().last();
    boolean idle = last.equals(lastSeen);
    lastSeen = last;
    if (idle && context.parameters().writePeriodicNoops.get()) {
      context
          .data()
          .use(
              () ->
                  context
                      .data()
                      .engine()
                      .role()
                      .writeNoop(message("periodic noop"), new Unanswered()));
    }
  }

  /** Nothing waits for this entry; if it cannot be written now, another one follows later. */
  private static final class Unanswered implements WriteListener<OpTime> {
    @Override
    public void committed(OpTime written, OpTime at) {
      // nothing else to do
    }

    @Override
    public void failed(RuntimeException failure) {
      // writes of users report the error
    }
  }

  /**
   * Writes the first entries of a new set. One without data begins with undo, before any client can
   * write; older data keep their feature level, and so the way back to an earlier version.
   *
   * @param level the highest feature level that all first members support
   */
  void initiate(int level, Runnable durable) {
    boolean hasUndo =
        level >= FeatureLevel.UNDO
            && context.parameters().undoInNewSets.get()
            && context.oplog().last().equals(OpTime.NULL);
    Consumer<OpTime> finish =
        last ->
            context
                .replicationExecutor()
                .execute(() -> end(() -> context.data().waiters().await(last, durable)));
    Consumer<OpTime> next =
        hasUndo
            ? first ->
                new FirstUndo(context.data(), context.workers(), context::fault).write(finish)
            : finish;
    context.oplog().leading(true);
    boolean open =
        context
            .data()
            .use(
                () ->
                    context
                        .data()
                        .engine()
                        .role()
                        .lead(
                            0,
                            message("initiating set"),
                            WriteListener.of(
                                (written, at) -> next.accept(written), context::fault)));
    if (!open) {
      throw new IllegalStateException("a set is initiated while the data are closed");
    }
  }
}

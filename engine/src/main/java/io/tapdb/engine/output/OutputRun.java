// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.output;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.Reservation;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.request.OutputMonitor;
import io.tapdb.engine.write.CommitLane;
import io.tapdb.engine.write.StoppableTask;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.engine.write.WriteTask;
import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/**
 * Writes the rows of a pipeline to a collection, portion by portion, so that other writes can run
 * in between, no commit takes long, and memory holds few rows. Portions are read on workers.
 *
 * @param <R> a row that is ready to be written
 */
public abstract class OutputRun<R> {
  private static final int PORTION = 500;
  private static final long PORTION_BYTES = 4 << 20;

  /** A prepared row takes this much for its query and its update, beside copies of its bytes. */
  private static final int ROW_OVERHEAD_BYTES = 2048;

  private static final int COPIES_OF_ROW = 3;

  /**
   * The environment of a run.
   *
   * @param lane where the target is written
   * @param workers where rows are read and writes are planned
   */
  public record Environment(
      CommitLane lane, Executor workers, Operation operation, OutputMonitor monitor) {}

  /**
   * The outcome of one write.
   *
   * @param taken how many rows it has processed, in order
   * @param modified how many documents it has changed, besides new ones
   * @param failure why a row could not be written, or null
   */
  record Written(int taken, long modified, TapdbException failure) {}

  private final Environment environment;
  private final Rows rows;
  private final WriteListener<Boolean> listener;
  private List<R> portion = List.of();
  private long portionCharged;
  private OpTime last = OpTime.NULL;

  /**
   * A run that has not begun.
   *
   * @param rows closed at the end
   * @param listener receives the outcome; a failure leaves what has been merged before
   */
  OutputRun(Environment environment, Rows rows, WriteListener<Boolean> listener) {
    this.environment = environment;
    this.rows = rows;
    this.listener = listener;
  }

  /** Prepares the target, then calls {@link #proceed} or {@link #fail}. */
  public abstract void start();

  /** Prepares a row, so that however often its write is planned, the result is the same. */
  abstract R prepare(Doc row);

  /** The memory of a prepared row that does not follow from its length. */
  long parsedBytes(R prepared) {
    return 0;
  }

  /** The task that writes as many of these rows as it can at once. */
  abstract WriteTask<Written> write(List<R> prepared);

  /**
   * Takes note of a write.
   *
   * @throws TapdbException if nothing more is to be written
   */
  abstract void written(Written outcome);

  /** Called after the last row; calls {@link #succeed} or {@link #fail}. */
  abstract void finish();

  /** Removes what a failed run leaves. */
  void cleanUp() {}

  final OutputMonitor monitor() {
    return environment.monitor();
  }

  final CommitLane lane() {
    return environment.lane();
  }

  /** Submits a task that ends with the request; the next step follows on a worker. */
  final <T> void submit(WriteTask<T> task, BiConsumer<T, OpTime> then) {
    lane()
        .submit(
            new StoppableTask<>(task, environment.operation()),
            false,
            WriteListener.of(
                (answer, at) -> onWorker(() -> took(answer, at, then)), this::failOnWorker));
  }

  /** Neither the lane nor the thread that hands out tickets has time for a step. */
  private void onWorker(Runnable step) {
    environment.workers().execute(() -> guarded(step));
  }

  private void failOnWorker(RuntimeException failure) {
    environment.workers().execute(() -> fail(failure));
  }

  private <T> void took(T answer, OpTime at, BiConsumer<T, OpTime> then) {
    if (!last.equals(OpTime.NULL) && at.term() != last.term()) {
      throw new TapdbException(
          ErrorCode.INTERRUPTED_DUE_TO_REPL_STATE_CHANGE,
          "the results were not written completely: this node has stepped down meanwhile");
    }
    last = at;
    then.accept(answer, at);
  }

  /** Runs a step, which may end the run by an exception. */
  private void guarded(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException failed) {
      fail(failed);
    } catch (StackOverflowError deep) {
      fail(new IllegalStateException("running a pipeline overflowed the stack", deep));
    }
  }

  /** Writes the rows that have been read, or reads the next ones. */
  final void proceed() {
    guarded(
        () -> {
          environment.operation().checkForInterrupt();
          if (portion.isEmpty()) {
            portion = read();
          }
          if (portion.isEmpty()) {
            finish();
          } else {
            monitor().admit(portion.size(), () -> onWorker(this::writePortion), this::failOnWorker);
          }
        });
  }

  /**
   * Reads the next portion, a shorter one if memory is short. All of it is charged, because a run
   * waits without a thread, so any number of them can hold a portion.
   */
  private List<R> read() {
    releasePortion();
    List<R> prepared = new ArrayList<>();
    long bytes = 0;
    boolean hasRoom = true;
    while (hasRoom && prepared.size() < PORTION && bytes < PORTION_BYTES) {
      Doc row = rows.next();
      if (row == null) {
        break;
      }
      R ready = prepare(row);
      long parsed = parsedBytes(ready);
      bytes += row.length() + parsed;
      hasRoom =
          charge(
              ROW_OVERHEAD_BYTES + (long) COPIES_OF_ROW * row.length() + parsed,
              prepared.isEmpty());
      prepared.add(ready);
    }
    return prepared;
  }

  /** Returns whether there is room to spare for more. Only a first row can be refused. */
  private boolean charge(long bytes, boolean isFirst) {
    Reservation memory = environment.operation().memory();
    boolean spare = memory.tryGrowSparingly(bytes);
    if (!spare && isFirst) {
      memory.grow(bytes, "a row of $merge or $out");
    } else if (!spare) {
      memory.growAnyway(bytes);
    }
    portionCharged += bytes;
    return spare;
  }

  private void releasePortion() {
    portion = List.of();
    environment.operation().memory().shrink(portionCharged);
    portionCharged = 0;
  }

  private void writePortion() {
    submit(
        write(portion),
        (outcome, at) -> {
          portion = portion.subList(outcome.taken(), portion.size());
          written(outcome);
          proceed();
        });
  }

  /** Ends the run; everything has been written. */
  final void succeed() {
    rows.close();
    listener.committed(true, last.equals(OpTime.NULL) ? lane().durabilityTarget() : last);
  }

  /** Ends the run early. */
  final void fail(RuntimeException failure) {
    // first, because the open snapshot keeps the store from being closed
    cleanUp();
    rows.close();
    releasePortion();
    listener.failed(failure);
  }
}

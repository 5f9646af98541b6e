// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.access;

import io.tapdb.document.Operation;
import io.tapdb.engine.modify.DocumentEdit;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.port.Workers;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Makes changes of users and roles one after the other, so that each decides on what those before
 * it have left: no user gets a role that is just being dropped. Waiting takes no thread.
 */
public final class AccountChanges {
  private final NodeData data;
  private final UserDirectoryCache cache;
  private final Workers workers;
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private boolean busy;

  /** A change of the stored users and roles. */
  public interface Change {
    /**
     * Adds to an edit; called again with a new one if it {@link DocumentEdit#hasLeftSome}.
     *
     * @return how many users or roles it has dropped
     */
    int make(DocumentEdit edit);
  }

  private record Round(int dropped, boolean isLast) {}

  AccountChanges(NodeData data, UserDirectoryCache cache, Workers workers) {
    this.data = data;
    this.cache = cache;
    this.workers = workers;
  }

  /**
   * Makes a change of one user or role; may wait for the disk. When the listener is called, the
   * change counts on this node.
   */
  public void make(
      Operation operation, Consumer<DocumentEdit> change, WriteListener<Integer> done) {
    makeInSteps(
        operation,
        edit -> {
          change.accept(edit);
          return 0;
        },
        done);
  }

  /** The same for a change that may take several edits. */
  public void makeInSteps(Operation operation, Change change, WriteListener<Integer> done) {
    enqueue(new Job(operation, false, change, done));
  }

  /**
   * The same for a change of many documents, each edit of which is one oplog entry; the data must
   * have the feature level of transactions.
   */
  public void makeAtomically(Operation operation, Change change, WriteListener<Integer> done) {
    enqueue(new Job(operation, true, change, done));
  }

  private void enqueue(Job job) {
    synchronized (this) {
      if (busy) {
        waiting.add(job);
        return;
      }
      busy = true;
    }
    job.run();
  }

  private synchronized void startNext() {
    Runnable next = waiting.poll();
    busy = next != null;
    if (busy) {
      workers.execute(next);
    }
  }

  /** One change, from its turn to its end. */
  private final class Job implements Runnable, WriteListener<Round> {
    private final Operation operation;
    private final boolean asOneEntry;
    private final Change change;
    private final WriteListener<Integer> done;
    private final AtomicBoolean hasTurn = new AtomicBoolean(true);
    private int dropped;

    Job(Operation operation, boolean asOneEntry, Change change, WriteListener<Integer> done) {
      this.operation = operation;
      this.asOneEntry = asOneEntry;
      this.change = change;
      this.done = done;
    }

    @Override
    public void run() {
      try {
        if (!data.use(
            () -> data.engine().system().edit(operation, asOneEntry, this::round, this))) {
          failed(NodeData.dataUnavailable());
        }
      } catch (RuntimeException unforeseen) {
        // the node may survive it, and then the changes that wait must not wait for ever
        passTurn();
        done.failed(unforeseen);
      }
    }

    private Round round(DocumentEdit edit) {
      operation.checkForInterrupt();
      return new Round(change.make(edit), !edit.hasLeftSome());
    }

    @Override
    public void committed(Round round, OpTime at) {
      dropped += round.dropped();
      workers.execute(round.isLast() ? () -> finish(at) : this);
    }

    private void finish(OpTime at) {
      passTurn();
      cache.refresh();
      done.committed(dropped, at);
    }

    private void passTurn() {
      if (hasTurn.getAndSet(false)) {
        startNext();
      }
    }

    @Override
    public void failed(RuntimeException failure) {
      passTurn();
      done.failed(failure);
    }
  }
}

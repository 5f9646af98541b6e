// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.Wait;
import io.tapdb.engine.store.VersionStore;
import java.time.InstantSource;
import java.util.concurrent.Executor;

/**
 * The lane's part of transactions: it notes which documents and unique values they have written
 * ({@link WriteIntents}), and makes other writes of these wait. Lane only, unless a method says
 * otherwise.
 */
final class TransactionWaits {
  private final Transactions transactions;
  private final CommitLane lane;
  private final VersionStore store;
  private final Conflicts conflicts;
  private final InstantSource clock;
  private final Executor workers;
  private final WriteIntents intents = new WriteIntents();

  TransactionWaits(
      Transactions transactions,
      CommitLane lane,
      VersionStore store,
      CommitLane.Environment environment) {
    this.transactions = transactions;
    this.lane = lane;
    this.store = store;
    this.conflicts = new Conflicts(store);
    this.clock = environment.clock();
    this.workers = environment.planners();
  }

  /** Acquires the write intents of a statement, or makes it wait. */
  void run(TransactionStatement<?> statement) {
    Transaction transaction = statement.transaction();
    if (!statement.take()) {
      return;
    }
    if (lane.isClosed()) {
      statement.fail(Refusals.shuttingDown());
      return;
    }
    if (!transaction.isOpen()) {
      statement.fail(
          transaction.gate() == lane.gate() ? transaction.ended() : WriteGate.replacedError());
      return;
    }
    if (!statement.prepare(workers) || meetsOthers(statement)) {
      return;
    }
    if (hasChanged(statement.plan(), statement.comparedAt())) {
      workers.execute(statement::compareAgain);
    } else {
      intents.add(statement.plan(), transaction);
      if (statement.plan().isSmall()) {
        statement.finish();
      } else {
        workers.execute(statement::finish);
      }
    }
  }

  /**
   * Makes a statement wait, or fails it, if another transaction or a reservation has its documents.
   */
  private boolean meetsOthers(TransactionStatement<?> statement) {
    Transaction holder = holder(statement.plan(), statement.transaction());
    WriteReservation reservation =
        holder == null ? lane.reservations().blocking(statement, statement.plan()) : null;
    if (holder == null && reservation == null) {
      return false;
    }
    if (!statement.mayWait()) {
      statement.fail(TransactionStatement.conflict());
      return true;
    }
    if (holder != null) {
      statement.operation().waitsFor(Wait.TRANSACTION);
      intents.await(holder, statement);
    } else {
      statement.operation().waitsFor(Wait.CONFLICT);
      lane.reservations().await(reservation, statement);
    }
    statement.park();
    return true;
  }

  /**
   * Has a worker plan a statement again while others keep off its documents; see {@link
   * WriteReservation}.
   */
  void planWithReservation(TransactionStatement<?> statement, boolean wide, Runnable planning) {
    if (!meetsOthers(statement)) {
      lane.reservations().begin(new WriteReservation(statement, statement.plan(), wide), planning);
    }
  }

  /**
   * The transaction for which a plan has to wait, or null. One that has been open too long is ended
   * instead.
   */
  private Transaction holder(WritePlan plan, Transaction asking) {
    Transaction holder = intents.holder(plan, asking);
    while (holder != null) {
      endIfOverdue(holder);
      if (holder.isHolding()) {
        return holder;
      }
      release(holder);
      holder = intents.holder(plan, asking);
    }
    return null;
  }

  private boolean hasChanged(WritePlan plan, long since) {
    if (store.published().timestamp() == since) {
      return false;
    }
    for (WritePlan.Step step : plan.steps()) {
      if (step instanceof WritePlan.DocumentStep document
          && conflicts.changed(document.write(), since)) {
        return true;
      }
    }
    return false;
  }

  /** Another transaction that has written what a job writes, or null. */
  Transaction holderFor(WriteJob<?> job) {
    boolean isCovered = job.planned.writes().isCoveredByIntents();
    return isCovered ? null : holder(job.planned.writes(), job.transaction);
  }

  /** Submits a job again when that transaction has ended. */
  void await(Transaction holder, WriteJob<?> job) {
    job.task.operation().waitsFor(Wait.TRANSACTION);
    intents.await(holder, job);
  }

  void release(Transaction ended) {
    intents.release(ended).forEach(lane::enqueue);
  }

  /** Ends those that have been open too long and that others wait for. */
  private void endOverdue() {
    intents.dropEndedWork();
    intents.awaited().forEach(this::endIfOverdue);
  }

  private void endIfOverdue(Transaction holder) {
    if (clock.millis() >= holder.endMillis()) {
      transactions.end(holder, TransactionEnd.LIFETIME);
    }
  }

  /** Ends waiting work whose request has been killed, and overdue transactions; on any thread. */
  void checkWaiting() {
    if (!intents.parked().isEmpty()) {
      intents.parked().forEach(LaneItem::endIfStopped);
      lane.runBetweenWrites(this::endOverdue);
    }
  }

  /** How many writes wait; on any thread. */
  int count() {
    return intents.parked().size();
  }
}

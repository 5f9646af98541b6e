// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.session;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WouldBlock;
import io.tapdb.engine.Engine;
import io.tapdb.engine.session.RetryableWrite;
import io.tapdb.engine.session.SessionState;
import io.tapdb.engine.write.Transaction;
import io.tapdb.engine.write.TransactionEnd;
import io.tapdb.engine.write.Transactions;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.oplog.OpTime;
import java.util.concurrent.atomic.AtomicBoolean;

/** How one request uses the transaction of its session: alone, from {@link #enter} to the end. */
public final class TransactionUse {
  private final OpenTransactions all;
  private final TransactionFields fields;
  private final AtomicBoolean entered = new AtomicBoolean();
  private volatile Transaction transaction;

  /** Null before {@link #enter}: the session may be ended while the request is delayed. */
  private volatile SessionTransaction of;

  TransactionUse(OpenTransactions all, TransactionFields fields) {
    this.all = all;
    this.fields = fields;
  }

  public TransactionFields fields() {
    return fields;
  }

  /**
   * Begins the use, or waits until other requests of the session have ended.
   *
   * @param later called on a worker if it had to wait
   */
  public boolean enter(Runnable later) {
    // not on the stack of the request before it, because any number of requests may be waiting
    Runnable next =
        () -> {
          begin();
          all.workers.execute(later);
        };
    boolean[] free = new boolean[1];
    all.withSession(
        fields.session(),
        found -> {
          of = found;
          free[0] = found.enter(next);
        });
    if (free[0]) {
      begin();
    }
    return free[0];
  }

  private void begin() {
    of.entered(all.clock.nanos());
    entered.set(true);
  }

  /** Ends the use; may be called again. */
  public void leave() {
    if (entered.compareAndSet(true, false)) {
      of.left(all.clock.nanos());
      of.leave();
    }
  }

  /** The open transaction of a statement; null before {@link #open} and for other requests. */
  public Transaction transaction() {
    return transaction;
  }

  /**
   * Finds or begins the transaction of a statement, with the data open.
   *
   * @param memoryOnly whether it may only read from memory; otherwise {@link WouldBlock} is thrown
   * @throws TapdbException when there is no such transaction, or it cannot begin
   */
  public void open(boolean memoryOnly) {
    if (transaction == null && fields.isStatement()) {
      transaction =
          fields.role() == TransactionFields.Role.START ? start(memoryOnly) : running(memoryOnly);
    }
  }

  private Transaction start(boolean memoryOnly) {
    if (of.number() > fields.number()) {
      // it was delayed, and its client has gone on
      throw SessionState.tooOld(
          new RetryableWrite(fields.session(), fields.number(), 0), of.number());
    }
    Transactions engine = all.data.engine().transactions();
    if (of.number() == fields.number()
        || engine.committedAt(fields.session(), fields.number(), memoryOnly) != null) {
      throw new TapdbException(
          ErrorCode.CONFLICTING_OPERATION_IN_PROGRESS,
          "Transaction " + fields.number() + " has been started already on this session");
    }
    all.supersede(fields.session(), fields.number());
    long lifetime = all.parameters.transactionLifetimeSecs.get() * 1000;
    Transaction begun =
        all.data
            .engine()
            .begin(
                new Transaction.Start(
                    fields.session(),
                    fields.number(),
                    fields.timestamp(),
                    lifetime,
                    stop -> all.workers.schedule(all.parameters.transactionWaitMillis.get(), stop),
                    how -> all.ended(of, fields.number(), how)),
                memoryOnly);
    of.begun(begun, all.clock.millis(), all.clock.nanos());
    all.counters().started();
    return begun;
  }

  private Transaction running(boolean memoryOnly) {
    Transaction open = of.open();
    if (open != null && open.number() == fields.number()) {
      return open;
    }
    if (committedAt(memoryOnly) != null) {
      throw new TapdbException(
          ErrorCode.TRANSACTION_COMMITTED,
          "Transaction " + fields.number() + " has been committed.");
    }
    throw none();
  }

  private TapdbException none() {
    return new TapdbException(
        ErrorCode.NO_SUCH_TRANSACTION,
        of.number() == fields.number()
            ? "Transaction " + fields.number() + " has been aborted."
            : "Given transaction number "
                + fields.number()
                + " does not match any in-progress transactions. The active transaction number is "
                + of.number());
  }

  /**
   * The entry that committed it or, if it has written nothing, the state that it had read; null if
   * this node does not know that it was committed.
   */
  private OpTime committedAt(boolean memoryOnly) {
    Engine engine = all.data.engine();
    OpTime read = of.number() == fields.number() ? of.committedAt() : null;
    // since another term has begun, what it had read may have been rolled back
    return read != null && read.term() == engine.published().term()
        ? read
        : engine.transactions().committedAt(fields.session(), fields.number(), memoryOnly);
  }

  /** The outcome of a request to commit. */
  public interface Commit {
    /**
     * It is committed, by this request or an earlier one; not necessarily on a majority yet.
     *
     * @param at the entry that the write concern has to wait for
     */
    void committed(OpTime at);

    /**
     * This node does not know the transaction, but a later primary may have committed it.
     *
     * @param noSuchTransaction the error for the client if there is no such primary
     */
    void unknown(TapdbException noSuchTransaction);

    void failed(RuntimeException failure);
  }

  /** Commits the transaction, or finds out that it has been committed. */
  public void commit(Operation operation, boolean memoryOnly, Commit outcome) {
    Transaction open = of.open();
    if (open == null || open.number() != fields.number()) {
      if (committedAt(memoryOnly) != null) {
        // the entry may be of an earlier term, in which nothing can be acknowledged any more
        outcome.committed(all.data.engine().published());
      } else if (of.isAborted(fields.number())) {
        outcome.failed(none());
      } else {
        // a commit that was rolled back here may return with a member that still has it
        outcome.unknown(none());
      }
      return;
    }
    long bytes = open.bytes();
    all.data
        .engine()
        .transactions()
        .commit(
            open,
            operation,
            memoryOnly,
            new WriteListener<>() {
              @Override
              public void committed(Integer operations, OpTime at) {
                if (operations == 0) {
                  // any other has a record of its session, which a rollback reverts
                  of.committed(at);
                }
                all.counters().committed(operations, bytes);
                // the same commit may be sent again while this one waits for its write concern
                leave();
                outcome.committed(at);
              }

              @Override
              public void failed(RuntimeException failure) {
                outcome.failed(failure);
              }
            });
  }

  /** Whether a commit is short enough for the thread that received the request. */
  public boolean commitsLittle() {
    Transaction open = of.open();
    return open == null || open.bytes() <= WouldBlock.SHORT_BYTES;
  }

  /** How many operations a commit would write. */
  public long operations() {
    Transaction open = of.open();
    return open == null || open.number() != fields.number() ? 1 : Math.max(1, open.operations());
  }

  /**
   * Aborts the transaction.
   *
   * @throws TapdbException when there is none
   */
  public void abort(boolean memoryOnly) {
    Transaction open = of.open();
    if (open != null && open.number() == fields.number()) {
      all.end(open, TransactionEnd.CLIENT);
    } else if (committedAt(memoryOnly) != null) {
      throw new TapdbException(
          ErrorCode.TRANSACTION_COMMITTED,
          "Transaction " + fields.number() + " has been committed.");
    } else {
      throw none();
    }
  }

  /**
   * Ends the transaction because this statement has failed, unless it was refused before it began:
   * the client may then send it again.
   */
  public void failed() {
    if (transaction != null) {
      all.end(transaction, TransactionEnd.ERROR);
    }
  }

  /** Notes that a cursor stays open, which must not outlive the transaction. */
  public void keepsCursor() {
    of.keepsCursors();
  }
}

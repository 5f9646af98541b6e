// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.session;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.Tables;

/**
 * Which statements of a retryable write have already been executed, as of the snapshot of a plan.
 */
public final class SessionState {
  private final Snapshot snapshot;
  private final RetryableWrite write;
  private final SessionHead head;

  /** The row read last, since statements are usually looked up in sequence. */
  private StatementRow row;

  private SessionState(Snapshot snapshot, RetryableWrite write, SessionHead head) {
    this.snapshot = snapshot;
    this.write = write;
    this.head = head;
  }

  /**
   * Looks up the session.
   *
   * @throws TapdbException {@link ErrorCode#TRANSACTION_TOO_OLD} when it has a later write
   */
  public static SessionState of(Snapshot snapshot, RetryableWrite write) {
    SessionHead head = SessionHead.read(snapshot, write.session());
    if (!head.isEmpty() && head.row().txnNumber() > write.txnNumber()) {
      throw tooOld(write, head.row().txnNumber());
    }
    return new SessionState(snapshot, write, head);
  }

  /** The error for a write whose session has a later one. */
  public static TapdbException tooOld(RetryableWrite write, long newer) {
    return new TapdbException(
        ErrorCode.TRANSACTION_TOO_OLD,
        "Retryable write with txnNumber "
            + write.txnNumber()
            + " is prohibited on session "
            + write.session()
            + " because a newer retryable write with txnNumber "
            + newer
            + " has already started on this session.");
  }

  /** The session rows that the plan relies on. */
  public SessionHead head() {
    return head;
  }

  /** The mark in the log entry of the statement at that index. */
  public StatementMark mark(int place, StatementMark.Image image) {
    return write.mark(place, image);
  }

  /** The statement at that index if it was executed before, or null. */
  public Done findExecuted(int place) {
    if (head.isEmpty() || head.row().txnNumber() != write.txnNumber()) {
      return null;
    }
    int statement = write.statement() + place;
    ExecutedStatement last = head.row().last();
    if (last.op() == ExecutedStatement.COMMIT) {
      throw new TapdbException(
          ErrorCode.TRANSACTION_COMMITTED,
          "Cannot retry a retryable write with the number of a committed transaction: txnNumber "
              + write.txnNumber()
              + " on session "
              + write.session());
    }
    if (last.number() == statement) {
      return new Done(last);
    }
    ExecutedStatement earlier = statement < head.row().reach() ? earlier(statement) : null;
    return earlier == null ? null : new Done(earlier);
  }

  private ExecutedStatement earlier(int statement) {
    if (row == null || !row.isFor(statement)) {
      byte[] stored = snapshot.get(Tables.STATEMENTS, StatementRow.key(write.session(), statement));
      row = new StatementRow(write.txnNumber(), statement);
      if (stored != null) {
        row.load(stored);
      }
    }
    return row.find(statement);
  }

  /** A statement that was executed before. */
  public final class Done {
    private final ExecutedStatement done;

    private Done(ExecutedStatement done) {
      this.done = done;
    }

    /** Its number within the write. */
    public int statement() {
      return done.number();
    }

    public boolean inserted() {
      return done.op() == 'i';
    }

    public boolean removed() {
      return done.op() == 'd';
    }

    /** The {@code _id} of the inserted document, or a missing value. */
    public Value insertedId() {
      return done.id();
    }

    /**
     * The stored pre- or post-image.
     *
     * @throws TapdbException when there is none: the same number was used for another write, or
     *     this member lacked the document, of a collection in memory, when it applied the entry
     */
    public Doc image() {
      Doc image = SessionTable.image(snapshot, write.session(), write.txnNumber(), done.number());
      if (image == null) {
        throw executedBut(
            "this member has no document to return for it: it was no findAndModify, or its"
                + " collection is in memory and was incomplete here");
      }
      return image;
    }

    /** The error for a client that reuses the number of one write for another. */
    public TapdbException mismatch(String expected) {
      return executedBut("is not one that " + expected);
    }

    private TapdbException executedBut(String problem) {
      return new TapdbException(
          ErrorCode.INCOMPLETE_TRANSACTION_HISTORY,
          "statement "
              + done.number()
              + " of the write with txnNumber "
              + write.txnNumber()
              + " on session "
              + write.session()
              + " was executed before, but "
              + problem);
    }
  }
}

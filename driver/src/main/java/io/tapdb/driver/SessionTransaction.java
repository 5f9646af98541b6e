// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import io.tapdb.driver.internal.bson.CommandWriter;
import io.tapdb.driver.internal.bson.FieldList;
import io.tapdb.driver.internal.wire.CommandObserver;
import java.util.Set;
import org.bson.BsonBoolean;
import org.bson.BsonInt64;

/**
 * One transaction of a session as the client sees it: its number, its options, and which step may
 * follow.
 *
 * <p>The server learns of a transaction with its first statement. Until a command has been sent,
 * there is nothing to commit or to abort there.
 */
final class SessionTransaction implements CommandObserver {
  private static final int NO_SUCH_TRANSACTION = 251;

  private enum Phase {
    ACTIVE,
    COMMITTED,
    ABORTED
  }

  private final long number;
  private final TapTransactionOptions options;
  private volatile Phase phase = Phase.ACTIVE;
  private volatile boolean begun;
  private volatile Throwable firstFailure;
  private volatile TapException unknownOutcome;

  SessionTransaction(long number, TapTransactionOptions options) {
    this.number = number;
    this.options = options;
  }

  TapTransactionOptions options() {
    return options;
  }

  /** Whether statements can still join it. */
  boolean isActive() {
    return phase == Phase.ACTIVE;
  }

  /** Whether a server may know it. */
  boolean hasBegun() {
    return begun;
  }

  /** Ends it with a commit, or repeats the commit; returns whether this is a repetition. */
  boolean commit() {
    if (phase == Phase.ABORTED) {
      throw new IllegalStateException(
          "Cannot call commitTransaction after calling abortTransaction.");
    }
    boolean repeated = phase == Phase.COMMITTED;
    phase = Phase.COMMITTED;
    return repeated;
  }

  /** The last failure of a commit that left open whether it took effect, or null. */
  TapException unknownOutcome() {
    return unknownOutcome;
  }

  void unknownOutcome(TapException failure) {
    unknownOutcome = failure;
  }

  /** Ends it without effect. */
  void abort() {
    if (phase != Phase.ACTIVE) {
      throw new IllegalStateException(
          phase == Phase.COMMITTED
              ? "Cannot call abortTransaction after calling commitTransaction."
              : "Cannot call abortTransaction twice.");
    }
    phase = Phase.ABORTED;
  }

  /**
   * Adds the fields of the next statement.
   *
   * @param readConcern where the transaction begins to read, for its first statement
   */
  void writeStatement(CommandWriter command, FieldList readConcern) {
    refuse(command, "readConcern", "Cannot set read concern after starting a transaction");
    refuse(command, "writeConcern", "Cannot set write concern after starting a transaction");
    write(command);
    if (!begun) {
      command.bool("startTransaction", true).fields(readConcern);
    }
  }

  private static void refuse(CommandWriter command, String field, String why) {
    if (command.has(field)) {
      throw new IllegalArgumentException(why + ": use the options of startTransaction.");
    }
  }

  /** Adds the fields that tie a command to this transaction. */
  void write(CommandWriter command) {
    command.int64("txnNumber", number).bool("autocommit", false);
  }

  /** The same fields for the further batches of a cursor. */
  FieldList ofGetMore() {
    return FieldList.EMPTY
        .with("txnNumber", new BsonInt64(number))
        .with("autocommit", BsonBoolean.FALSE);
  }

  /**
   * Records that a command of the transaction has failed. The first failure ends it on the server,
   * so it becomes the cause of the later ones.
   */
  @Override
  public void failed(Throwable failure) {
    if (failure instanceof TapException known && known.hasErrorLabel("SystemOverloadedError")) {
      // the statement was not started, so it is sent again
      return;
    }
    if (firstFailure == null) {
      firstFailure = failure;
    } else if (failure instanceof TapCommandException later
        && later.code() == NO_SUCH_TRANSACTION
        && later.getCause() == null
        && later != firstFailure) {
      later.initCause(firstFailure);
    }
  }

  @Override
  public void sending() {
    begun = true;
  }

  /** Without a reply nobody knows what the statement did, so only the whole can be repeated. */
  @Override
  public void unanswered(Throwable failure) {
    if (failure instanceof TapNetworkException || failure instanceof TapTimeoutException) {
      ((TapException) failure).addErrorLabels(Set.of(TapException.TRANSIENT_TRANSACTION_ERROR));
    }
  }
}

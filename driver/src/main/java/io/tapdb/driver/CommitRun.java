// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import io.tapdb.driver.internal.bson.CommandWriter;
import io.tapdb.driver.internal.command.Replies;
import io.tapdb.driver.internal.topology.Dispatcher;
import io.tapdb.driver.internal.wire.Refusals;
import io.tapdb.driver.internal.wire.Reply;
import io.tapdb.driver.internal.wire.Request;
import io.tapdb.driver.internal.wire.Request.RetryPolicy;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Sends {@code commitTransaction}, and once more with {@code w: majority} if it fails in a way that
 * may pass.
 */
final class CommitRun extends CompletableFuture<Void> {
  private final Dispatcher dispatcher;
  private final TapSession session;
  private final SessionTransaction transaction;
  private Throwable firstFailure;

  private CommitRun(Dispatcher dispatcher, TapSession session, SessionTransaction transaction) {
    this.dispatcher = dispatcher;
    this.session = session;
    this.transaction = transaction;
  }

  /**
   * Starts a commit.
   *
   * @param repeated whether the application repeats an earlier one
   */
  static CommitRun start(
      Dispatcher dispatcher, TapSession session, SessionTransaction transaction, boolean repeated) {
    CommitRun run = new CommitRun(dispatcher, session, transaction);
    run.send(repeated);
    return run;
  }

  /** Sends {@code abortTransaction}; the future completes normally even if that fails. */
  static CompletableFuture<Void> abort(
      Dispatcher dispatcher, TapSession session, SessionTransaction transaction) {
    CommandWriter abort = CommandWriter.of("abortTransaction");
    write(abort, session, transaction, transaction.options().writeConcern());
    CompletableFuture<Void> done = new CompletableFuture<>();
    var unused =
        dispatcher
            .sendUnbounded(
                Request.of("admin", abort.finish(), null, RetryPolicy.ONCE),
                reply -> read(session, reply))
            .whenComplete((nothing, ignored) -> done.complete(null));
    return done;
  }

  private static void write(
      CommandWriter command,
      TapSession session,
      SessionTransaction transaction,
      TapWriteConcern concern) {
    if (!concern.toDocument().isEmpty()) {
      command.document("writeConcern", concern.toDocument());
    }
    session.write(command);
    transaction.write(command);
  }

  private static Void read(TapSession session, Reply reply) {
    session.received(reply);
    return Replies.done(reply);
  }

  private void send(boolean repeated) {
    TapTransactionOptions options = transaction.options();
    TapWriteConcern concern = options.writeConcern();
    CommandWriter commit = CommandWriter.of("commitTransaction");
    write(commit, session, transaction, repeated ? CommitRules.ofRepetition(concern) : concern);
    if (options.maxCommitMillis() != null) {
      commit.int64("maxTimeMS", options.maxCommitMillis());
    }
    Request request = Request.of("admin", commit.finish());
    CompletableFuture<Void> sent =
        repeated
            ? dispatcher.sendRepetition(request, reply -> read(session, reply))
            : dispatcher.sendUnbounded(request, reply -> read(session, reply));
    var unused = sent.whenComplete(this::answered);
  }

  private void answered(Void nothing, Throwable failure) {
    if (failure == null) {
      complete(null);
    } else if (firstFailure == null && CommitRules.isRepeated(failure)) {
      firstFailure = failure;
      send(true);
    } else {
      fail(toReport(failure));
    }
  }

  /**
   * The failure of an earlier attempt, if this one did not reach a server or had no effect there:
   * the transaction may be committed all the same.
   */
  private Throwable toReport(Throwable failure) {
    boolean wasDone =
        failure instanceof TapNetworkException
            || (failure instanceof TapCommandException && !Refusals.hadNoEffect(failure));
    if (wasDone) {
      return failure;
    }
    if (firstFailure != null) {
      return firstFailure;
    }
    Throwable open = transaction.unknownOutcome();
    if (open != null && Refusals.isOwn(failure)) {
      TapException unsent =
          new TapException(
              "An earlier attempt may have committed the transaction. " + failure.getMessage(),
              open);
      unsent.addErrorLabels(Set.of(TapException.UNKNOWN_TRANSACTION_COMMIT_RESULT));
      return unsent;
    }
    return open != null && Refusals.isOverload(failure) ? open : failure;
  }

  private void fail(Throwable failure) {
    transaction.failed(failure);
    if (failure instanceof TapException known && CommitRules.isUnknown(known)) {
      known.addErrorLabels(Set.of(TapException.UNKNOWN_TRANSACTION_COMMIT_RESULT));
      transaction.unknownOutcome(known);
    }
    completeExceptionally(failure);
  }
}

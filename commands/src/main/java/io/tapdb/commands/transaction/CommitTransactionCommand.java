// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.transaction;

import io.tapdb.commands.dispatch.Acknowledgement;
import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.dispatch.Placement;
import io.tapdb.commands.dispatch.RunsOn;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.concern.ConcernWaiters;
import io.tapdb.replica.concern.LeadershipProof;
import io.tapdb.replica.concern.WriteConcern;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.session.TransactionUse;
import java.util.Set;

/** Commits a transaction. It may be sent again, to any primary, until a reply says how it ended. */
public final class CommitTransactionCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("commitTransaction", "commits a transaction")
          .loggedIn()
          .adminOnly()
          .runsOn(RunsOn.PRIMARY)
          .writeConcern(request -> true)
          .ticket(request -> true)
          .endsTransactions()
          .placement(request -> Placement.INLINE_IF_IN_MEMORY)
          .build();

  private final NodeData data;
  private final ConcernWaiters waiters;
  private final Acknowledgement acknowledgement;

  public CommitTransactionCommand(
      NodeData data, ConcernWaiters waiters, Acknowledgement acknowledgement) {
    super(SPEC);
    this.data = data;
    this.waiters = waiters;
    this.acknowledgement = acknowledgement;
  }

  @Override
  public void run(Invocation invocation) {
    Arguments.strict(invocation.command(), Set.of("recoveryToken"));
    Reply reply = new Reply(invocation);
    invocation.requireTransactionUse().commit(invocation.work(), invocation.isMemoryOnly(), reply);
  }

  /** Answers one request, by the outcome of its commit. */
  private final class Reply implements TransactionUse.Commit {
    private final Invocation invocation;
    private final WriteConcern concern;
    private final OpTime newestBeforeRequest;

    Reply(Invocation invocation) {
      this.invocation = invocation;
      this.concern = acknowledgement.concern(invocation);
      this.newestBeforeRequest = data.engine().published();
    }

    @Override
    public void committed(OpTime at) {
      invocation.noteWritten();
      if (at.isAfter(newestBeforeRequest)) {
        acknowledgement.after(invocation, concern, at, invocation::replyOk);
      } else {
        // the transaction has only read, or an earlier request has committed it
        acknowledgement.afterRead(invocation, concern, at, invocation::replyOk);
      }
    }

    /**
     * The error makes the client run the transaction a second time. So this node first proves that
     * it is still the primary: one that has been replaced misses what its successor has committed.
     */
    @Override
    public void unknown(TapdbException noSuchTransaction) {
      new LeadershipProof(data, waiters, invocation.operation())
          .verify(
              concern.timeoutMillis(),
              unproven ->
                  invocation.fail(unproven == null ? noSuchTransaction : labelled(unproven)));
    }

    @Override
    public void failed(RuntimeException failure) {
      invocation.fail(failure);
    }
  }

  /** After a timeout drivers send the commit again only if the error says so. */
  private static TapdbException labelled(TapdbException unproven) {
    if (unproven.code() != ErrorCode.WRITE_CONCERN_FAILED) {
      return unproven;
    }
    return new TapdbException(
        unproven.code(),
        "whether the transaction was committed is not known until a majority answers: "
            + unproven.getMessage(),
        new DocWriter()
            .openArray("errorLabels")
            .add("UnknownTransactionCommitResult")
            .close()
            .build());
  }
}

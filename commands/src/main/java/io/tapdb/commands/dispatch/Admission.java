// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.dispatch;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.election.message.MemberState;
import io.tapdb.election.view.CoreView.LeaderPhase;
import io.tapdb.engine.searchindex.IndexGap;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.member.Refusals;
import io.tapdb.replica.port.SetView;

/**
 * Decides by the state of this member whether it may run a request. The database {@code local} is
 * not replicated, so requests for it may always run.
 */
public final class Admission {
  private static final String LOCAL = "local";

  private final Membership member;

  public Admission(Membership member) {
    this.member = member;
  }

  /**
   * Checks a request just before it is run.
   *
   * @throws TapdbException with a code that makes clients look for another member
   */
  void check(CommandSpec command, Invocation invocation) {
    if (!member.isInSet()) {
      checkAlone(command, invocation);
      return;
    }
    RunsOn members =
        invocation.transactionUse() == null
            ? command.runsOn().apply(invocation.command())
            : RunsOn.PRIMARY;
    if (members == RunsOn.ANY_MEMBER) {
      return;
    }
    SetView view = member.view();
    if (leads(view) || invocation.database().equals(LOCAL)) {
      return;
    }
    switch (members) {
      case PRIMARY ->
          throw Refusals.ofState(
              ErrorCode.NOT_WRITABLE_PRIMARY,
              invocation.connection().expectsNotMaster() ? "not master" : "not primary",
              member);
      case BY_READ_PREFERENCE -> {
        if (!ReadPreference.allowsSecondary(invocation.command())) {
          throw Refusals.ofState(
              ErrorCode.NOT_PRIMARY_NO_SECONDARY_OK,
              invocation.connection().expectsNotMaster()
                  ? "not master and slaveOk=false"
                  : "not primary and secondaryOk=false",
              member);
        }
        checkReadable(view);
      }
      case READABLE_MEMBER -> checkReadable(view);
      case ANY_MEMBER -> throw new IllegalStateException("dealt with above");
    }
  }

  /** While a primary steps down, writes wait in the engine, not here. */
  public static boolean leads(SetView view) {
    LeaderPhase phase = view.core().role().phase();
    return phase == LeaderPhase.WRITABLE || phase == LeaderPhase.STEPPING_DOWN;
  }

  private void checkReadable(SetView view) {
    if (!view.state().isReadable()) {
      throw Refusals.ofState(
          ErrorCode.NOT_PRIMARY_OR_SECONDARY,
          view.state() == MemberState.RECOVERING
              ? "node is recovering"
              : "node is not in primary or recovering state",
          member);
    }
  }

  private void checkAlone(CommandSpec command, Invocation invocation) {
    boolean ofSet = command.runsOn().apply(invocation.command()) == RunsOn.PRIMARY;
    if (ofSet && member.isBackup() && !invocation.database().equals(LOCAL)) {
      throw new TapdbException(ErrorCode.ILLEGAL_OPERATION, Membership.READ_ONLY);
    }
    if (ofSet && !member.formerSet().isEmpty() && !invocation.database().equals(LOCAL)) {
      throw new TapdbException(
          ErrorCode.ILLEGAL_OPERATION,
          "this node was a member of the set '"
              + member.formerSet()
              + "' and was started without it: it can be read, but writes would make its data"
              + " diverge from the set's; start it with --replSet "
              + member.formerSet());
    }
  }

  /** Makes the failure of a search retryable, if another member could answer it. */
  TapdbException forDriver(Invocation invocation, TapdbException failure) {
    Value index = failure.details().get(IndexGap.FIELD);
    if (!index.isString()) {
      return failure;
    }
    AnyErrorCode code =
        switch (member.searchRetry(index.string(), ReadPreference.reach(invocation.command()))) {
          case NEVER -> failure.code();
          case AGAIN -> ErrorCode.EXCEEDED_TIME_LIMIT;
          case ELSEWHERE -> ErrorCode.NOT_PRIMARY_OR_SECONDARY;
        };
    return new TapdbException(code, failure.getMessage(), failure.details());
  }

  /**
   * Adds the topology version to an error reply, so that clients can ignore outdated errors. A
   * search gets none: its driver knows that version, and would choose this member again.
   */
  Doc withTopology(Doc reply, AnyErrorCode code) {
    if (!member.isInSet()
        || !isOfState(code)
        || reply.has("topologyVersion")
        || reply.has(IndexGap.FIELD)) {
      return reply;
    }
    DocWriter more = new DocWriter(reply.length() + 64).copyAll(reply);
    topology(member.view(), more);
    return more.build();
  }

  /** Writes the topology version of this view; clients ignore older ones. */
  public static void topology(SetView view, DocWriter into) {
    into.open("topologyVersion")
        .put("processId", view.processId())
        .put("counter", view.counter())
        .close();
  }

  /** Whether an error makes drivers look at the topology again. */
  private static boolean isOfState(AnyErrorCode any) {
    if (!(any instanceof ErrorCode code)) {
      return false;
    }
    return switch (code) {
      case NOT_WRITABLE_PRIMARY,
          NOT_PRIMARY_NO_SECONDARY_OK,
          NOT_PRIMARY_OR_SECONDARY,
          LEGACY_NOT_PRIMARY,
          PRIMARY_STEPPED_DOWN,
          INTERRUPTED_DUE_TO_REPL_STATE_CHANGE,
          INTERRUPTED_AT_SHUTDOWN,
          SHUTDOWN_IN_PROGRESS ->
          true;
      default -> false;
    };
  }
}

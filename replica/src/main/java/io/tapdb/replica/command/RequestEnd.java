// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.auth.audit.Audit;
import io.tapdb.replica.node.OpCounters;
import io.tapdb.replica.node.OperationRegistry;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.ReplySink;
import io.tapdb.replica.port.RunningOperation;
import io.tapdb.replica.session.TransactionUse;
import io.tapdb.replica.slow.SlowOperations;
import java.time.ZoneId;
import java.util.function.Supplier;

/** Completes, counts and sends the replies to requests. */
public final class RequestEnd implements Invocation.Consumer {
  private final Parts parts;

  /** The components that are notified when a request ends or that add fields to its reply. */
  public record Parts(
      CommandTable commands,
      OperationRegistry operations,
      OpCounters counters,
      SlowOperations slow,
      Admission admission,
      ReplyTimes times,
      Audit audit,
      boolean enforcesAccess,
      Supplier<ZoneId> zone,
      NodeLog log) {}

  public RequestEnd(Parts parts) {
    this.parts = parts;
  }

  /** A run that ends here. */
  Invocation begin(RunningOperation operation, ReplySink sink) {
    Invocation invocation = new Invocation(operation, sink, this);
    invocation.serverZone(parts.zone());
    if (parts.enforcesAccess()) {
      invocation.clearance(Clearance.NONE);
    }
    return invocation;
  }

  @Override
  public void complete(Invocation invocation, DocWriter reply) {
    parts.times().write(invocation, reply);
  }

  @Override
  public void ended(Invocation ended, Doc reply, TapdbException failure) {
    endTransactionUse(ended, reply, failure);
    CommandTable.Entry entry = parts.commands().find(ended.command());
    boolean writes = entry != null && entry.command().spec().writes();
    parts.operations().end(ended.operation());
    if (ended.clearance() != Clearance.NONE) {
      // otherwise any client could fill the profile and the statistics
      parts.slow().ended(ended.operation(), writes, reply, failure);
    }
    if (ended.found() != null) {
      parts.audit().ended(ended.spec().name(), ended.operation(), reply, failure);
    }
    ValidationFields.log(ended, parts.log());
    Doc sent = reply;
    if (ended.isRetryable()) {
      RetriedStatements.count(reply, parts.counters());
    }
    if (failure != null) {
      parts.counters().userAsserts.increment();
      if (entry != null) {
        entry.failed().increment();
      }
      sent = parts.admission().withTopology(reply, failure.code());
    }
    parts.counters().bytesOut.add(sent.length());
    ended.sink().reply(sent);
  }

  /** A failed statement ends its transaction. */
  private static void endTransactionUse(Invocation ended, Doc reply, TapdbException failure) {
    TransactionUse use = ended.transactionUse();
    if (use == null) {
      return;
    }
    boolean failed = failure != null || !isOk(reply) || hasWriteErrors(reply);
    if (use.fields().isStatement() && failed) {
      use.failed();
    }
    use.leave();
  }

  /** A fail point can make up the reply of a failure. */
  private static boolean isOk(Doc reply) {
    return reply.get("ok").isNumber() && Numbers.toDouble(reply.get("ok")) == 1;
  }

  private static boolean hasWriteErrors(Doc reply) {
    Value errors = reply.get("nErrors");
    return reply.has("writeErrors") || (errors.isNumber() && Numbers.toLong(errors) > 0);
  }
}

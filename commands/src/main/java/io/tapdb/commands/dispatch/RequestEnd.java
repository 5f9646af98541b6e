// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.dispatch;

import io.tapdb.document.MemoryClaim;
import io.tapdb.document.Reservation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.admission.AdmissionPolicy;
import io.tapdb.engine.admission.AdmissionState;
import io.tapdb.replica.auth.audit.Audit;
import io.tapdb.replica.node.OpCounters;
import io.tapdb.replica.node.OperationRegistry;
import io.tapdb.replica.port.InternalErrors;
import io.tapdb.replica.port.ReplySink;
import io.tapdb.replica.port.RunningOperation;
import io.tapdb.replica.session.TransactionUse;
import io.tapdb.replica.shape.QueryStats;
import io.tapdb.replica.slow.OperationRecord;
import io.tapdb.replica.slow.SlowOperations;
import java.time.ZoneId;
import java.util.function.Supplier;

/** Completes, counts and sends the replies to requests. */
public final class RequestEnd implements Invocation.Consumer {
  private final CommandTable commands;
  private final OperationRegistry operations;
  private final OpCounters counters;
  private final SlowOperations slow;
  private final QueryStats queryStats;
  private final Admission admission;
  private final AdmissionState demand;
  private final ReplyTimes times;
  private final Audit audit;
  private final boolean enforcesAccess;
  private final Supplier<ZoneId> zone;
  private final InternalErrors bugs;

  public RequestEnd(
      CommandTable commands,
      OperationRegistry operations,
      OpCounters counters,
      SlowOperations slow,
      QueryStats queryStats,
      Admission admission,
      ReplyTimes times,
      Audit audit,
      boolean enforcesAccess,
      Supplier<ZoneId> zone,
      InternalErrors bugs,
      AdmissionState demand) {
    this.commands = commands;
    this.operations = operations;
    this.counters = counters;
    this.slow = slow;
    this.queryStats = queryStats;
    this.admission = admission;
    this.demand = demand;
    this.times = times;
    this.audit = audit;
    this.enforcesAccess = enforcesAccess;
    this.zone = zone;
    this.bugs = bugs;
  }

  /** A run that ends here. */
  Invocation begin(RunningOperation operation, ReplySink sink) {
    Invocation invocation = new Invocation(operation, sink, this);
    invocation.serverZone(zone);
    if (enforcesAccess) {
      invocation.clearance(Clearance.NONE);
    }
    return invocation;
  }

  @Override
  public void complete(Invocation invocation, DocWriter reply) {
    times.write(invocation, reply);
  }

  @Override
  public TapdbException told(Invocation invocation, TapdbException failure) {
    return admission.forDriver(invocation, failure);
  }

  @Override
  public void ended(Invocation ended, Doc reply, TapdbException failure) {
    if (reply.length() < MemoryClaim.STEP_BYTES) {
      send(ended, reply, failure);
      return;
    }
    // threads can pile up at the log with their replies, which no connection has charged yet
    try (Reservation held = operations.memory().operations().open()) {
      // the buffer in which the reply was written still exists
      held.growAnyway(2L * reply.length());
      send(ended, reply, failure);
    }
  }

  private void send(Invocation ended, Doc reply, TapdbException failure) {
    endTransactionUse(ended, reply, failure);
    CommandTable.Entry entry = commands.find(ended.command());
    boolean writes = entry != null && entry.command().spec().writes();
    operations.end(ended.operation());
    if (writes
        || (entry != null && entry.command().spec().has(CommandSpec.Trait.READS_DOCUMENTS))) {
      noteDemand(ended.operation(), writes);
    }
    Doc profiled = null;
    try {
      profiled = record(ended, writes, reply, failure);
    } catch (RuntimeException bug) {
      // the request has had its effect, and its client waits for the reply
      var unused = bugs.errorFor(String.valueOf(ended.command().firstName()), bug);
    }
    Doc sent = reply;
    if (ended.isRetryable()) {
      RetriedStatements.count(reply, counters);
    }
    if (failure != null) {
      counters.userAsserts.increment();
      counters.errors.failed(failure.code());
      if (entry != null) {
        entry.failed().increment();
      }
      sent = admission.withTopology(reply, failure.code());
    } else if (writes || ended.transactionUse() != null) {
      counters.errors.wrote(reply);
    }
    counters.bytesOut.add(sent.length());
    if (profiled == null) {
      deliver(ended.sink(), sent, ended.mayLoseReply());
    } else {
      deliverAfter(profiled, ended, sent, failure);
    }
  }

  private void noteDemand(RunningOperation operation, boolean writes) {
    if (AdmissionPolicy.wasShort(operation.requestBytes(), operation.meter().total())) {
      demand.served(writes, operation.startNanos() + operation.runningNanos());
    }
  }

  /** A client that has its reply finds the request in the profile. */
  private void deliverAfter(Doc record, Invocation ended, Doc reply, TapdbException failure) {
    ReplySink sink = ended.sink();
    boolean mayLose = ended.mayLoseReply();
    Reservation held = operations.memory().operations().open();
    held.growAnyway((long) record.length() + reply.length());
    slow.profile(
        OperationRecord.database(ended.operation(), failure),
        record,
        () -> {
          try (held) {
            deliver(sink, reply, mayLose);
          }
        });
  }

  private static void deliver(ReplySink sink, Doc reply, boolean mayLose) {
    if (mayLose) {
      sink.reply(reply);
    } else {
      sink.replyInAnyCase(reply);
    }
  }

  /** Returns the record for the profile, or null. */
  private Doc record(Invocation ended, boolean writes, Doc reply, TapdbException failure) {
    if (ended.found() != null) {
      audit.ended(ended.spec().name(), ended.operation(), reply, failure);
    }
    if (ended.isRetryable() && RetriedStatements.areAll(reply)) {
      ended.operation().markUnprofiled();
    }
    Doc profiled = null;
    if (ended.clearance() != Clearance.NONE) {
      // otherwise any client could fill the profile and the statistics
      profiled = slow.ended(ended.operation(), writes, reply, failure);
      if (ended.found() != null) {
        queryStats.ended(
            ended.spec().name(), ended.operation(), ended.cursorExecution(), reply, failure);
      }
    }
    ValidationFields.log(ended, bugs.log());
    return profiled;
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

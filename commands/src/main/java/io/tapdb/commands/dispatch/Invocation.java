// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.dispatch;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.Writes;
import io.tapdb.engine.admission.ShortOperation;
import io.tapdb.engine.admission.io.Preemption;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.request.ValidationRequest;
import io.tapdb.engine.session.RetryableWrite;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.write.Transaction;
import io.tapdb.invariant.InvariantViolation;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.identity.Author;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.identity.Resource;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.InternalErrors;
import io.tapdb.replica.port.ReplySink;
import io.tapdb.replica.port.RunningOperation;
import io.tapdb.replica.session.TransactionUse;
import io.tapdb.replica.shape.CursorExecution;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One run of one command: the request, and what the steps have found out about it. It ends with its
 * {@link PendingReply}. Safe for many threads.
 */
public final class Invocation {
  private static final int FREE_RESULT_BYTES = 16 << 10;

  private final RunningOperation operation;
  private final PendingReply pending;
  private volatile ReplySink sink;
  private InternalErrors errors;
  private Command found;
  private ReplayedCommand replayed;
  private GenericFields fields;
  private long arrivedAt;
  private Clearance clearance = Clearance.UNRESTRICTED;
  private Supplier<ZoneId> serverZone = () -> ZoneOffset.UTC;

  /** The operation while it runs on a thread that others need soon; otherwise null. */
  private volatile ShortOperation brief;

  private volatile boolean memoryOnly;
  private boolean onWorker;
  private Predicate<TapdbException> rescue;

  private volatile SessionFields session = SessionFields.NONE;
  private volatile TransactionUse transactionUse;
  private volatile ValidationRequest validation;
  private volatile CursorExecution cursorExecution;

  /** Takes the reply when the run has ended. */
  public interface Consumer {
    /**
     * Adds the last fields of every reply; called once, just before {@link #ended}.
     *
     * @param reply the reply without those fields
     */
    default void complete(Invocation invocation, DocWriter reply) {}

    /** The error that the client gets for a failure. */
    default TapdbException told(Invocation invocation, TapdbException failure) {
      return failure;
    }

    /**
     * Called once.
     *
     * @param failure null when the command succeeded
     */
    void ended(Invocation invocation, Doc reply, TapdbException failure);
  }

  /**
   * A run for that operation.
   *
   * @param sink where the end of the run sends the reply
   */
  Invocation(RunningOperation operation, ReplySink sink, Consumer end) {
    this.operation = operation;
    this.sink = sink;
    this.pending = new PendingReply(this, end);
  }

  /** A run whose reply is dropped. */
  public static Invocation withoutReply(RunningOperation operation) {
    return new Invocation(operation, reply -> {}, (ended, reply, failure) -> {});
  }

  /** A run within this one, with its sender, its memory and its limit of time. */
  Invocation replaying(ReplayedCommand command, Consumer innerEnd) {
    Invocation inner = new Invocation(operation, reply -> {}, innerEnd);
    inner.replayed = command;
    inner.clearance = clearance;
    inner.serverZone = serverZone;
    return inner;
  }

  /** What it replays for {@code applyOps}; null for the request of a client. */
  public ReplayedCommand replayed() {
    return replayed;
  }

  void arrivedAt(long timestamp) {
    arrivedAt = timestamp;
  }

  /** The timestamp that {@link StreamArrival} has noted; 0 if it has noted none. */
  public long arrivedAt() {
    return arrivedAt;
  }

  /** Says which command the request names; called before the first step. */
  void found(Command command) {
    found = command;
  }

  public Command found() {
    return found;
  }

  /** What is declared of the command that the request names. */
  CommandSpec spec() {
    return found.spec();
  }

  void fields(GenericFields checked) {
    fields = checked;
  }

  /** The fields that any request may have, once they have been checked. */
  GenericFields fields() {
    return fields;
  }

  void serverZone(Supplier<ZoneId> zone) {
    serverZone = zone;
  }

  /** The time zone of the node that runs the request. */
  ZoneId serverZone() {
    return serverZone.get();
  }

  ReplySink sink() {
    return sink;
  }

  /** Whether an error may replace its reply: not that of a write, nor one from the reserve. */
  boolean mayLoseReply() {
    return !(found != null && spec().writes()) && !operation.usesReserve();
  }

  /** Sends the reply elsewhere. */
  void sink(ReplySink other) {
    sink = other;
  }

  public RunningOperation operation() {
    return operation;
  }

  public Doc command() {
    return replayed == null ? operation.command() : replayed.command();
  }

  public String database() {
    return replayed == null ? operation.database() : replayed.database();
  }

  public Connection connection() {
    return operation.connection();
  }

  void clearance(Clearance given) {
    clearance = given;
  }

  Clearance clearance() {
    return clearance;
  }

  /** Who sent the request, with the privileges that they had when it arrived. */
  public Identity identity() {
    return operation.identity();
  }

  /**
   * The author of what the request sets going; none unless the node enforces access control. The
   * groups of a token end with it, so their bearer needs a stored user of its name for this.
   *
   * @throws TapdbException if that user is missing, or could not send the request itself
   */
  public Author author() {
    if (!isRestricted()) {
      return Author.NONE;
    }
    Identity sender = identity();
    if (sender.isByGroups()) {
      if (sender.stored() == null) {
        throw new AccessCheck(sender, database(), command())
            .refusal(
                "has its roles from a token, and a link, clone or job needs an author that outlives"
                    + " it: create a user of this name in $external, with the roles for that work");
      }
      new AccessCheck(sender.stored(), database(), command()).against(spec().access());
    }
    return Author.of(sender.stored());
  }

  /** The sender as {@code USER@DB}; empty for a member, and without access control. */
  public String userName() {
    return isRestricted() ? Author.of(identity()).toString() : "";
  }

  /** Whether the sender has that privilege, or the node enforces nothing. */
  public boolean may(Action action, Resource resource) {
    return !isRestricted() || identity().allows(action, resource);
  }

  /** Whether the node enforces access control. */
  public boolean isRestricted() {
    return clearance != Clearance.UNRESTRICTED;
  }

  void session(SessionFields fields) {
    operation.session(fields.session());
    session = fields;
  }

  /** The session the request belongs to, or null. */
  public SessionId session() {
    return session.session();
  }

  /** Says how the request uses the transaction that it belongs to. */
  void transactionUse(TransactionUse use) {
    transactionUse = use;
  }

  /** How the request uses the transaction that it belongs to, or null. */
  public TransactionUse transactionUse() {
    return transactionUse;
  }

  /**
   * The same for a request that ends a transaction.
   *
   * @throws TapdbException when the request belongs to none
   */
  public TransactionUse requireTransactionUse() {
    if (transactionUse == null) {
      throw new TapdbException(
          ErrorCode.COMMAND_FAILED,
          spec().name()
              + " must be run within a transaction: with lsid, txnNumber and autocommit: false");
    }
    return transactionUse;
  }

  /** The transaction whose statement the request is, or null. */
  public Transaction transaction() {
    TransactionUse use = transactionUse;
    return use == null ? null : use.transaction();
  }

  /** The state that the request reads: that of its transaction, or else the given one. */
  public ReadAt readAt(ReadAt otherwise) {
    Transaction transaction = transaction();
    return transaction == null ? otherwise : ReadAt.in(transaction);
  }

  /** Whether the request is a retryable write. */
  boolean isRetryable() {
    return session.retryable() != null;
  }

  /** The parameters of the engine call for the statement at that index. */
  public Writes.Call call(int place) {
    RetryableWrite write = session.retryable();
    return new Writes.Call(
        work(),
        isMemoryOnly(),
        write == null ? null : write.from(place),
        transaction(),
        validation());
  }

  /** How the writes of the request meet validators; its statements ask one after another. */
  public ValidationRequest validation() {
    if (validation == null) {
      validation = ValidationFields.of(this);
    }
    return validation;
  }

  /** The documents that the request has stored although they are not valid. */
  List<ValidationRequest.Warning> invalidDocuments() {
    ValidationRequest used = validation;
    return used == null ? List.of() : used.warnings();
  }

  /** The statement id of the statement at that index. */
  public int statement(int place) {
    return session.retryable().statement() + place;
  }

  /** Says that the request has left a cursor, or reads from one. */
  public void cursorExecution(CursorExecution ofCursor) {
    cursorExecution = ofCursor;
  }

  CursorExecution cursorExecution() {
    return cursorExecution;
  }

  /** Records that the request may have changed data. */
  public void noteWritten() {
    pending.noteWritten();
  }

  /** Whether the command runs on a thread that must not block, with data in memory only. */
  public boolean isMemoryOnly() {
    return memoryOnly;
  }

  /**
   * Records whether the request is on a worker thread. A step that delays it sets this to false
   * first.
   */
  void setOnWorker(boolean now) {
    onWorker = now;
  }

  boolean isOnWorker() {
    return onWorker;
  }

  /** Sets the limits of its next attempt to run; null for no limit of time. */
  void attempt(ShortOperation limited, boolean onlyInMemory) {
    brief = limited;
    memoryOnly = onlyInMemory;
  }

  /** The operation to pass to the engine, which checks it for limits. */
  public Operation work() {
    ShortOperation limited = brief;
    return limited == null ? operation : limited;
  }

  /** Its {@link #work} for as long as an error may still become its reply. */
  Operation refusable() {
    return pending.isCommitted() ? Operation.UNSTOPPABLE : work();
  }

  /** What the steps add to its reply, or demand before it is sent. */
  PendingReply pendingReply() {
    return pending;
  }

  /** Adds fields to a successful reply. */
  public void addToReply(Doc fields) {
    pending.add(fields);
  }

  /** Sets the operation time of the reply, for a request that another member has run. */
  public void operationTime(long timestamp) {
    pending.acknowledges(new OpTime(timestamp, 0));
  }

  /** Records that the reply depends on majority-committed data only, whatever its read concern. */
  public void showsCommittedOnly() {
    pending.showsCommittedOnly();
  }

  /** Ends the run successfully, with these fields and {@code ok: 1}. */
  public void reply(DocWriter fields) {
    if (pending.claim()) {
      ShortOperation limited = brief;
      if (limited != null) {
        // a cursor that stays open may still use this operation
        limited.removeLimit();
      }
      pending.succeed(fields);
    }
  }

  /** Charges a result that waits for other members or for the disk; it cannot be refused. */
  public void holdUntilReply(long bytes) {
    if (bytes > FREE_RESULT_BYTES) {
      operation.memory().growAnyway(bytes);
    }
  }

  /** Ends the run with nothing but {@code ok: 1}. */
  public void replyOk() {
    reply(new DocWriter(16));
  }

  /** Sets what may take over when the run fails, and says whether it has; null for nothing. */
  void insteadOfFailure(Predicate<TapdbException> takesOver) {
    rescue = takesOver;
  }

  /** Ends the run with an error. */
  public void fail(TapdbException failure) {
    Predicate<TapdbException> takesOver = rescue;
    if ((takesOver == null || !takesOver.test(failure)) && pending.claim()) {
      TapdbException why = ErrorLabels.resumable(operation, failure);
      pending.fail(found == null ? why : found.labelled(this, why));
    }
  }

  /** Ends the run with an error, which is a bug unless it is a {@link TapdbException}. */
  public void fail(RuntimeException failure) {
    if (failure instanceof TapdbException refused) {
      fail(refused);
    } else if (errors == null) {
      // a run inside another request, which fails in its place
      throw failure;
    } else {
      errors.answer(String.valueOf(command().firstName()), failure, this::fail);
    }
  }

  /** Sets what handles bugs; called before the first step. */
  void onBug(InternalErrors handler) {
    errors = handler;
  }

  /** Runs a later part of the request, whose failures are handled like those of its first part. */
  public void guarded(Runnable part) {
    try {
      Preemption.serve(this::refusable, part);
    } catch (RuntimeException failed) {
      fail(failed);
    } catch (StackOverflowError deep) {
      fail(new IllegalStateException("the request overflowed the stack", deep));
    } catch (InvariantViolation violation) {
      if (errors == null) {
        throw violation;
      }
      errors.answer(String.valueOf(command().firstName()), violation, this::fail);
    }
  }

  /** Runs its later parts {@link #guarded}, on the {@link Operation#workers} that suit it. */
  public Executor guarding(Executor usual) {
    return part -> operation.workers(usual).execute(() -> guarded(part));
  }
}

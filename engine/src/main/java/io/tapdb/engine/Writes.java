// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.Namespace;
import io.tapdb.document.ObjectIds;
import io.tapdb.document.Operation;
import io.tapdb.document.Timestamps;
import io.tapdb.document.Uuids;
import io.tapdb.document.WouldBlock;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.admission.ShortOperation;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.modify.BucketInsert;
import io.tapdb.engine.modify.DeleteOne;
import io.tapdb.engine.modify.FindAndModify;
import io.tapdb.engine.modify.Insert;
import io.tapdb.engine.modify.MultiDocumentWrite;
import io.tapdb.engine.modify.UpdateOne;
import io.tapdb.engine.modify.UpdateTrial;
import io.tapdb.engine.modify.Validators;
import io.tapdb.engine.modify.WriteContext;
import io.tapdb.engine.query.Aggregations;
import io.tapdb.engine.query.Queries;
import io.tapdb.engine.request.DeleteResult;
import io.tapdb.engine.request.FindAndModifyRequest;
import io.tapdb.engine.request.FindAndModifyResult;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.InsertResult;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.request.UpdateResult;
import io.tapdb.engine.request.UpdateStatement;
import io.tapdb.engine.request.ValidationRequest;
import io.tapdb.engine.session.RetryableWrite;
import io.tapdb.engine.write.Author;
import io.tapdb.engine.write.Transaction;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.oplog.OpTime;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** All operations that change documents. Thread-safe. */
public final class Writes {
  private final Function<Namespace, DataSet> sets;
  private final Queries queries;
  private final Aggregations aggregations;
  private final EnginePorts ports;
  private final ObjectIds ids;
  private final Timestamps timestamps;
  private final Validators validators;

  Writes(
      Function<Namespace, DataSet> sets,
      Queries queries,
      Aggregations aggregations,
      Validators validators,
      EnginePorts ports) {
    this.sets = sets;
    this.queries = queries;
    this.aggregations = aggregations;
    this.ports = ports;
    this.validators = validators;
    this.timestamps = new Timestamps(ports.clock());
    this.ids = new ObjectIds(ports.clock(), ports.random());
  }

  /**
   * The context of a write.
   *
   * @param operation checked for having been killed
   * @param memoryOnly whether it may only read from memory; otherwise {@link WouldBlock} is thrown
   *     before anything has happened
   * @param retryable identifies the write, or null if it is not retryable
   * @param transaction the open transaction that it belongs to, or null
   * @param validation whether validators apply; collects what they report
   */
  public record Call(
      Operation operation,
      boolean memoryOnly,
      RetryableWrite retryable,
      Transaction transaction,
      ValidationRequest validation) {
    /** A write to which validators apply. */
    public Call(
        Operation operation,
        boolean memoryOnly,
        RetryableWrite retryable,
        Transaction transaction) {
      this(operation, memoryOnly, retryable, transaction, new ValidationRequest(false));
    }

    /** A write that is not retryable. */
    public Call(Operation operation, boolean memoryOnly) {
      this(operation, memoryOnly, null);
    }

    /** A write that may be retryable, outside of transactions. */
    public Call(Operation operation, boolean memoryOnly, RetryableWrite retryable) {
      this(operation, memoryOnly, retryable, null);
    }

    ReadAt at() {
      return transaction == null ? ReadAt.NEWEST : ReadAt.in(transaction);
    }
  }

  WriteContext context(Call call) {
    return new WriteContext(
        queries,
        call.operation(),
        ids,
        timestamps,
        () -> Uuids.random(ports.random()),
        ports.clock(),
        aggregations::transformation,
        call.retryable(),
        validators,
        call.validation());
  }

  /** What the generated ids have in common; see {@link ObjectIds#machine}. */
  public long idMachine() {
    return ids.machine();
  }

  /** Inserts documents; unless {@code ordered}, a failure does not stop the others. */
  public void insert(
      Namespace namespace,
      List<Doc> documents,
      boolean ordered,
      Call call,
      WriteListener<InsertResult> listener) {
    DataSet set = sets.apply(namespace);
    if (namespace.isBuckets()) {
      requireWaiting(call);
      BucketTarget target = new BucketTarget(this, set, namespace, ordered, call);
      new BucketInsert(target, documents, ordered, call.operation(), workers(call), listener).run();
      return;
    }
    var environment =
        new Insert.Environment(set.writer(call.transaction()), workers(call), set.maxBytesAtOnce());
    new Insert(environment, namespace, documents, ordered, context(call), listener)
        .start(call.memoryOnly());
  }

  /** Updates documents. An update of many documents never runs in memory only. */
  public void update(UpdateStatement statement, Call call, WriteListener<UpdateResult> listener) {
    DataSet set = sets.apply(statement.target().namespace());
    if (statement.multi()) {
      requireWaiting(call);
      set.lane().checkLeads();
      MultiDocumentWrite.update(
          environment(set, call), context(call), statement, many(set, result -> result, listener));
    } else {
      set.writer(call.transaction())
          .submit(new UpdateOne(statement, context(call)), call.memoryOnly(), listener);
    }
  }

  /** The number of documents that an update would change. Nothing is written. */
  public long wouldModify(UpdateStatement statement, Operation operation) {
    UpdateTrial trial = new UpdateTrial(statement, context(new Call(operation, false)));
    FindRequest target = statement.target();
    try (ReadView view = sets.apply(target.namespace()).readView(target.options().at())) {
      return trial.modified(view);
    }
  }

  /** Deletes the first matching document, or all. */
  public void delete(
      FindRequest target, boolean multi, Call call, WriteListener<DeleteResult> listener) {
    DataSet set = sets.apply(target.namespace());
    if (!multi) {
      set.writer(call.transaction())
          .submit(new DeleteOne(target, context(call)), call.memoryOnly(), listener);
      return;
    }
    deleteAll(target, Author.USER, call, listener);
  }

  /**
   * Deletes all matching documents as expired: mirrors keep them, and collections that refuse
   * users' deletes allow it.
   */
  public void expire(FindRequest target, WriteListener<DeleteResult> listener) {
    deleteAll(target, Author.RETENTION, new Call(new OwnOperation(), false), listener);
  }

  private void deleteAll(
      FindRequest target, Author author, Call call, WriteListener<DeleteResult> listener) {
    DataSet set = sets.apply(target.namespace());
    requireWaiting(call);
    set.lane().checkLeads();
    MultiDocumentWrite.delete(
        environment(set, call),
        context(call),
        target,
        author,
        many(set, all -> new DeleteResult(all.matched(), false), listener));
  }

  /**
   * Wraps the listener for a write of many documents: if it found nothing to write, its answer
   * still depends on what it read.
   */
  private static <R> WriteListener<UpdateResult> many(
      DataSet set, Function<UpdateResult, R> answer, WriteListener<R> listener) {
    return listener.afterStep(
        (result, at) ->
            listener.committed(
                answer.apply(result), at.equals(OpTime.NULL) ? set.durabilityTarget() : at));
  }

  /** Updates or deletes one document and returns it. */
  public void findAndModify(
      FindAndModifyRequest request, Call call, WriteListener<FindAndModifyResult> listener) {
    sets.apply(request.statement().target().namespace())
        .writer(call.transaction())
        .submit(new FindAndModify(request, context(call)), call.memoryOnly(), listener);
  }

  /**
   * The entry that must be durable before a client may learn that its write failed: the failure may
   * be due to what others have just written.
   */
  public OpTime durabilityTarget(Namespace namespace) {
    // a write of local data is on disk before the next one begins
    return namespace.isLocal() ? OpTime.NULL : sets.apply(namespace).durabilityTarget();
  }

  private MultiDocumentWrite.Environment environment(DataSet set, Call call) {
    return new MultiDocumentWrite.Environment(
        set.writer(call.transaction()), set.readViews(call.at()), workers(call));
  }

  private Executor workers(Call call) {
    return call.operation().workers(ports.workers());
  }

  private static void requireWaiting(Call call) {
    ShortOperation.requireTime(call.operation());
    if (call.memoryOnly()) {
      throw WouldBlock.INSTANCE;
    }
  }
}

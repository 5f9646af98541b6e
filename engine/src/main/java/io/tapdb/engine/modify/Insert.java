// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.update.DocumentRules;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.request.ErrorBudget;
import io.tapdb.engine.request.InsertResult;
import io.tapdb.engine.request.WriteError;
import io.tapdb.engine.session.SessionState;
import io.tapdb.engine.session.StatementMark;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.StoppableTask;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.engine.write.WriteTask;
import io.tapdb.engine.write.Writer;
import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Inserts documents, creating the collection if necessary. They are committed in parts, so that no
 * plan holds much memory and no commit takes long; most requests are one part.
 */
public final class Insert {
  /** Errors may quote long keys and patterns, and are charged when their part has ended. */
  private static final int PART_ERROR_BYTES = 1 << 20;

  /**
   * The outcome of one part.
   *
   * @param next the document that the next part begins with; beyond the last if there is none
   * @param overCap whether it has left too many documents in a capped collection
   */
  private record Part(InsertResult result, int next, boolean overCap) {}

  /**
   * Where the parts are planned and committed.
   *
   * @param workers where the parts after the first are planned
   * @param maxBytesAtOnce the size of the largest write that the log takes
   */
  public record Environment(Writer lane, Executor workers, long maxBytesAtOnce) {}

  private final Environment environment;
  private final Namespace namespace;
  private final List<Doc> given;
  private final boolean ordered;
  private final WriteContext context;
  private final LongSupplier timestamps;
  private final WriteListener<InsertResult> listener;
  private final List<WriteError> errors = new ArrayList<>();
  private final List<Integer> repeated = new ArrayList<>();
  private ErrorBudget budget;
  private int inserted;

  /** The first document that no committed part has dealt with. */
  private int pending;

  /** What the last part was committed at; null before the first. */
  private OpTime last;

  /**
   * An insert that has not begun.
   *
   * @param given the documents from the client
   * @param ordered whether the first failure ends it
   */
  public Insert(
      Environment environment,
      Namespace namespace,
      List<Doc> given,
      boolean ordered,
      WriteContext context,
      WriteListener<InsertResult> listener) {
    this.namespace = namespace;
    this.given = given;
    this.ordered = ordered;
    this.context = context;
    this.environment = environment;
    this.listener = listener;
    this.timestamps = context.validation().keepsEmptyTimestamps() ? () -> 0 : context.timestamps();
  }

  /** Plans the first part on this thread; see {@link Writer#submit}. */
  public void start(boolean memoryOnly) {
    submit(new PartTask(0), memoryOnly);
  }

  private void submit(WriteTask<Part> task, boolean memoryOnly) {
    environment.lane().submit(task, memoryOnly, WriteListener.of(this::committed, this::failed));
  }

  private void committed(Part part, OpTime at) {
    if (hasLogged() && at.term() != last.term()) {
      // the parts before may have been rolled back
      listener.failed(steppedDown());
      return;
    }
    last = at;
    pending = part.next();
    inserted += part.result().inserted();
    keep(part.result().errors());
    repeated.addAll(part.result().repeated());
    if (pending >= given.size() && !part.overCap()) {
      finish();
      return;
    }
    listener.partCommitted();
    // not on the lane, which must not wait for the disk
    environment.workers().execute(() -> goOn(part.overCap()));
  }

  private void keep(List<WriteError> ofPart) {
    for (WriteError each : ofPart) {
      if (budget == null) {
        budget = new ErrorBudget(context.operation().memory());
      }
      errors.add(new WriteError(each.index(), budget.trimmed(each.error())));
    }
  }

  /** Whether a part is in the oplog; those of a transaction and of local data are not. */
  private boolean hasLogged() {
    return last != null && !last.equals(OpTime.NULL);
  }

  private void finish() {
    listener.committed(new InsertResult(inserted, errors, repeated), last);
  }

  private void goOn(boolean overCap) {
    try {
      submit(overCap ? trimming(pending) : new PartTask(pending), false);
    } catch (RuntimeException broken) {
      failed(broken);
    } catch (StackOverflowError deep) {
      failed(new IllegalStateException("planning a write overflowed the stack", deep));
    }
  }

  private WriteTask<Part> trimming(int next) {
    return new StoppableTask<>(
        view -> {
          WriteTask.Planned<Boolean> trim = new TrimCapped(namespace).plan(view);
          return new WriteTask.Planned<>(
              trim.writes(), new Part(new InsertResult(0, List.of()), next, trim.answer()));
        },
        context.operation());
  }

  private void failed(RuntimeException failure) {
    boolean hasStored = namespace.isLocal() ? last != null : hasLogged();
    if (!hasStored || !(failure instanceof TapdbException refused)) {
      listener.failed(failure);
    } else if (isLackOfRoom(refused)) {
      // the client has to learn which documents are there
      int end = ordered ? Math.min(pending + 1, given.size()) : given.size();
      for (int i = pending; i < end; i++) {
        errors.add(new WriteError(i, refused));
      }
      finish();
    } else {
      // that code would tell a client that nothing was written
      listener.failed(refused.code() == ErrorCode.NOT_WRITABLE_PRIMARY ? steppedDown() : refused);
    }
  }

  static boolean isLackOfRoom(TapdbException failure) {
    return failure.code() == ErrorCode.EXCEEDED_MEMORY_LIMIT
        || failure.code() == ErrorCode.OUT_OF_DISK_SPACE
        || failure.code() == ErrorCode.TRANSACTION_TOO_LARGE;
  }

  static TapdbException steppedDown() {
    return new TapdbException(
        ErrorCode.INTERRUPTED_DUE_TO_REPL_STATE_CHANGE,
        "only some of the documents may have been inserted: this node has stepped down meanwhile");
  }

  /** Inserts the documents from one on, as far as they fit into a plan. */
  private final class PartTask implements WriteTask<Part> {
    private final int first;

    /** Its own: a collection that an earlier part has created may have been renamed since. */
    private final UUID newCollection = context.uuids().get();

    /** The documents with their ids, which they keep however often they are planned. */
    private final List<Doc> prepared = new ArrayList<>();

    PartTask(int first) {
      this.first = first;
    }

    @Override
    public Operation operation() {
      return context.operation();
    }

    @Override
    public Planned<Part> plan(ReadView view) {
      PlanBuilder plan = new PlanBuilder(view);
      SessionState session = context.session(view, plan);
      InsertTarget target = new InsertTarget(namespace, newCollection, view, plan, context);
      CollectionEntry found = view.catalog().find(namespace);
      List<WriteError> refused = new ArrayList<>();
      List<Integer> executed = new ArrayList<>();
      int count = 0;
      int next = first;
      long errorBytes = 0;
      context.operation().checkForInterrupt();
      WorkMeter meter = context.operation().meter();
      for (;
          next < given.size() && errorBytes < PART_ERROR_BYTES && hasRoom(plan, given.get(next));
          next++) {
        meter.step();
        meter.pass(given.get(next).length());
        try {
          Doc document = prepare(next);
          if (found == null || !found.isTimeSeries()) {
            DocumentRules.checkIdForInsert(document.get("_id"));
          }
          if (session == null || isNew(session, next, plan, executed)) {
            target.insert(document);
          }
          count++;
        } catch (TapdbException failure) {
          context.operation().checkForInterrupt();
          if (failsWholeRequest(failure)) {
            throw failure;
          }
          refused.add(new WriteError(next, failure));
          errorBytes += failure.getMessage().length() + failure.details().length();
          next = ordered ? given.size() : next;
        }
      }
      InsertResult result = new InsertResult(count, refused, executed);
      return new Planned<>(
          plan.build(), new Part(result, next, count > 0 && target.isOverItsCap()));
    }

    /** Half of what the log takes is left for deletes from a capped collection, and for frames. */
    private boolean hasRoom(PlanBuilder plan, Doc document) {
      return plan.bytes() == 0
          || (!plan.endsPart()
              && plan.bytes() + document.length() <= environment.maxBytesAtOnce() / 2);
    }

    private Doc prepare(int index) {
      if (index - first == prepared.size()) {
        prepared.add(null);
      }
      if (prepared.get(index - first) == null) {
        prepared.set(
            index - first,
            DocumentRules.forInsertWithAnyId(
                given.get(index), context.ids(), timestamps, WriteContext.LIMITS));
      }
      return prepared.get(index - first);
    }
  }

  /**
   * Returns false for a retried statement that was executed before; otherwise marks its log entry.
   */
  private static boolean isNew(
      SessionState session, int place, PlanBuilder plan, List<Integer> repeated) {
    SessionState.Done done = session.findExecuted(place);
    if (done == null) {
      plan.mark(session.mark(place, StatementMark.Image.NONE));
      return true;
    }
    if (!done.inserted()) {
      throw done.mismatch("inserted a document");
    }
    repeated.add(done.statement());
    return false;
  }

  /** Whether the failure concerns the whole request rather than one document. */
  private static boolean failsWholeRequest(TapdbException failure) {
    return failure.code() == ErrorCode.INTERRUPTED
        || failure.code() == ErrorCode.NOT_PRIMARY_OR_SECONDARY
        || failure.code() == ErrorCode.INTERRUPTED_AT_SHUTDOWN
        || failure.code() == ErrorCode.INTERRUPTED_DUE_TO_REPL_STATE_CHANGE
        || failure.code() == ErrorCode.INCOMPLETE_TRANSACTION_HISTORY
        || failure.code() == ErrorCode.TRANSACTION_COMMITTED
        || failure.code() == ErrorCode.MAX_TIME_MS_EXPIRED;
  }
}

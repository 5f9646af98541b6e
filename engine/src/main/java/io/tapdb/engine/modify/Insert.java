// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.update.DocumentRules;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.request.InsertResult;
import io.tapdb.engine.request.WriteError;
import io.tapdb.engine.session.SessionState;
import io.tapdb.engine.session.StatementMark;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Inserts documents, creating the collection if necessary. */
public final class Insert implements WriteTask<InsertResult> {
  private final Namespace namespace;
  private final List<Doc> documents = new ArrayList<>();
  private final List<WriteError> refused = new ArrayList<>();
  private final boolean ordered;
  private final UUID newCollection;
  private final WriteContext context;

  /**
   * Creates the request: documents get their ids here, so that they keep them however often the
   * request is planned.
   *
   * @param given the documents from the client
   * @param ordered whether the first failure ends it
   */
  public Insert(Namespace namespace, List<Doc> given, boolean ordered, WriteContext context) {
    this.namespace = namespace;
    this.ordered = ordered;
    this.context = context;
    this.newCollection = context.uuids().get();
    long timestamp =
        context.validation().keepsEmptyTimestamps() ? 0 : context.updating().timestamp();
    for (int i = 0; i < given.size(); i++) {
      try {
        documents.add(
            DocumentRules.forInsert(given.get(i), context.ids(), timestamp, WriteContext.LIMITS));
      } catch (TapdbException refusal) {
        refused.add(new WriteError(i, refusal));
        documents.add(null);
        if (ordered) {
          break;
        }
      }
    }
  }

  @Override
  public Operation operation() {
    return context.operation();
  }

  @Override
  public Planned<InsertResult> plan(ReadView view) {
    PlanBuilder plan = new PlanBuilder(view);
    List<WriteError> errors = new ArrayList<>(refused);
    if (refused.size() == documents.size()) {
      return new Planned<>(plan.build(), new InsertResult(0, List.copyOf(errors)));
    }
    SessionState session = context.session(view, plan);
    List<Integer> repeated = session == null ? List.of() : new ArrayList<>();
    InsertTarget target = new InsertTarget(namespace, newCollection, view, plan, context);
    int inserted = 0;
    for (int i = 0; i < documents.size(); i++) {
      Doc document = documents.get(i);
      if (document == null) {
        continue;
      }
      try {
        context.operation().checkForInterrupt();
        if (session == null || isNew(session, i, plan, repeated)) {
          target.insert(document);
        }
        inserted++;
      } catch (TapdbException failure) {
        if (failsWholeRequest(failure)) {
          throw failure;
        }
        if (ordered) {
          // the others are about later documents, which are not reached
          errors.clear();
          errors.add(new WriteError(i, failure));
          break;
        }
        errors.add(new WriteError(i, failure));
      }
    }
    errors.sort((a, b) -> Integer.compare(a.index(), b.index()));
    return new Planned<>(plan.build(), new InsertResult(inserted, List.copyOf(errors), repeated));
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

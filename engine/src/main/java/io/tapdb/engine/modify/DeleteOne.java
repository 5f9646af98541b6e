// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import io.tapdb.document.Operation;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.query.ParsedQuery;
import io.tapdb.engine.query.Queries;
import io.tapdb.engine.request.DeleteResult;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.session.SessionState;
import io.tapdb.engine.session.StatementMark;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;

/** Deletes the first document that matches. */
public final class DeleteOne implements WriteTask<DeleteResult> {
  private final ParsedQuery query;
  private final WriteContext context;

  public DeleteOne(FindRequest target, WriteContext context) {
    this.query = context.queries().parse(target.withWindow(0, 1), context.operation());
    this.context = context;
  }

  @Override
  public Operation operation() {
    return context.operation();
  }

  @Override
  public Planned<DeleteResult> plan(ReadView view) {
    PlanBuilder plan = new PlanBuilder(view);
    SessionState session = context.session(view, plan);
    SessionState.Done done = session == null ? null : session.findExecuted(0);
    if (done != null) {
      if (!done.removed()) {
        throw done.mismatch("removed a document");
      }
      return new Planned<>(plan.build(), new DeleteResult(1, true));
    }
    Queries.Found found =
        context.queries().findOne(context.queryIn(query, view), view, context.operation());
    if (found != null) {
      plan.mark(session == null ? null : session.mark(0, StatementMark.Image.NONE));
      plan.delete(view.find(query.request().namespace()), found.recordId(), found.document());
    }
    return new Planned<>(plan.build(), new DeleteResult(found == null ? 0 : 1, false));
  }
}

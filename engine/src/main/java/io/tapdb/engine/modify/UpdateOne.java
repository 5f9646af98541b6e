// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.query.Queries;
import io.tapdb.engine.request.UpdateResult;
import io.tapdb.engine.request.UpdateStatement;
import io.tapdb.engine.session.SessionState;
import io.tapdb.engine.session.StatementMark;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;

/** Updates the first document that matches, or upserts one. */
public final class UpdateOne implements WriteTask<UpdateResult> {
  private final ParsedUpdate asked;
  private final WriteContext context;

  public UpdateOne(UpdateStatement statement, WriteContext context) {
    this.asked = new ParsedUpdate(statement, context);
    this.context = context;
  }

  @Override
  public Operation operation() {
    return context.operation();
  }

  @Override
  public Planned<UpdateResult> plan(ReadView view) {
    ParsedUpdate change = asked.in(view);
    UpdateStatement statement = change.statement();
    PlanBuilder plan = new PlanBuilder(view);
    SessionState session = context.session(view, plan);
    if (session != null) {
      SessionState.Done done = session.findExecuted(0);
      if (done != null) {
        return new Planned<>(plan.build(), again(done));
      }
      plan.mark(session.mark(0, StatementMark.Image.NONE));
    }
    Queries.Found found = context.queries().findOne(change.query(), view, context.operation());
    if (found == null) {
      if (!statement.upsert()) {
        return new Planned<>(plan.build(), UpdateResult.NONE);
      }
      Doc made = change.upsert(view, plan);
      return new Planned<>(plan.build(), new UpdateResult(0, 0, ParsedUpdate.idOf(made)));
    }
    Doc after = change.apply(found.document());
    boolean changed = after != found.document();
    if (changed) {
      change.update(
          plan,
          view.find(statement.target().namespace()),
          found.recordId(),
          found.document(),
          after);
    }
    return new Planned<>(plan.build(), new UpdateResult(1, changed ? 1 : 0, Value.MISSING));
  }

  private static UpdateResult again(SessionState.Done done) {
    if (done.removed()) {
      throw done.mismatch("updated a document");
    }
    return done.inserted()
        ? new UpdateResult(0, 0, done.insertedId(), true)
        : new UpdateResult(1, 1, Value.MISSING, true);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.projection.Projection;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.query.ParsedQuery;
import io.tapdb.engine.query.Queries;
import io.tapdb.engine.request.FindAndModifyRequest;
import io.tapdb.engine.request.FindAndModifyResult;
import io.tapdb.engine.request.UpdateStatement;
import io.tapdb.engine.session.SessionState;
import io.tapdb.engine.session.StatementMark;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;

/** Updates, upserts or deletes one document and returns it as it was before or after. */
public final class FindAndModify implements WriteTask<FindAndModifyResult> {
  private final FindAndModifyRequest request;
  private final WriteContext context;
  private final ParsedUpdate change;
  private final ParsedQuery query;
  private final Projection projection;

  public FindAndModify(FindAndModifyRequest request, WriteContext context) {
    this.request = request;
    this.context = context;
    this.change = request.removes() ? null : new ParsedUpdate(request.statement(), context);
    this.query =
        change == null
            ? context
                .queries()
                .parse(request.statement().target().withWindow(0, 1), context.operation())
            : change.query();

    this.projection =
        request.projection().isEmpty()
            ? null
            : parse(request.projection(), query, context.parsing(query.request()));
  }

  private static Projection parse(Doc projection, ParsedQuery query, ParseContext parsing) {
    parsing.cost().addText(projection);
    return Projection.find(projection, query.filter(), parsing);
  }

  @Override
  public Operation operation() {
    return context.operation();
  }

  @Override
  public Planned<FindAndModifyResult> plan(ReadView view) {
    UpdateStatement statement = request.statement().inheriting(view.catalog());
    if (statement != request.statement()) {
      // parsed again with the default collation of the collection
      return new FindAndModify(
              new FindAndModifyRequest(statement, request.projection(), request.returnNew()),
              context)
          .plan(view);
    }
    PlanBuilder plan = new PlanBuilder(view);
    SessionState session = context.session(view, plan);
    SessionState.Done done = session == null ? null : session.findExecuted(0);
    if (done != null) {
      return new Planned<>(plan.build(), again(done));
    }
    Queries.Found found = context.queries().findOne(query, view, context.operation());
    if (session != null) {
      plan.mark(session.mark(0, image(found)));
    }
    FindAndModifyResult result;
    if (found == null) {
      result = none(view, plan);
    } else {
      CollectionEntry collection = view.find(statement.target().namespace());
      result =
          request.removes() ? remove(plan, collection, found) : update(plan, collection, found);
    }
    return new Planned<>(plan.build(), result);
  }

  /** Which image of the document a retry would have to return. */
  private StatementMark.Image image(Queries.Found found) {
    return request.returnNew()
        ? StatementMark.Image.AFTER
        : found == null ? StatementMark.Image.NONE : StatementMark.Image.BEFORE;
  }

  private FindAndModifyResult again(SessionState.Done done) {
    if (done.removed() != request.removes()) {
      throw done.mismatch(request.removes() ? "removed a document" : "updated a document");
    }
    boolean made = done.inserted();
    Doc shown = made && !request.returnNew() ? null : projected(done.image());
    return new FindAndModifyResult(shown, 1, made ? done.insertedId() : Value.MISSING, true);
  }

  private FindAndModifyResult none(ReadView view, PlanBuilder plan) {
    if (request.removes() || !request.statement().upsert()) {
      return new FindAndModifyResult(null, 0, Value.MISSING);
    }
    Doc made = change.upsert(view, plan);
    Doc shown = request.returnNew() ? projected(made) : null;
    return new FindAndModifyResult(shown, 1, ParsedUpdate.idOf(made));
  }

  private FindAndModifyResult remove(
      PlanBuilder plan, CollectionEntry collection, Queries.Found found) {
    plan.delete(collection, found.recordId(), found.document());
    return new FindAndModifyResult(projected(found.document()), 1, Value.MISSING);
  }

  private FindAndModifyResult update(
      PlanBuilder plan, CollectionEntry collection, Queries.Found found) {
    Doc after = change.apply(found.document());
    if (after != found.document()) {
      change.update(plan, collection, found.recordId(), found.document(), after);
    }
    Doc shown = projected(request.returnNew() ? after : found.document());
    return new FindAndModifyResult(shown, 1, Value.MISSING);
  }

  private Doc projected(Doc document) {
    return projection == null ? document : projection.apply(document);
  }
}

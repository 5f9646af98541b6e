// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.filter.ArrayPosition;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.update.LoggedUpdate;
import io.tapdb.document.update.Update;
import io.tapdb.document.update.UpdateOptions;
import io.tapdb.document.update.Upsert;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.query.ParsedQuery;
import io.tapdb.engine.request.UpdateStatement;
import io.tapdb.engine.write.PlanBuilder;
import java.util.List;
import java.util.UUID;
import org.bson.types.ObjectId;

/**
 * One parsed update statement: computes the new version of a document, or the document to upsert.
 */
final class ParsedUpdate {
  private final UpdateStatement statement;
  private final WriteContext context;
  private final ParsedQuery query;
  private final Update update;
  private final ObjectId freshId;
  private final UUID newCollection;

  ParsedUpdate(UpdateStatement statement, WriteContext context) {
    // chosen once, however often the request is planned
    this(statement, context, context.ids().get(), context.uuids().get());
  }

  private ParsedUpdate(
      UpdateStatement statement, WriteContext context, ObjectId freshId, UUID newCollection) {
    this.statement = statement;
    this.context = context;
    this.query =
        context
            .queries()
            .parse(
                statement.multi() ? statement.target() : statement.target().withWindow(0, 1),
                context.operation());

    ParseContext parsing = context.parsing(statement.target());
    parsing.cost().addUpdate(statement.update());
    statement.arrayFilters().forEach(parsing.cost()::addText);
    UpdateOptions options =
        new UpdateOptions(
            context.language(parsing),
            query.collation(),
            statement.arrayFilters(),
            statement.multi());
    this.update =
        context.validation().isReplay()
            ? new LoggedUpdate(statement.update().doc(), options)
            : Update.parse(statement.update(), options);
    if (statement.multi() && update.isReplacement()) {
      throw new TapdbException(
          ErrorCode.FAILED_TO_PARSE, "multi update is not supported for replacement-style update");
    }
    if (statement.upsert()) {
      WriteContext.checkNoExpression(statement.target().filter());
    }
    this.freshId = freshId;
    this.newCollection = newCollection;
  }

  /** The update for its collection in a snapshot: parsed again if it inherits a collation there. */
  ParsedUpdate in(ReadView view) {
    UpdateStatement inherited = statement.inheriting(view.catalog());
    return inherited == statement
        ? this
        : new ParsedUpdate(inherited, context, freshId, newCollection);
  }

  UpdateStatement statement() {
    return statement;
  }

  /** The query for the documents. */
  ParsedQuery query() {
    return query;
  }

  /** The document after the update; the same object if nothing changes. */
  Doc apply(Doc document) {
    int matched = -1;
    if (update.needsMatchedIndex()) {
      ArrayPosition position = new ArrayPosition();
      query.filter().matches(document, position);
      matched = position.index();
    }
    return update.apply(document, context.updating().matching(matched));
  }

  /** Adds the new version of a document, and to the log what the update did. */
  void update(PlanBuilder plan, CollectionEntry collection, long recordId, Doc before, Doc after) {
    Doc stored = context.admit(collection, before, after);
    Doc diff = stored == after ? update.diff(before, after) : null;
    plan.update(collection, recordId, before, stored, diff);
  }

  /** Adds the document to upsert when none matched, and returns it. */
  Doc upsert(ReadView view, PlanBuilder plan) {
    List<Upsert.Equality> equalities =
        Filters.equalities(query.filter()).stream()
            .map(leaf -> new Upsert.Equality(leaf.path().text(), leaf.equality()))
            .toList();
    Doc made =
        withSortedMeta(
            view, Upsert.document(equalities, update, () -> freshId, context.updating()));
    new InsertTarget(statement.target().namespace(), newCollection, view, plan, context)
        .insert(made);
    return made;
  }

  /** Refuses a measurement that the same upsert would never find, and so add each time. */
  private Doc withSortedMeta(ReadView view, Doc made) {
    CollectionEntry collection = view.catalog().find(statement.target().namespace());
    Doc sorted = collection == null ? made : SortedMeta.of(collection, made, context.operation());
    if (sorted != made && query.filter().matches(made) && !query.filter().matches(sorted)) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "the fields of '"
              + collection.timeSeries().metaField()
              + "' are stored sorted by name, so the filter of an upsert must have them in that"
              + " order, or as dotted paths");
    }
    return sorted;
  }

  static Value idOf(Doc document) {
    return document.get("_id").detached();
  }
}

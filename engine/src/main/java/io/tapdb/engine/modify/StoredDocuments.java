// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.query.Queries;
import io.tapdb.engine.query.Validation;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Tables;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Reads the node's own small collections, whose ids are strings, all at one moment. */
public final class StoredDocuments {
  private static final FindRequest.Options BY_ID = new FindRequest.Options(false, false, true, 0);

  private final ReadView view;
  private final WriteContext context;

  /** Reads from a view, which stays the caller's to close. */
  public StoredDocuments(ReadView view, WriteContext context) {
    this.view = view;
    this.context = context;
  }

  /** The timestamp of the newest write that it shows. */
  public long timestamp() {
    return view.timestamp();
  }

  /** The document with that id, or null. */
  public Doc find(Namespace collection, String id) {
    Queries.Found found = locate(collection, id);
    return found == null ? null : found.document();
  }

  Queries.Found locate(Namespace collection, String id) {
    FindRequest request =
        FindRequest.of(collection, new DocWriter().put("_id", id).build(), BY_ID).withWindow(0, 1);
    Queries queries = context.queries();
    return queries.findOne(queries.parse(request, context.operation()), view, context.operation());
  }

  /** A query's filter as a test of documents. */
  public Predicate<Doc> filter(Doc condition) {
    ParseContext parsing = context.queries().parsing(context.operation());
    parsing.cost().addText(condition);
    return context.language(parsing).filter(condition);
  }

  /** The largest record id of the documents in a collection; 0 if it has none. */
  public long lastRecordId(Namespace collection) {
    CollectionEntry entry = view.find(collection);
    if (entry == null) {
      return 0;
    }
    try (EntryCursor records =
        view.snapshot().scanAndCache(entry.recordTable(), KeyRange.ALL, true)) {
      return records.next() ? Tables.recordId(records.key()) : 0;
    }
  }

  public boolean exists(Namespace collection) {
    return view.find(collection) != null;
  }

  /** Whether a collection is missing or has no documents. */
  public boolean isEmpty(Namespace collection) {
    CollectionEntry entry = view.find(collection);
    return entry == null || view.snapshot().totals(entry.recordTable()).records() == 0;
  }

  /** Whether a collection exists and {@code validate} finds errors in it. */
  public boolean isDamaged(Namespace collection) {
    CollectionEntry entry = view.find(collection);
    return entry != null
        && !Validation.errors(entry, view, context.queries().parsing(context.operation()))
            .isEmpty();
  }

  /** Passes on all documents of a collection, in the order in which they were inserted. */
  public void forEach(Namespace collection, Consumer<Doc> action) {
    CollectionEntry entry = view.find(collection);
    if (entry == null) {
      return;
    }
    try (EntryCursor records = view.snapshot().scan(entry.recordTable(), KeyRange.ALL, false)) {
      records.whileSkipping(context.operation()::checkForInterrupt);
      while (records.next()) {
        context.operation().checkForInterrupt();
        action.accept(new Doc(records.value()));
      }
    }
  }
}

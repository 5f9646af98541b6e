// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.query.Queries;
import io.tapdb.engine.query.Validation;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.write.SystemWrites;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

/** Reads the node's own small collections, whose ids are strings, all at one moment. */
public final class StoredDocuments {
  private static final FindRequest.Options BY_ID = new FindRequest.Options(false, false, true, 0);

  private final ReadView view;
  private final WriteContext context;
  private final SystemWrites recent;

  /** Which state of which engine was read. It keeps no data in memory. */
  public static final class Moment {
    private final SystemWrites source;
    private final long timestamp;

    private Moment(SystemWrites source, long timestamp) {
      this.source = source;
      this.timestamp = timestamp;
    }
  }

  /** Reads from a view, which stays the caller's to close. */
  public StoredDocuments(ReadView view, WriteContext context, SystemWrites recent) {
    this.recent = recent;
    this.view = view;
    this.context = context;
  }

  /** The timestamp of the newest write that it shows. */
  public long timestamp() {
    return view.timestamp();
  }

  public Moment moment() {
    return new Moment(recent, timestamp());
  }

  /**
   * Changes that include every record of {@code admin.system.*} that differs between this moment
   * and another, earlier or later one; empty if they are not known.
   */
  public Optional<List<SystemWrites.Change>> changesSince(Moment other) {
    boolean isEarlier = Long.compareUnsigned(other.timestamp, timestamp()) < 0;
    return other.source.equals(recent)
        ? recent.after(isEarlier ? other.timestamp : timestamp())
        : Optional.empty();
  }

  /** The document with that record id, or null. */
  public Doc record(Namespace collection, long recordId) {
    CollectionEntry entry = view.find(collection);
    byte[] record = entry == null ? null : view.snapshot().record(entry.recordTable(), recordId);
    return record == null ? null : new Doc(record);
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

  /**
   * Whether a collection of {@code admin.system.*} exists and {@code validate} finds errors in it.
   * A sound one is read only once.
   */
  public boolean isDamaged(Namespace collection) {
    CollectionEntry entry = view.find(collection);
    if (entry == null || recent.isSound(collection, timestamp())) {
      return false;
    }
    if (!Validation.errors(entry, view, context.queries().parsing(context.operation())).isEmpty()) {
      return true;
    }
    recent.foundSound(collection, timestamp());
    return false;
  }

  /** Passes on all documents of a collection, in the order in which they were inserted. */
  public void forEach(Namespace collection, Consumer<Doc> action) {
    forEachRecord(collection, (document, recordId) -> action.accept(document));
  }

  /** The same with their record ids. */
  public void forEachRecord(Namespace collection, ObjLongConsumer<Doc> action) {
    CollectionEntry entry = view.find(collection);
    if (entry != null) {
      scan(
          entry.recordTable(),
          KeyRange.ALL,
          row -> action.accept(new Doc(row.value()), Tables.recordId(row.key())));
    }
  }

  /**
   * Passes on the documents whose id is the name of a database, a dot and more.
   *
   * @param database empty for every id that is a string
   */
  public void forEachOf(Namespace collection, String database, Consumer<Doc> action) {
    String prefix = database.isEmpty() ? "" : database + ".";
    Consumer<Doc> chosen =
        document -> {
          Value id = document == null ? Value.MISSING : document.get("_id");
          if (id.isString() && id.string().startsWith(prefix)) {
            action.accept(document);
          }
        };
    CollectionEntry entry = view.find(collection);
    if (entry == null || database.isEmpty() || !hasPlainIds(entry)) {
      forEach(collection, chosen);
      return;
    }
    scan(
        entry.idIndex().table(),
        new KeyRange(KeyWriter.keyOf(Value.of(prefix)), KeyWriter.keyOf(Value.of(database + "/"))),
        key -> chosen.accept(record(collection, Tables.recordId(key.value(), 0))));
  }

  /** A client may have created the collection with other options than the node does. */
  private static boolean hasPlainIds(CollectionEntry entry) {
    return !entry.isTimeSeries() && !entry.isClustered() && !entry.options().has(Collation.FIELD);
  }

  private void scan(int table, KeyRange range, Consumer<EntryCursor> action) {
    try (EntryCursor rows = view.snapshot().scan(table, range, false)) {
      rows.whileSkipping(context.operation()::checkForInterrupt);
      while (rows.next()) {
        context.operation().checkForInterrupt();
        action.accept(rows);
      }
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.Retention;
import io.tapdb.engine.catalog.Trait;
import io.tapdb.engine.catalog.TtlRule;
import io.tapdb.engine.catalog.ViewEntry;
import io.tapdb.engine.link.LinkOptions;
import io.tapdb.engine.query.CollectionDigest;
import io.tapdb.engine.query.Queries;
import io.tapdb.engine.query.Validation;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.searchindex.SearchIndexes;
import io.tapdb.engine.store.CollectionTotals;
import io.tapdb.engine.store.DamagedDataException;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.oplog.DiskFullException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The databases, collections and indexes, and their sizes. Thread-safe. */
public final class Listings {
  /** The assumed size of an index key until the stable store has statistics. */
  private static final long KEY_BYTES = 32;

  /** Anything that is not empty takes at least a block on the disk. */
  private static final long MIN_BYTES = 4096;

  /** The checksum and the UUID of a collection in their maps and in the reply, without its name. */
  private static final long DIGEST_BYTES = 400;

  private final DataSet replicated;
  private final DataSet local;
  private final Queries queries;
  private final SearchIndexes search;

  Listings(DataSet replicated, DataSet local, Queries queries, SearchIndexes search) {
    this.search = search;
    this.replicated = replicated;
    this.local = local;
    this.queries = queries;
  }

  private List<Catalog> catalogs() {
    try (ReadView first = replicated.readView();
        ReadView second = local.readView()) {
      return List.of(first.catalog(), second.catalog());
    }
  }

  private Stream<CollectionEntry> collections(String database) {
    return catalogs().stream()
        .flatMap(catalog -> catalog.inDatabase(database).stream())
        .filter(each -> isShown(each.namespace()));
  }

  static boolean isShown(Namespace collection) {
    return !collection.isUnfinishedOutput() && !collection.isUnfinishedClone();
  }

  /** The names of all databases that are not empty. */
  public Set<String> databases() {
    Set<String> names = new TreeSet<>();
    catalogs().forEach(catalog -> names.addAll(catalog.databases(Listings::isShown)));
    return names;
  }

  /** Whether a database is among those. */
  public boolean has(String database) {
    return collections(database).findAny().isPresent()
        || catalogs().stream().anyMatch(catalog -> !catalog.viewsIn(database).isEmpty());
  }

  /**
   * One document for each collection and view of a database, as {@code listCollections} shows it.
   */
  public List<Doc> collectionsOf(String database) {
    List<Doc> shown = new ArrayList<>();
    list(database, row -> shown.add(row.detached()));
    return shown;
  }

  /** The same documents one by one, for a caller that keeps only some. */
  public void list(String database, Consumer<Doc> rows) {
    collections(database).forEach(each -> rows.accept(row(each)));
    Collection<ViewEntry> views = views(database);
    views.forEach(view -> rows.accept(row(view)));
    if (!views.isEmpty()) {
      rows.accept(readOnly(Namespace.viewList(database), "collection", Doc.EMPTY));
    }
  }

  /** The one of these documents with that name; null if there is none. */
  public Doc listed(Namespace name) {
    Catalog catalog = catalog(name);
    CollectionEntry collection = catalog.find(name);
    ViewEntry view = catalog.view(name);
    if (collection != null) {
      return isShown(name) ? row(collection) : null;
    }
    if (view != null) {
      return row(view);
    }
    return name.isViewList() && !catalog.viewsIn(name.database()).isEmpty()
        ? readOnly(name, "collection", Doc.EMPTY)
        : null;
  }

  private static Doc row(CollectionEntry collection) {
    boolean isSeries = collection.isTimeSeries();

    return new DocWriter()
        .put("name", collection.namespace().collection())
        .put("type", isSeries ? "timeseries" : "collection")
        .put("options", optionsOf(collection))
        .open("info")
        .put("readOnly", false)
        .put("uuid", isSeries ? Value.MISSING : collection.uuidValue())
        .close()
        .put(
            "idIndex",
            isSeries || collection.isClustered()
                ? Value.MISSING
                : Value.of(Collation.shownIn(collection.idIndex().spec())))
        .build();
  }

  private static Doc row(ViewEntry view) {
    return readOnly(view.namespace(), "view", optionsOf(view));
  }

  static Doc optionsOf(CollectionEntry collection) {
    return Collation.shownIn(LinkOptions.shown(collection.options()));
  }

  static Doc optionsOf(ViewEntry view) {
    return Collation.shownIn(view.options());
  }

  /** The replicated collections and views of one state. */
  public Census census(ReadAt at) {
    return new Census(replicated, at);
  }

  /** The collections and views of the database {@code local}. */
  public Census localCensus() {
    return new Census(local, ReadAt.NEWEST);
  }

  /** The row of {@code listCollections} for something that cannot be written to. */
  public static Doc readOnly(Namespace namespace, String type, Doc options) {
    return new DocWriter()
        .put("name", namespace.collection())
        .put("type", type)
        .put("options", options)
        .open("info")
        .put("readOnly", true)
        .close()
        .build();
  }

  private Collection<ViewEntry> views(String database) {
    return catalog(Namespace.viewList(database)).viewsIn(database);
  }

  /** The newest catalog that has, or would have, that collection. */
  public Catalog catalog(Namespace namespace) {
    try (ReadView readView = set(namespace).readView()) {
      return readView.catalog();
    }
  }

  /** Whether there is a view of that name. */
  public boolean isView(Namespace namespace) {
    return catalog(namespace).view(namespace) != null;
  }

  /** Fails if there is a view of that name, for commands that need a collection. */
  public void refuseView(Namespace namespace) {
    catalog(namespace).refuseView(namespace);
  }

  /** The names of the collections in a database, without its views. */
  public List<Namespace> namesIn(String database) {
    return collections(database).map(CollectionEntry::namespace).toList();
  }

  /** The number of views in a database. */
  public int viewCount(String database) {
    return views(database).size();
  }

  /** The specification of each finished index, or null if there is no such collection. */
  public List<Doc> indexesOf(Namespace namespace) {
    CollectionEntry collection = find(namespace);
    return collection == null ? null : indexesOf(collection);
  }

  static List<Doc> indexesOf(CollectionEntry collection) {
    return collection.shownIndexes().stream()
        .filter(index -> !index.building())
        .map(collection::shownSpec)
        .map(Collation::shownIn)
        .toList();
  }

  private CollectionEntry find(Namespace namespace) {
    return catalog(namespace).find(namespace);
  }

  /** Whether there is such a collection and it is capped. */
  public boolean isCapped(Namespace namespace) {
    CollectionEntry collection = find(namespace);
    return collection != null && collection.isCapped();
  }

  /** Whether there is such a collection and it is a time series collection. */
  public boolean isTimeSeries(Namespace namespace) {
    CollectionEntry collection = find(namespace);
    return collection != null && collection.isTimeSeries();
  }

  private DataSet set(Namespace namespace) {
    return namespace.isLocal() ? local : replicated;
  }

  /**
   * The size of a collection.
   *
   * @param documents number of documents
   * @param bytes their total size
   * @param storageBytes approximate size of its records on disk, including those only in the log
   * @param indexBytes approximate size of each index on disk, by name
   * @param building names of the indexes that are still being built
   * @param options the options it was created with
   */
  public record Size(
      long documents,
      long bytes,
      long storageBytes,
      Map<String, Long> indexBytes,
      List<String> building,
      Doc options) {}

  /** The size of the collection, or null if there is none. */
  public Size sizeOf(Namespace namespace) {
    CollectionEntry collection = find(namespace);
    if (collection == null) {
      return null;
    }
    try (ReadView readView = set(namespace).readView()) {
      return sizeOf(collection, readView.snapshot());
    }
  }

  private Size sizeOf(CollectionEntry collection, Snapshot snapshot) {
    DataSet set = set(collection.namespace());
    CollectionTotals totals = set.store().published(collection.recordTable());
    // among many collections, most have not changed since the last flush
    boolean isFlushed =
        !collection.isInMemory()
            && Long.compareUnsigned(totals.changed(), snapshot.flushedTimestamp()) <= 0;
    CollectionTotals flushed =
        isFlushed ? totals : snapshot.flushedTotals(collection.recordTable());
    long newBytes = totals.bytes() - flushed.bytes();
    long newKeyBytes = (totals.records() - flushed.records()) * KEY_BYTES;
    Map<String, Long> indexes = new LinkedHashMap<>();
    List<String> building = new ArrayList<>();
    for (IndexEntry index : collection.shownIndexes()) {
      indexes.put(
          index.name(), index.isAlias() ? 0 : stored(totals, set, index.table(), newKeyBytes));
      if (index.building()) {
        building.add(index.name());
      }
    }
    long columnBytes =
        collection.isTimeSeries()
            ? set.store().usage().sizeOf(List.of(collection.indexes().getFirst().table()))
            : 0;
    return new Size(
        totals.records(),
        totals.bytes(),
        stored(totals, set, collection.recordTable(), newBytes) + columnBytes,
        indexes,
        building,
        collection.options());
  }

  /** The size of a table: in the stable store, and in the log for what has not been flushed. */
  private static long stored(CollectionTotals totals, DataSet set, int table, long newBytes) {
    if (totals.records() == 0 && totals.lastRecordId() == 0) {
      return 0;
    }
    long bytes = set.store().usage().sizeOf(List.of(table)) + Math.max(0, newBytes);
    return totals.records() == 0 ? bytes : Math.max(bytes, MIN_BYTES);
  }

  /**
   * The size of a database.
   *
   * @param collections number of collections
   * @param indexes number of their indexes
   * @param documents number of their documents
   * @param bytes total size of the documents
   * @param storageBytes approximate size of the records on disk
   * @param indexBytes approximate size of the indexes on disk
   */
  public record DatabaseSize(
      long collections,
      long indexes,
      long documents,
      long bytes,
      long storageBytes,
      long indexBytes) {
    /** The size of no collection. */
    public static final DatabaseSize NONE = new DatabaseSize(0, 0, 0, 0, 0, 0);

    /** The size with one more collection. */
    public DatabaseSize plus(Size more) {
      long moreIndexBytes = more.indexBytes().values().stream().mapToLong(Long::longValue).sum();
      return new DatabaseSize(
          collections + 1,
          indexes + more.indexBytes().size(),
          documents + more.documents(),
          bytes + more.bytes(),
          storageBytes + more.storageBytes(),
          indexBytes + moreIndexBytes);
    }
  }

  /** The size of the database. */
  public DatabaseSize sizeOf(String database, Operation operation) {
    DatabaseSize all = DatabaseSize.NONE;
    for (DataSet set : List.of(replicated, local)) {
      try (ReadView readView = set.readView()) {
        for (CollectionEntry each : readView.catalog().inDatabase(database)) {
          operation.checkForInterrupt();
          all = isShown(each.namespace()) ? all.plus(sizeOf(each, readView.snapshot())) : all;
        }
      }
    }
    return all;
  }

  /** The rules of all collections that expire here. */
  public List<TtlRule> expiring() {
    try (ReadView readView = replicated.readView()) {
      return readView.catalog().having(Trait.EXPIRING).stream()
          .filter(collection -> !Retention.isExpiryOff(collection))
          .filter(each -> readView.catalog().expiresIn(each.namespace().database()))
          .flatMap(collection -> TtlRule.of(collection).stream())
          .toList();
    }
  }

  /**
   * Compares every index of a collection with its documents.
   *
   * @param met is told if the collection cannot be read to its end
   * @return the findings as shown by {@code validate}, or null if there is no such collection
   */
  public Doc validate(
      Namespace namespace, Operation operation, BiConsumer<Namespace, DamagedDataException> met) {
    DataSet set = set(namespace);
    try (ReadView readView = set.readView()) {
      CollectionEntry collection = readView.find(namespace);
      readView.catalog().refuseView(namespace);
      return collection == null ? null : validate(collection, readView, operation, met);
    }
  }

  private Doc validate(
      CollectionEntry collection,
      ReadView readView,
      Operation operation,
      BiConsumer<Namespace, DamagedDataException> met) {
    try {
      Doc report = Validation.run(collection, readView, queries.parsing(operation));
      return collection.searchIndexes().isEmpty() || !report.get("valid").bool()
          ? report
          : Validation.withSearchIndexes(
              report, collection, search.validate(readView, collection, operation));
    } catch (DamagedDataException unreadable) {
      if (DiskFullException.isReportedBy(unreadable.getMessage())) {
        throw new TapdbException(ErrorCode.OPERATION_FAILED, unreadable.getMessage());
      }
      met.accept(collection.namespace(), unreadable);
      return Validation.ofUnreadable(collection, unreadable);
    }
  }

  /** Validates every collection, system and hidden ones too, and returns the damage in words. */
  public List<String> validateAll(Operation operation) {
    return validateAll(operation, (namespace, unreadable) -> {});
  }

  /** The same, and tells which collections could not be read to their end. */
  public List<String> validateAll(
      Operation operation, BiConsumer<Namespace, DamagedDataException> met) {
    List<String> errors = new ArrayList<>();
    for (DataSet set : List.of(replicated, local)) {
      try (ReadView readView = set.readView()) {
        for (CollectionEntry each : readView.catalog().all()) {
          operation.checkForInterrupt();
          errors.addAll(Validation.errorsIn(validate(each, readView, operation, met)));
        }
      }
    }
    return errors;
  }

  /**
   * Checksums of collections.
   *
   * @param byName for each replicated collection the MD5 of its documents in order of their ids or,
   *     in a capped one, in natural order
   * @param uuids the UUID of each
   * @param capped the names of the capped ones
   */
  public record Digests(
      Map<String, String> byName, Map<String, Value> uuids, List<String> capped) {}

  /**
   * Checksums of the replicated collections of a database, all from one snapshot.
   *
   * @param names only these, or all if empty
   */
  public Digests digests(String database, Set<String> names, Operation operation) {
    Map<String, String> digests = new TreeMap<>();
    Map<String, Value> uuids = new TreeMap<>();
    List<String> capped = new ArrayList<>();
    try (ReadView readView = replicated.readView()) {
      for (CollectionEntry each : readView.catalog().inDatabase(database)) {
        operation.checkForInterrupt();
        String name = each.namespace().collection();
        if (isShown(each.namespace()) && (names.isEmpty() || names.contains(name))) {
          operation
              .memory()
              .grow(DIGEST_BYTES + 8L * name.length(), "the checksums of collections");
          digests.put(name, CollectionDigest.of(each, readView, operation));
          uuids.put(name, each.uuidValue());
          if (each.isCapped()) {
            capped.add(name);
          }
        }
      }
      Collection<ViewEntry> views = readView.catalog().viewsIn(database);
      String list = Namespace.viewList(database).collection();
      if (!views.isEmpty() && (names.isEmpty() || names.contains(list))) {
        digests.put(list, CollectionDigest.of(views));
      }
    }
    return new Digests(digests, uuids, capped);
  }
}

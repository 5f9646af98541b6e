// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.Retention;
import io.tapdb.engine.catalog.TtlRule;
import io.tapdb.engine.catalog.ViewEntry;
import io.tapdb.engine.link.LinkOptions;
import io.tapdb.engine.query.CollectionDigest;
import io.tapdb.engine.query.Queries;
import io.tapdb.engine.query.Validation;
import io.tapdb.engine.store.CollectionTotals;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The databases, collections and indexes, and their sizes. Thread-safe. */
public final class Listings {
  /** The assumed size of an index key until the stable store has statistics. */
  private static final long KEY_BYTES = 32;

  /** Anything that is not empty takes at least a block on the disk. */
  private static final long MIN_BYTES = 4096;

  private final DataSet replicated;
  private final DataSet local;
  private final Queries queries;

  Listings(DataSet replicated, DataSet local, Queries queries) {
    this.replicated = replicated;
    this.local = local;
    this.queries = queries;
  }

  private List<CollectionEntry> collections(String database) {
    List<CollectionEntry> all = new ArrayList<>();
    for (DataSet set : List.of(replicated, local)) {
      try (ReadView readView = set.readView()) {
        readView.catalog().inDatabase(database).stream()
            .filter(Listings::isShown)
            .forEach(all::add);
      }
    }
    return all;
  }

  private static boolean isShown(CollectionEntry collection) {
    return !collection.namespace().isUnfinishedOutput()
        && !collection.namespace().isUnfinishedClone();
  }

  /** The names of all databases that are not empty. */
  public Set<String> databases() {
    Set<String> names = new TreeSet<>();
    for (DataSet set : List.of(replicated, local)) {
      try (ReadView readView = set.readView()) {
        readView.catalog().all().stream()
            .filter(Listings::isShown)
            .forEach(each -> names.add(each.namespace().database()));
        readView.catalog().views().forEach(each -> names.add(each.namespace().database()));
      }
    }
    return names;
  }

  /**
   * One document for each collection and view of a database, as {@code listCollections} shows it.
   */
  public List<Doc> collectionsOf(String database) {
    List<Doc> shown = new ArrayList<>();
    for (CollectionEntry each : collections(database)) {
      shown.add(
          new DocWriter()
              .put("name", each.namespace().collection())
              .put("type", "collection")
              .put("options", LinkOptions.shown(each.options()))
              .open("info")
              .put("readOnly", false)
              .put("uuid", each.uuidValue())
              .close()
              .put("idIndex", each.isClustered() ? Value.MISSING : Value.of(each.idIndex().spec()))
              .build());
    }
    Collection<ViewEntry> views = views(database);
    views.forEach(view -> shown.add(readOnly(view.namespace(), "view", view.options())));
    if (!views.isEmpty()) {
      shown.add(readOnly(Namespace.viewList(database), "collection", Doc.EMPTY));
    }
    return shown;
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

  private Catalog catalog(Namespace namespace) {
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

  /** The number of views in a database. */
  public int viewCount(String database) {
    return views(database).size();
  }

  /** The specification of each finished index, or null if there is no such collection. */
  public List<Doc> indexesOf(Namespace namespace) {
    CollectionEntry collection = find(namespace);
    return collection == null
        ? null
        : collection.indexes().stream()
            .filter(index -> !index.building())
            .map(collection::shownSpec)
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
    return collection == null ? null : sizeOf(collection);
  }

  private Size sizeOf(CollectionEntry collection) {
    DataSet set = set(collection.namespace());
    CollectionTotals totals = set.store().published(collection.recordTable());
    CollectionTotals flushed;
    try (ReadView readView = set.readView()) {
      flushed = readView.snapshot().flushedTotals(collection.recordTable());
    }
    long newBytes = totals.bytes() - flushed.bytes();
    long newKeyBytes = (totals.records() - flushed.records()) * KEY_BYTES;
    Map<String, Long> indexes = new LinkedHashMap<>();
    List<String> building = new ArrayList<>();
    for (IndexEntry index : collection.indexes()) {
      indexes.put(index.name(), stored(totals, set, index.table(), newKeyBytes));
      if (index.building()) {
        building.add(index.name());
      }
    }
    return new Size(
        totals.records(),
        totals.bytes(),
        stored(totals, set, collection.recordTable(), newBytes),
        indexes,
        building,
        collection.options());
  }

  /** The size of a table: in the stable store, and in the log for what has not been flushed. */
  private static long stored(CollectionTotals totals, DataSet set, int table, long newBytes) {
    long bytes = set.store().sizeOf(List.of(table)) + Math.max(0, newBytes);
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
    private static final DatabaseSize NONE = new DatabaseSize(0, 0, 0, 0, 0, 0);

    private DatabaseSize plus(Size more) {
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
  public DatabaseSize sizeOf(String database) {
    DatabaseSize all = DatabaseSize.NONE;
    for (CollectionEntry each : collections(database)) {
      all = all.plus(sizeOf(each));
    }
    return all;
  }

  /** The rules of all collections that expire here. */
  public List<TtlRule> expiring() {
    try (ReadView readView = replicated.readView()) {
      return readView.catalog().all().stream()
          .filter(collection -> !Retention.isExpiryOff(collection))
          .filter(each -> !readView.catalog().cluster().isReadOnly(each.namespace().database()))
          .flatMap(collection -> TtlRule.of(collection).stream())
          .toList();
    }
  }

  /**
   * Compares every index of a collection with its documents.
   *
   * @return the findings as shown by {@code validate}, or null if there is no such collection
   */
  public Doc validate(Namespace namespace, Operation operation) {
    DataSet set = set(namespace);
    try (ReadView readView = set.readView()) {
      CollectionEntry collection = readView.find(namespace);
      readView.catalog().refuseView(namespace);
      return collection == null
          ? null
          : Validation.run(collection, readView, queries.parsing(operation));
    }
  }

  /** Validates every collection, system and hidden ones too, and returns the damage in words. */
  public List<String> validateAll(Operation operation) {
    List<String> errors = new ArrayList<>();
    for (DataSet set : List.of(replicated, local)) {
      try (ReadView readView = set.readView()) {
        for (CollectionEntry each : readView.catalog().all()) {
          errors.addAll(Validation.errors(each, readView, queries.parsing(operation)));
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
        String name = each.namespace().collection();
        if (isShown(each) && (names.isEmpty() || names.contains(name))) {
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

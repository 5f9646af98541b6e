// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.Namespace;
import io.tapdb.document.Uuids;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.store.Tables;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * One collection in the catalog.
 *
 * @param namespace its current name
 * @param uuid its identity, which renaming does not change
 * @param recordTable the table of its documents
 * @param options the options it was created with
 * @param indexes the one on {@code _id} first or, of a time series collection, its stored order
 * @param version timestamp of the last change to any of the above that plans rely on
 * @param searchIndexes in the order of their creation
 */
public record CollectionEntry(
    Namespace namespace,
    UUID uuid,
    int recordTable,
    Doc options,
    List<IndexEntry> indexes,
    long version,
    List<SearchIndexEntry> searchIndexes) {

  /** The option of a clustered collection: the specification of its index on {@code _id}. */
  public static final String CLUSTERED_INDEX = "clusteredIndex";

  /** The option by which documents expire: by their age or, if clustered, by their id. */
  public static final String EXPIRY = "expireAfterSeconds";

  /** The option that says where the documents are; stored only with the value {@link #MEMORY}. */
  public static final String STORAGE = "storage";

  /** The option of a collection or an index that tunes MongoDB's storage engine. */
  public static final String ENGINE = "storageEngine";

  /** The option that does so for all indexes of a collection. */
  public static final String INDEX_DEFAULTS = "indexOptionDefaults";

  public static final String MEMORY = "memory";

  /** The options that declare links. */
  public static final String MIRROR = "mirror";

  public static final String SOURCES = "sources";

  private static final String SEARCH_INDEXES = "searchIndexes";

  /** Keeps the options, but not the row or log entry that they are a part of. */
  public CollectionEntry {
    options = options.isEmpty() ? Doc.EMPTY : options.detached();
  }

  /** A collection without search indexes. */
  public CollectionEntry(
      Namespace namespace,
      UUID uuid,
      int recordTable,
      Doc options,
      List<IndexEntry> indexes,
      long version) {
    this(namespace, uuid, recordTable, options, indexes, version, List.of());
  }

  /** The search index of that name, or null. */
  public SearchIndexEntry searchIndex(String name) {
    return searchIndexes.stream().filter(each -> each.name().equals(name)).findAny().orElse(null);
  }

  /** The search index with that id, or null. */
  public SearchIndexEntry searchIndexWithId(String id) {
    return searchIndexes.stream().filter(each -> each.id().equals(id)).findAny().orElse(null);
  }

  /** Whether its documents and index keys never reach the store on disk. */
  public boolean isInMemory() {
    return Tables.isInMemory(recordTable);
  }

  public boolean isTimeSeries() {
    return Tables.isSeriesRecords(recordTable);
  }

  /** Null unless it is a time series collection. */
  public TimeSeries timeSeries() {
    return TimeSeries.of(options);
  }

  public IndexEntry idIndex() {
    return indexes.getFirst();
  }

  /** The default collation of its operations and indexes, which is that of the one on _id. */
  public Collation collation() {
    return idIndex().collation();
  }

  /** The index of that name, or null. */
  public IndexEntry index(String name) {
    for (IndexEntry index : shownIndexes()) {
      if (index.name().equals(name)) {
        return index;
      }
    }
    return isClustered() && shownSpec(idIndex()).get("name").string().equals(name)
        ? idIndex()
        : null;
  }

  /** Whether its natural order is that of {@code _id}; it is stored like any other collection. */
  public boolean isClustered() {
    return options.has(CLUSTERED_INDEX);
  }

  /** The indexes that users know of; the stored order of a time series collection is none. */
  public List<IndexEntry> shownIndexes() {
    return isTimeSeries() ? secondaryIndexes() : indexes;
  }

  /** The indexes that can be created and dropped. */
  public List<IndexEntry> secondaryIndexes() {
    return indexes.subList(1, indexes.size());
  }

  /**
   * The index by which links and {@code $merge} find measurements by their ids; null if it has
   * none.
   */
  public IndexEntry secondaryIdIndex() {
    return indexesOn(IndexDefinition.PLAIN_ID.spec().get("key").doc()).stream()
        .filter(
            index -> !index.isId() && !index.isAlias() && !index.building() && !index.isPartial())
        .findFirst()
        .orElse(null);
  }

  /** The number of its indexes in replies to changes of them, where a clustered one is none. */
  public int shownIndexCount() {
    return shownIndexes().size() - (isClustered() ? 1 : 0);
  }

  /** The specification of an index as {@code listIndexes} shows it. */
  public Doc shownSpec(IndexEntry index) {
    if (!index.isId() || !isClustered()) {
      return index.spec();
    }
    return new DocWriter()
        .copyAll(options.get(CLUSTERED_INDEX).doc())
        .put("collation", index.spec().get("collation"))
        .put("clustered", true)
        .put(EXPIRY, options.get(EXPIRY))
        .build();
  }

  /** The indexes on that key pattern, which differ in their options. */
  public List<IndexEntry> indexesOn(Doc keyPattern) {
    return shownIndexes().stream()
        .filter(index -> BsonOrder.compare(index.keyPattern(), keyPattern) == 0)
        .toList();
  }

  /** The specifications of these indexes, as the log shows them: {@code {indexes: […]}}. */
  public Doc specs(Collection<String> names) {
    DocWriter specs = new DocWriter().openArray("indexes");
    names.forEach(name -> specs.add(index(name).spec()));
    return specs.close().build();
  }

  public boolean isCapped() {
    Value capped = options.get("capped");
    return capped.type() == BsonTypes.BOOLEAN && capped.bool();
  }

  /** The maximum size of a capped collection in bytes. */
  public long cappedBytes() {
    return Numbers.toLong(options.get("size"));
  }

  /** The maximum number of documents of a capped collection, or 0 for no limit. */
  public long cappedDocuments() {
    Value max = options.get("max");
    return max.isNumber() ? Math.max(0, Numbers.toLong(max)) : 0;
  }

  /** All tables the collection uses. */
  public List<Integer> tables() {
    List<Integer> tables = new ArrayList<>();
    tables.add(recordTable);
    indexes.forEach(index -> tables.add(index.table()));
    searchIndexes.forEach(index -> tables.add(index.table()));
    return tables;
  }

  CollectionEntry withIndexes(List<IndexEntry> changed, long timestamp) {
    return new CollectionEntry(
        namespace, uuid, recordTable, options, List.copyOf(changed), timestamp, searchIndexes);
  }

  CollectionEntry withSearchIndexes(List<SearchIndexEntry> changed, long timestamp) {
    return new CollectionEntry(
        namespace, uuid, recordTable, options, indexes, timestamp, List.copyOf(changed));
  }

  /** Changes one index, which keeps its position. */
  CollectionEntry withIndex(String name, UnaryOperator<IndexEntry> change, long timestamp) {
    return withIndexes(
        indexes.stream().map(i -> i.name().equals(name) ? change.apply(i) : i).toList(), timestamp);
  }

  /**
   * The same collection with more multikey paths; the version stays, since write plans do not rely
   * on them.
   *
   * @param bits for each of the first indexes
   */
  CollectionEntry withMultikey(long[] bits) {
    List<IndexEntry> changed = new ArrayList<>(indexes);
    for (int index : indexesLacking(bits)) {
      changed.set(index, changed.get(index).withMultikey(bits[index]));
    }
    return withIndexes(changed, version);
  }

  /** The numbers of the indexes that are not yet multikey in all their bits. */
  public int[] indexesLacking(long[] bits) {
    return IntStream.range(0, bits.length)
        .filter(index -> bits[index] != 0 && (bits[index] & ~indexes.get(index).multikey()) != 0)
        .toArray();
  }

  CollectionEntry withNamespace(Namespace to, long timestamp) {
    return new CollectionEntry(to, uuid, recordTable, options, indexes, timestamp, searchIndexes);
  }

  CollectionEntry withOptions(Doc changed, long timestamp) {
    return new CollectionEntry(
        namespace, uuid, recordTable, changed, indexes, timestamp, searchIndexes);
  }

  /** A UUID as a binary value; null gives a missing one. */
  public static Value valueOf(UUID uuid) {
    if (uuid == null) {
      return Value.MISSING;
    }
    return Value.binary(
        4,
        ByteBuffer.allocate(16)
            .putLong(uuid.getMostSignificantBits())
            .putLong(uuid.getLeastSignificantBits())
            .array());
  }

  public Value uuidValue() {
    return valueOf(uuid);
  }

  Doc encode() {
    DocWriter row =
        new DocWriter()
            .put("db", namespace.database())
            .put("name", namespace.collection())
            .put("uuid", uuidValue())
            .put("table", recordTable)
            .put("options", options)
            .put("version", version)
            .openArray("indexes");
    indexes.forEach(index -> row.add(index.encode()));
    row.close();
    if (!searchIndexes.isEmpty()) {
      row.putDocs(SEARCH_INDEXES, searchIndexes.stream().map(SearchIndexEntry::encode).toList());
    }
    return row.build();
  }

  static CollectionEntry decode(Doc row) {
    List<IndexEntry> indexes =
        row.get("indexes").doc().values(field -> IndexEntry.decode(field.doc()));
    return new CollectionEntry(
        new Namespace(row.get("db").string(), row.get("name").string()),
        Uuids.of(row.get("uuid")),
        row.get("table").int32(),
        row.get("options").doc(),
        List.copyOf(indexes),
        row.get("version").int64(),
        row.has(SEARCH_INDEXES)
            ? List.copyOf(
                row.get(SEARCH_INDEXES).doc().values(each -> SearchIndexEntry.decode(each.doc())))
            : List.of());
  }
}

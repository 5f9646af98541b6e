// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import static io.tapdb.document.TimestampOrder.later;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.Uuids;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.Tables;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * All collections and views at one timestamp; immutable. The rows it is read from are versioned
 * like any other data, so DDL rolls back and replays with the documents. A changed catalog shares
 * nearly everything with the one before it.
 */
public final class Catalog {
  /**
   * Key of the row with the next free table number; the key of a collection is its UUID, that of a
   * view its name.
   */
  private static final byte[] NEXT_TABLE_KEY = {0};

  /** The databases in which a node creates collections for itself. */
  public static final Set<String> NODE_DATABASES = Set.of("admin", "config", "local");

  /** More than it ever creates in one of them, and more than each of those takes. */
  private static final int NODE_COLLECTIONS = 64;

  private static final int NODE_COLLECTION_BYTES = 4096;

  /**
   * The heap of its entries.
   *
   * @param added of all that were ever added on the way to this catalog
   * @param removed of those among them that were dropped or replaced
   */
  private record Heap(CatalogMemory memory, long added, long removed) {
    Heap plus(long bytes) {
      return new Heap(memory, added + bytes, removed);
    }

    Heap minus(long bytes) {
      return new Heap(memory, added, removed + bytes);
    }
  }

  private final CollectionMaps collections;
  private final ViewMaps views;
  private final ClusterRoles cluster;
  private final WriteBlock writeBlock;
  private final int nextTable;
  private final long version;
  private final Heap heap;

  private Catalog(
      CollectionMaps collections,
      ViewMaps views,
      ClusterRoles cluster,
      WriteBlock writeBlock,
      int nextTable,
      long version,
      Heap heap) {
    this.collections = collections;
    this.views = views;
    this.cluster = cluster;
    this.writeBlock = writeBlock;
    this.nextTable = nextTable;
    this.version = version;
    this.heap = heap;
  }

  static Catalog empty(CatalogMemory memory) {
    return new Catalog(
        CollectionMaps.EMPTY,
        ViewMaps.EMPTY,
        ClusterRoles.NONE,
        WriteBlock.NONE,
        Tables.FIRST_FREE,
        0,
        new Heap(memory, 0, 0));
  }

  /** Reads the catalog of a snapshot; it shares the entries that are the same in this one. */
  Catalog read(Snapshot snapshot) {
    Catalog read = empty(heap.memory());
    try (EntryCursor rows = snapshot.scan(Tables.CATALOG, KeyRange.ALL, false)) {
      while (rows.next()) {
        Doc row = new Doc(rows.value());
        if (rows.key().length == NEXT_TABLE_KEY.length) {
          read = read.numberedFrom(row.get("next").int32());
        } else if (rows.key().length == ClusterRoles.KEY.length) {
          read = read.with(ClusterRoles.decode(row));
        } else if (Arrays.equals(rows.key(), WriteBlock.KEY)) {
          read = read.with(WriteBlock.decode(row));
        } else if (ViewEntry.isRow(row)) {
          ViewEntry stored = ViewEntry.decode(row);
          ViewEntry known = view(stored.namespace());
          read = read.with(known != null && known.encode().sameBytes(row) ? known : stored);
        } else {
          CollectionEntry known = find(Uuids.of(row.get("uuid")));
          read = read.with(CollectionRow.read(row, known, snapshot), 0);
        }
      }
    }
    return read;
  }

  /** The collection of that name, or null. */
  public CollectionEntry find(Namespace namespace) {
    return named(namespace.toString());
  }

  /** The same for any text. */
  public CollectionEntry named(String name) {
    return collections.byName().get(name);
  }

  /** The time series collection behind {@code system.buckets.NAME}; null for any other name. */
  public CollectionEntry ownerOfBuckets(Namespace namespace) {
    CollectionEntry owner = namespace.isBuckets() ? find(namespace.withoutBuckets()) : null;
    return owner != null && owner.isTimeSeries() ? owner : null;
  }

  /** The collection of that UUID, or null. */
  public CollectionEntry find(UUID uuid) {
    return uuid == null ? null : collections.byUuid().get(uuid);
  }

  /** All collections, in order of their names. There may be very many: see {@link #having}. */
  public Collection<CollectionEntry> all() {
    return collections.byName().values();
  }

  public CatalogCounts counts() {
    return collections.counts();
  }

  /** The number of views that users have. */
  public int viewsOfUsers() {
    return views.ofUsers();
  }

  /** The collections whose names follow that one, in their order. */
  public Collection<CollectionEntry> after(String name) {
    return collections.byName().tailMap(name, false).values();
  }

  /** The collections in order of their UUIDs, which no rename changes, from that one on. */
  public Collection<CollectionEntry> from(UUID first) {
    return collections.byUuid().tailMap(first, true).values();
  }

  /** The collections with that trait, in order of their names. */
  public Collection<CollectionEntry> having(Trait trait) {
    return collections.having(trait);
  }

  /** The collections of one database, in order of their names. */
  public Collection<CollectionEntry> inDatabase(String database) {
    return collections.byName().subMap(database + ".", database + "/").values();
  }

  /** The databases that have a view, or a collection that counts; looks at few of each. */
  public SortedSet<String> databases(Predicate<Namespace> counts) {
    SortedSet<String> names = new TreeSet<>();
    addDatabases(collections.byName(), CollectionEntry::namespace, counts, names);
    addDatabases(views.byName(), ViewEntry::namespace, view -> true, names);
    return names;
  }

  private static <T> void addDatabases(
      NavigableMap<String, T> byName,
      Function<T, Namespace> nameOf,
      Predicate<Namespace> counts,
      Set<String> into) {
    Map.Entry<String, T> entry = byName.ceilingEntry("");
    while (entry != null) {
      Namespace name = nameOf.apply(entry.getValue());
      if (counts.test(name)) {
        into.add(name.database());
        entry = byName.ceilingEntry(name.database() + "/");
      } else {
        entry = byName.higherEntry(entry.getKey());
      }
    }
  }

  /** The view of that name, or null. {@link #find} knows collections only. */
  public ViewEntry view(Namespace namespace) {
    return views.byName().isEmpty() ? null : views.byName().get(namespace.toString());
  }

  public Collection<ViewEntry> views() {
    return views.byName().values();
  }

  /** The views of one database, in order of their names. */
  public Collection<ViewEntry> viewsIn(String database) {
    return views.byName().subMap(database + ".", database + "/").values();
  }

  /** The views that read a collection or view of that name directly. */
  public Collection<ViewEntry> viewsReading(Namespace namespace) {
    return views.reading(namespace);
  }

  /**
   * For operations that need a collection, when there is none of that name.
   *
   * @throws TapdbException if it is the name of a view
   */
  public void refuseView(Namespace namespace) {
    if (view(namespace) != null) {
      throw new TapdbException(
          ErrorCode.COMMAND_NOT_SUPPORTED_ON_VIEW,
          "Namespace " + namespace + " is a view, not a collection");
    }
  }

  /**
   * For operations that give something this name.
   *
   * @throws TapdbException if its database is new, and another one differs from it only in case
   */
  public void refuseOtherCase(Namespace namespace) {
    String database = namespace.database();
    if (namespace.isLocal() || NODE_DATABASES.contains(database) || hasNameFrom(database + ".")) {
      return;
    }
    String other = spelling("", database);
    if (other != null) {
      throw new TapdbException(
          ErrorCode.DATABASE_DIFFER_CASE,
          "db already exists with different case already have: ["
              + other
              + "] trying to create ["
              + database
              + "]");
    }
  }

  /** A database that has this name but for the case of ASCII letters after the start; or null. */
  private String spelling(String start, String database) {
    if (start.length() == database.length()) {
      return hasNameFrom(start + ".") ? start : null;
    }
    if (!hasNameFrom(start)) {
      return null;
    }
    char next = database.charAt(start.length());
    String found = spelling(start + next, database);
    boolean hasCase = next <= 'z' && Character.isLetter(next);
    return found == null && hasCase ? spelling(start + (char) (next ^ 'a' ^ 'A'), database) : found;
  }

  private boolean hasNameFrom(String prefix) {
    return Stream.of(collections.byName().ceilingKey(prefix), views.byName().ceilingKey(prefix))
        .anyMatch(name -> name != null && name.startsWith(prefix));
  }

  /** The roles of databases in the replication between clusters. */
  public ClusterRoles cluster() {
    return cluster;
  }

  public WriteBlock writeBlock() {
    return writeBlock;
  }

  /** Whether documents of a database expire here: not while users cannot write to it. */
  public boolean expiresIn(String database) {
    return !cluster.isReadOnly(database) && !writeBlock.covers(database);
  }

  /** Whether a node keeps collections of its own in that database. */
  public static boolean isOfNode(String database) {
    return NODE_DATABASES.contains(database);
  }

  /** The timestamp of the newest DDL operation. */
  public long version() {
    return version;
  }

  /** The number the next table will get. */
  int nextTable() {
    return nextTable;
  }

  /** How much of the heap the catalogs of the node may take. */
  public long maxBytes() {
    return heap.memory().current().limit();
  }

  /** About how much of the heap it takes. */
  long heapBytes() {
    return heap.added() - heap.removed();
  }

  /** The heap that the catalog from which this one was made does not share with it. */
  long bytesLeftTo(Catalog before) {
    int entries = collections.byName().size() + views.byName().size();
    return heap.removed() - before.heap.removed() + HeapSizes.ofChange(entries);
  }

  /**
   * Checks that the node has room for this catalog, which is the result of a planned command. What
   * does not grow it always fits, and so do the few collections that the node needs for itself.
   *
   * @param start the catalog that the plan began with
   * @param before the catalog before the command
   * @throws TapdbException if it has not
   */
  public void requireRoom(Catalog start, Catalog before, String database, Doc command) {
    long more = heapBytes() - before.heapBytes();
    boolean mayBeOwn =
        isOfNode(database)
            && command.firstName().equals("create")
            && more <= NODE_COLLECTION_BYTES
            && inDatabase(database).size() + viewsIn(database).size() <= NODE_COLLECTIONS;
    long inPlan = heapBytes() - start.heapBytes();
    if (more > 0 && inPlan > 0 && !mayBeOwn) {
      heap.memory().requireRoom(inPlan);
    }
  }

  /** The same collections, with other numbers for further tables. */
  public Catalog numberedFrom(int table) {
    return new Catalog(collections, views, cluster, writeBlock, table, version, heap);
  }

  /** This catalog with the collection added or changed. */
  Catalog with(CollectionEntry collection, int tablesUsed) {
    CollectionEntry before = find(collection.uuid());
    Catalog rest = before == null ? this : without(before, version);
    return new Catalog(
        rest.collections.plus(collection),
        views,
        cluster,
        writeBlock,
        nextTable + tablesUsed,
        later(version, collection.version()),
        rest.heap.plus(HeapSizes.of(collection)));
  }

  Catalog without(CollectionEntry collection, long timestamp) {
    return new Catalog(
        collections.minus(collection),
        views,
        cluster,
        writeBlock,
        nextTable,
        later(version, timestamp),
        heap.minus(HeapSizes.of(collection)));
  }

  /** This catalog with the view added or changed. */
  Catalog with(ViewEntry view) {
    ViewEntry before = view(view.namespace());
    Catalog rest = before == null ? this : without(before, version);
    return new Catalog(
        collections,
        rest.views.plus(view),
        cluster,
        writeBlock,
        nextTable,
        later(version, view.version()),
        rest.heap.plus(HeapSizes.of(view)));
  }

  Catalog without(ViewEntry view, long timestamp) {
    return new Catalog(
        collections,
        views.minus(view),
        cluster,
        writeBlock,
        nextTable,
        later(version, timestamp),
        heap.minus(HeapSizes.of(view)));
  }

  Catalog with(ClusterRoles roles) {
    return new Catalog(
        collections, views, roles, writeBlock, nextTable, later(version, roles.version()), heap);
  }

  Catalog with(WriteBlock block) {
    return new Catalog(
        collections, views, cluster, block, nextTable, later(version, block.version()), heap);
  }

  static byte[] key(UUID uuid) {
    return java.nio.ByteBuffer.allocate(16)
        .putLong(uuid.getMostSignificantBits())
        .putLong(uuid.getLeastSignificantBits())
        .array();
  }

  static byte[] nextTableKey() {
    return NEXT_TABLE_KEY;
  }

  byte[] nextTableRow() {
    return new DocWriter(32).put("next", nextTable).build().toByteArray();
  }
}

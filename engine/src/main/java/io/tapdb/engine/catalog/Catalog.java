// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.Tables;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * All collections and views at one timestamp; immutable. The rows it is read from are versioned
 * like any other data, so DDL rolls back and replays with the documents.
 */
public final class Catalog {
  /**
   * Key of the row with the next free table number; the key of a collection is its UUID, that of a
   * view its name.
   */
  private static final byte[] NEXT_TABLE_KEY = {0};

  private static final Catalog EMPTY =
      new Catalog(
          Map.of(), new TreeMap<>(), new TreeMap<>(), ClusterRoles.NONE, Tables.FIRST_FREE, 0);

  private final Map<UUID, CollectionEntry> byUuid;
  private final NavigableMap<String, CollectionEntry> byName;
  private final NavigableMap<String, ViewEntry> views;
  private final ClusterRoles cluster;
  private final int nextTable;
  private final long version;

  private Catalog(
      Map<UUID, CollectionEntry> byUuid,
      NavigableMap<String, CollectionEntry> byName,
      NavigableMap<String, ViewEntry> views,
      ClusterRoles cluster,
      int nextTable,
      long version) {
    this.byUuid = byUuid;
    this.byName = byName;
    this.views = views;
    this.cluster = cluster;
    this.nextTable = nextTable;
    this.version = version;
  }

  /** Reads the catalog from a snapshot. */
  static Catalog read(Snapshot snapshot) {
    Map<UUID, CollectionEntry> byUuid = new HashMap<>();
    NavigableMap<String, CollectionEntry> byName = new TreeMap<>();
    NavigableMap<String, ViewEntry> views = new TreeMap<>();
    ClusterRoles cluster = ClusterRoles.NONE;
    int nextTable = Tables.FIRST_FREE;
    long version = 0;
    try (EntryCursor rows = snapshot.scan(Tables.CATALOG, KeyRange.ALL, false)) {
      while (rows.next()) {
        Doc row = new Doc(rows.value());
        if (rows.key().length == NEXT_TABLE_KEY.length) {
          nextTable = row.get("next").int32();
        } else if (rows.key().length == ClusterRoles.KEY.length) {
          cluster = ClusterRoles.decode(row);
          version = Math.max(version, cluster.version());
        } else if (ViewEntry.isRow(row)) {
          ViewEntry view = ViewEntry.decode(row);
          views.put(view.namespace().toString(), view);
          version = Math.max(version, view.version());
        } else {
          CollectionEntry collection = CollectionEntry.decode(row);
          byUuid.put(collection.uuid(), collection);
          byName.put(collection.namespace().toString(), collection);
          version = Math.max(version, collection.version());
        }
      }
    }
    return byUuid.isEmpty() && version == 0 && nextTable == Tables.FIRST_FREE
        ? EMPTY
        : new Catalog(byUuid, byName, views, cluster, nextTable, version);
  }

  /** The collection of that name, or null. */
  public CollectionEntry find(Namespace namespace) {
    return byName.get(namespace.toString());
  }

  /** The collection of that UUID, or null. */
  public CollectionEntry find(UUID uuid) {
    return byUuid.get(uuid);
  }

  public Collection<CollectionEntry> all() {
    return byName.values();
  }

  /** The collections of one database, in order of their names. */
  public Collection<CollectionEntry> inDatabase(String database) {
    return byName.subMap(database + ".", true, database + "/", false).values();
  }

  /** The view of that name, or null. {@link #find} knows collections only. */
  public ViewEntry view(Namespace namespace) {
    return views.isEmpty() ? null : views.get(namespace.toString());
  }

  public Collection<ViewEntry> views() {
    return views.values();
  }

  /** The views of one database, in order of their names. */
  public Collection<ViewEntry> viewsIn(String database) {
    return views.subMap(database + ".", true, database + "/", false).values();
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

  /** The roles of databases in the replication between clusters. */
  public ClusterRoles cluster() {
    return cluster;
  }

  /** The timestamp of the newest DDL operation. */
  public long version() {
    return version;
  }

  /** The number the next table will get. */
  int nextTable() {
    return nextTable;
  }

  /** The same collections, with other numbers for further tables. */
  public Catalog numberedFrom(int table) {
    return new Catalog(byUuid, byName, views, cluster, table, version);
  }

  /** This catalog with the collection added or changed. */
  Catalog with(CollectionEntry collection, int tablesUsed) {
    CollectionEntry before = byUuid.get(collection.uuid());
    Map<UUID, CollectionEntry> uuids = new HashMap<>(byUuid);
    uuids.put(collection.uuid(), collection);
    NavigableMap<String, CollectionEntry> names = new TreeMap<>(byName);
    if (before != null) {
      names.remove(before.namespace().toString());
    }
    names.put(collection.namespace().toString(), collection);
    return new Catalog(
        uuids,
        names,
        views,
        cluster,
        nextTable + tablesUsed,
        Math.max(version, collection.version()));
  }

  Catalog without(CollectionEntry collection, long timestamp) {
    Map<UUID, CollectionEntry> uuids = new HashMap<>(byUuid);
    uuids.remove(collection.uuid());
    NavigableMap<String, CollectionEntry> names = new TreeMap<>(byName);
    names.remove(collection.namespace().toString());
    return new Catalog(uuids, names, views, cluster, nextTable, Math.max(version, timestamp));
  }

  /** This catalog with the view added or changed. */
  Catalog with(ViewEntry view) {
    NavigableMap<String, ViewEntry> changed = new TreeMap<>(views);
    changed.put(view.namespace().toString(), view);
    return new Catalog(
        byUuid, byName, changed, cluster, nextTable, Math.max(version, view.version()));
  }

  Catalog without(ViewEntry view, long timestamp) {
    NavigableMap<String, ViewEntry> changed = new TreeMap<>(views);
    changed.remove(view.namespace().toString());
    return new Catalog(byUuid, byName, changed, cluster, nextTable, Math.max(version, timestamp));
  }

  Catalog with(ClusterRoles roles) {
    return new Catalog(byUuid, byName, views, roles, nextTable, Math.max(version, roles.version()));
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

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.link;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.ClusterRoles;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.DatabaseRole;
import io.tapdb.engine.catalog.Retention;
import io.tapdb.engine.catalog.TtlRule;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.oplog.OpTime;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** The table of links' rows, which are derived from log entries and versioned like all data. */
public final class LinkRows {
  /** The read-only collection that shows the rows. */
  public static final Namespace SHOWN = new Namespace("config", "links");

  /** Begins the keys that are not names of links; no UTF-8 text has this byte. */
  private static final byte EXPIRED = (byte) 0xff;

  private LinkRows() {}

  /** The row of a link, or null if it has none. */
  public static LinkRow read(Snapshot snapshot, LinkId id) {
    byte[] row = snapshot.get(Tables.LINKS, id.key());
    return row == null ? null : LinkRow.decode(new Doc(row), id.local());
  }

  /** All rows in order of their names; {@code local} says which data the snapshot is of. */
  public static List<LinkRow> all(Snapshot snapshot, boolean local) {
    List<LinkRow> found = new ArrayList<>();
    KeyRange names = new KeyRange(null, new byte[] {EXPIRED});
    try (EntryCursor rows = snapshot.scan(Tables.LINKS, names, false)) {
      while (rows.next()) {
        found.add(LinkRow.decode(new Doc(rows.value()), local));
      }
    }
    return found;
  }

  /** Whether a row changed after that timestamp; true if that is no longer known. */
  public static boolean changedSince(VersionStore store, String link, long timestamp) {
    return store.prefixChangedSince(Tables.LINKS, LinkId.of(link).key(), timestamp);
  }

  /** Puts the row that an entry with this mark leaves; lane only. */
  public static void apply(VersionStore store, LinkMark mark, OpTime opTime) {
    byte[] key = LinkId.of(mark.link()).key();
    byte[] before;
    try (Snapshot snapshot = store.openUnpublished()) {
      before = snapshot.get(Tables.LINKS, key);
    }
    store.put(Tables.LINKS, key, opTime, mark.applyTo(before));
    UUID target = CollectionLink.targetOf(mark.link());
    if (target != null && mark.set() != null && mark.set().has("origin")) {
      // the record ids of another origin begin again
      store.put(Tables.LINKS, expiredKey(target), opTime, null);
    }
  }

  /**
   * Removes the rows of the links that a DDL operation ends; lane only.
   *
   * @param after the collection after the operation, or null if it is dropped
   */
  public static void removeEnded(
      VersionStore store, CollectionEntry before, CollectionEntry after, OpTime opTime) {
    List<LinkId> kept =
        after == null ? List.of() : LinkOptions.of(after).stream().map(CollectionLink::id).toList();
    for (CollectionLink link : LinkOptions.of(before)) {
      if (!kept.contains(link.id())) {
        store.put(Tables.LINKS, link.id().key(), opTime, null);
        if (link.kind() == LinkKind.MIRROR) {
          store.put(Tables.LINKS, expiredKey(before.uuid()), opTime, null);
        }
      }
    }
  }

  /**
   * Removes the rows of the links into databases that have become read-only; lane only. Their
   * collections change without them from now on, so after a takeover they have to begin again.
   */
  public static void removeReplaced(
      VersionStore store, Catalog before, ClusterRoles after, OpTime opTime) {
    for (DatabaseRole role : after.all()) {
      if (role.isReadOnly() && !before.cluster().isReadOnly(role.database())) {
        before.inDatabase(role.database()).forEach(each -> removeEnded(store, each, null, opTime));
      }
    }
  }

  /** Notes that retention has removed a document; lane only. */
  public static void noteExpired(
      VersionStore store, CollectionEntry collection, long recordId, OpTime opTime) {
    if (LinkOptions.isMirror(collection)
        && expiresOldestFirst(collection)
        && (TtlRule.of(collection).isEmpty() || wasOldest(store, collection, recordId))) {
      store.put(Tables.LINKS, expiredKey(collection.uuid()), opTime, Tables.recordKey(recordId));
    }
  }

  private static boolean expiresOldestFirst(CollectionEntry collection) {
    return collection.isCapped() || Retention.maxAge(collection) >= 0;
  }

  /** A TTL index next to a limit of age or size also deletes from the middle. */
  private static boolean wasOldest(VersionStore store, CollectionEntry mirror, long recordId) {
    try (Snapshot snapshot = store.openUnpublished()) {
      long from = Math.min(expiredUpTo(snapshot, mirror.uuid()), recordId - 1);
      KeyRange older = new KeyRange(Tables.recordKey(from), Tables.recordKey(recordId));
      try (EntryCursor records = snapshot.scan(mirror.recordTable(), older, false)) {
        return !records.next();
      }
    }
  }

  /** The record id up to which a mirror's own retention has removed documents; 0 for none. */
  public static long expiredUpTo(Snapshot snapshot, UUID mirror) {
    byte[] id = snapshot.get(Tables.LINKS, expiredKey(mirror));
    return id == null ? 0 : Tables.recordId(id);
  }

  private static byte[] expiredKey(UUID mirror) {
    return ByteBuffer.allocate(1 + 2 * Long.BYTES)
        .put(EXPIRED)
        .putLong(mirror.getMostSignificantBits())
        .putLong(mirror.getLeastSignificantBits())
        .array();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.Trait;
import io.tapdb.engine.store.CollectionTotals;
import io.tapdb.engine.store.MemoryTables;
import java.util.Set;
import java.util.UUID;

/**
 * Refuses writes to a collection in memory that is not complete here, or has no room, writes that
 * would fill the heap with users, roles or jobs, and long keys for which the store has no memory.
 */
final class MemoryRules {
  /** Every member keeps all their documents, parsed into some five times their size. */
  private static final Set<Namespace> KEPT_WHOLE =
      Set.of(
          new Namespace("admin", "system.users"),
          new Namespace("admin", "system.roles"),
          new Namespace("config", "jobs"));

  private static final int SMALL_GROWTH_BYTES = 16 << 10;

  private final ReadView view;

  /** The room that the plan has not used yet; negative before it is known. */
  private long room = -1;

  private long addedToKept;

  MemoryRules(ReadView view) {
    this.view = view;
  }

  /** Checks a change of a document; either version may be null. */
  void checkDocument(CollectionEntry collection, Doc before, Doc after) {
    if (after != null && Catalog.isOfNode(collection.namespace().database())) {
      checkKeptWhole(collection, before, after);
    }
    if (!collection.isInMemory()) {
      return;
    }
    if (view.catalog().find(collection.uuid()) != null) {
      view.requireDocuments(collection);
    }
    long more =
        after == null
            ? 0
            : after.length() - (before == null ? -overhead(collection) : before.length());
    if (more > 0) {
      take(more);
    }
  }

  /** Up to twice the limit, a document that is there may grow a little, as a running job does. */
  private void checkKeptWhole(CollectionEntry collection, Doc before, Doc after) {
    long more = after.length() - (before == null ? 0L : before.length());
    if (more <= 0 || !KEPT_WHOLE.contains(collection.namespace())) {
      return;
    }
    long limit = view.catalog().maxBytes() / 8;
    boolean isNew = view.catalog().find(collection.uuid()) == null;
    long stored = isNew ? 0 : view.snapshot().totals(collection.recordTable()).bytes();
    boolean isSmallChange = before != null && more <= SMALL_GROWTH_BYTES;
    if (stored + addedToKept + more > (isSmallChange ? 2 * limit : limit)) {
      throw new TapdbException(
          ErrorCode.EXCEEDED_MEMORY_LIMIT,
          collection.namespace()
              + " is full: its documents may take "
              + limit
              + " bytes; remove some, or start the members with a larger --memoryMB");
    }
    addedToKept += more;
  }

  /** Checks that an index build may go on; its keys count once they are flushed. */
  void checkFill(CollectionEntry collection) {
    if (collection.isInMemory()) {
      take(1);
    }
  }

  /** Checks the longest key that a change or an index build adds to a collection. */
  void checkKey(CollectionEntry collection, int length) {
    int limit = view.snapshot().maxKeyLength();
    if (length > limit && !collection.isInMemory()) {
      throw new TapdbException(
          ErrorCode.EXCEEDED_MEMORY_LIMIT,
          "an index key of "
              + length
              + " bytes in "
              + collection.namespace()
              + " was refused: the memory for keys of more than "
              + limit
              + " bytes is full; index shorter values or use a hashed index, drop indexes with"
              + " long keys, or start the members with a larger --memoryMB");
    }
  }

  private void take(long more) {
    long limit = view.snapshot().maxMemoryBytes();
    room = room < 0 ? Math.max(0, limit - used()) : room;
    if (more > room) {
      throw new TapdbException(
          ErrorCode.EXCEEDED_MEMORY_LIMIT,
          "the collections with storage: \"memory\" are full: together they may take "
              + (limit >> 20)
              + " MiB, an eighth of the heap; remove documents, or start the members with a larger heap");
    }
    room -= more;
  }

  private long used() {
    long bytes = 0;
    for (CollectionEntry collection : view.catalog().having(Trait.IN_MEMORY)) {
      bytes += usedBy(collection);
    }
    return bytes;
  }

  /** A document may have thousands of keys in an index, or long ones. */
  private long usedBy(CollectionEntry collection) {
    CollectionTotals totals = view.snapshot().totals(collection.recordTable());
    long min = totals.records() * MemoryTables.ENTRY_BYTES;
    long bytes = totals.bytes() + min;
    for (IndexEntry index : collection.indexes()) {
      long keys =
          view.snapshot().heapBytesOf(index.table(), collection.recordTable(), totals.records());
      bytes += Math.max(min, keys);
    }
    return bytes;
  }

  private static long overhead(CollectionEntry collection) {
    return MemoryTables.ENTRY_BYTES * (1L + collection.indexes().size());
  }

  /** An index must not be declared valid by a member that has not seen all documents. */
  void checkDefinition(UUID uuid, Doc command) {
    CollectionEntry collection = uuid == null ? null : view.catalog().find(uuid);
    if (collection != null && "commitIndexBuild".equals(command.firstName())) {
      view.requireDocuments(collection);
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.store.CollectionTotals;
import java.util.UUID;

/** Refuses writes to a collection in memory that is not complete here, or has no room. */
final class MemoryRules {
  /** The heap size of a record or an index key besides the document: node, arrays, a short key. */
  private static final int ENTRY_BYTES = 128;

  private final ReadView moment;

  /** The room that the plan has not used yet; negative before it is known. */
  private long room = -1;

  MemoryRules(ReadView moment) {
    this.moment = moment;
  }

  /** Checks a change of a document; either version may be null. */
  void checkDocument(CollectionEntry collection, Doc before, Doc after) {
    if (!collection.isInMemory()) {
      return;
    }
    if (moment.catalog().find(collection.uuid()) != null) {
      moment.requireDocuments(collection);
    }
    long more =
        after == null
            ? 0
            : after.length() - (before == null ? -overhead(collection) : before.length());
    if (more <= 0) {
      return;
    }
    long limit = moment.snapshot().maxMemoryBytes();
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
    for (CollectionEntry collection : moment.catalog().all()) {
      if (collection.isInMemory()) {
        CollectionTotals totals = moment.snapshot().totals(collection.recordTable());
        bytes += totals.bytes() + totals.records() * overhead(collection);
      }
    }
    return bytes;
  }

  private static long overhead(CollectionEntry collection) {
    return ENTRY_BYTES * (1L + collection.indexes().size());
  }

  /** An index must not be declared valid by a member that has not seen all documents. */
  void checkDefinition(UUID uuid, Doc command) {
    CollectionEntry collection = uuid == null ? null : moment.catalog().find(uuid);
    if (collection != null && "commitIndexBuild".equals(command.firstName())) {
      moment.requireDocuments(collection);
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.compare;

import io.tapdb.document.Uuids;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import java.util.Comparator;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * What is compared range by range: the documents of a collection, the keys of one of its indexes,
 * or the list of all collections. Renames do not change it.
 *
 * @param collection null for the list
 * @param index null for the documents
 */
record Table(UUID collection, String index) {
  static final Table COLLECTIONS = new Table(null, null);

  static final UUID LEAST = new UUID(Long.MIN_VALUE, Long.MIN_VALUE);

  /** The table after this one, which need not exist any more; null after the last. */
  Table next(Catalog catalog) {
    for (CollectionEntry each : catalog.from(collection == null ? LEAST : collection)) {
      if (!each.uuid().equals(collection)) {
        return new Table(each.uuid(), null);
      }
      Optional<String> following =
          withKeys(each)
              .map(IndexEntry::name)
              .filter(name -> index == null || name.compareTo(index) > 0)
              .min(Comparator.naturalOrder());
      if (following.isPresent()) {
        return new Table(collection, following.get());
      }
    }
    return null;
  }

  private static Stream<IndexEntry> withKeys(CollectionEntry entry) {
    return entry.shownIndexes().stream().filter(each -> !each.isAlias());
  }

  /** Null if the collection lacks it. */
  IndexEntry indexOf(CollectionEntry entry) {
    return withKeys(entry).filter(each -> each.name().equals(index)).findFirst().orElse(null);
  }

  boolean isIn(Catalog catalog) {
    CollectionEntry entry = catalog.find(collection);
    return collection == null || (entry != null && (index == null || indexOf(entry) != null));
  }

  /** The name of its collection; empty if there is none. */
  String namespaceIn(Catalog catalog) {
    CollectionEntry entry = catalog.find(collection);
    return entry == null ? "" : entry.namespace().toString();
  }

  DocWriter write(DocWriter into) {
    return into.put("uuid", CollectionEntry.valueOf(collection))
        .put("index", index == null ? Value.MISSING : Value.of(index));
  }

  static Table read(Message from) {
    byte[] uuid = from.bytes("uuid");
    if (uuid == null) {
      return COLLECTIONS;
    }
    Message.require(uuid.length == 2 * Long.BYTES, "uuid");
    return new Table(
        Uuids.of(from.doc().get("uuid")), from.has("index") ? from.text("index") : null);
  }
}

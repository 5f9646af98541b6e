// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.KeyReader;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.define.CopiedSearchIndexes;
import io.tapdb.engine.define.CreateCollection;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.write.PlanBuilder;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Replaces a small collection whose records and indexes disagree by a copy in which they agree.
 *
 * <p>The copy grows under a hidden name and gets the real one in the last entry, as the output of
 * {@code $out} does. So after a failover in the middle, the old collection is still whole.
 *
 * <p>The index on {@code _id} says which documents exist: a record without a key there was deleted.
 * Of several records with the same {@code _id}, the last is the current version.
 */
final class Rebuild {
  private Rebuild() {}

  /** Adds the steps to a plan, and returns the ids of the documents that the copy lacks. */
  static List<String> plan(ReadView view, CollectionEntry damaged, PlanBuilder plan, UUID uuid) {
    Snapshot snapshot = view.snapshot();
    plan.relyOnTotals(damaged, snapshot.totals(damaged.recordTable()));
    CollectionEntry copy = createCopy(damaged, plan, uuid);
    IndexEntry byId = damaged.indexes().getFirst();
    Map<ByteBuffer, Doc> documents = lastVersions(snapshot, damaged, byId);
    TreeSet<String> lost = new TreeSet<>();
    try (EntryCursor keys = snapshot.scan(byId.table(), KeyRange.ALL, false)) {
      while (keys.next()) {
        Doc document = documents.remove(ByteBuffer.wrap(keys.key()));
        if (document != null) {
          plan.insert(copy, document);
        } else {
          byte[] types = Arrays.copyOfRange(keys.value(), Long.BYTES, keys.value().length);
          lost.add(text(new KeyReader(keys.key(), types).next(false)));
        }
      }
    }
    documents.values().forEach(deleted -> lost.add(text(deleted.get("_id"))));
    plan.define(
        copy.namespace().database(),
        uuid,
        new DocWriter()
            .put("renameCollection", copy.namespace().toString())
            .put("to", damaged.namespace().toString())
            .put("dropTarget", damaged.uuidValue())
            .build());
    return List.copyOf(lost);
  }

  private static String text(Value id) {
    return id.isString() ? id.string() : id.toString();
  }

  private static CollectionEntry createCopy(CollectionEntry of, PlanBuilder plan, UUID uuid) {
    Namespace hidden = Namespace.unfinishedOutput(of.namespace().database(), uuid);
    CreateCollection.createInternal(plan, hidden, of.options(), uuid);
    for (IndexEntry index : of.indexes().subList(1, of.indexes().size())) {
      DocWriter command = new DocWriter().put("createIndexes", hidden.collection());
      plan.define(hidden.database(), uuid, command.copyAll(index.spec()).build());
    }
    new CopiedSearchIndexes(plan, uuid).align(of.searchIndexes());
    return plan.catalog().find(uuid);
  }

  private static Map<ByteBuffer, Doc> lastVersions(
      Snapshot snapshot, CollectionEntry collection, IndexEntry byId) {
    Map<ByteBuffer, Doc> byKey = new LinkedHashMap<>();
    try (EntryCursor records = snapshot.scan(collection.recordTable(), KeyRange.ALL, false)) {
      while (records.next()) {
        Doc document = new Doc(records.value());
        byKey.put(ByteBuffer.wrap(byId.keysOf(document).keys().getFirst().bytes()), document);
      }
    }
    return byKey;
  }
}

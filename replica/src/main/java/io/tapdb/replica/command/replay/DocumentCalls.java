// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.replay;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.util.List;

/**
 * Turns entries about documents into commands.
 *
 * @param bypasses whether validators are ignored
 */
record DocumentCalls(boolean bypasses) {
  /** For inserts into one collection; it stops at a document that exists. */
  Call insert(List<Entry> entries) {
    Namespace target = entries.getFirst().target();
    return call(
        target,
        Call.begin("insert", target)
            .putDocs("documents", entries.stream().map(Entry::object).toList()));
  }

  /** For an update, or for an insert whose document may exist. */
  Call update(Entry entry) {
    DocWriter command =
        statement("update", entry).put("u", entry.object()).put("upsert", entry.upserts());
    return call(entry.target(), command.close().close());
  }

  Call delete(Entry entry) {
    return Call.of(
        entry.target().database(), statement("delete", entry).put("limit", 1).close().close());
  }

  private static DocWriter statement(String command, Entry entry) {
    DocWriter filter =
        Call.begin(command, entry.target()).openArray(command + "s").addOpen().open("q");
    Value id = entry.id();
    boolean looksLikeCondition = id.isDocument() || id.type() == BsonTypes.REGEX;
    return (looksLikeCondition ? filter.open("_id").put("$eq", id).close() : filter.put("_id", id))
        .close();
  }

  private Call call(Namespace target, DocWriter command) {
    return Call.of(target.database(), command.put("bypassDocumentValidation", bypasses));
  }
}

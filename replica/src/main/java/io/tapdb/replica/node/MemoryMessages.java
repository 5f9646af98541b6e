// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.node;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.write.MemoryApplier;
import io.tapdb.engine.write.MemoryPart;
import io.tapdb.oplog.OpTime;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The command by which a member asks another for documents of a collection in memory. */
public final class MemoryMessages {
  public static final String COMMAND = "_memoryDocuments";
  public static final String AFTER = "after";

  private MemoryMessages() {}

  static Doc request(MemoryApplier.Need need) {
    return new DocWriter()
        .put(COMMAND, CollectionEntry.valueOf(need.collection()))
        .put(AFTER, need.after())
        .build();
  }

  /**
   * The reply.
   *
   * @param part null if the member lacks documents too
   */
  public static DocWriter reply(MemoryPart part) {
    DocWriter reply = new DocWriter();
    if (part == null) {
      return reply;
    }
    reply
        .putTimestamp("ts", part.at().timestamp())
        .put("t", part.at().term())
        .put("upTo", part.upTo());
    reply.openArray("records");
    part.documents()
        .forEach(
            (id, document) -> reply.addOpen().put("r", id.longValue()).put("d", document).close());
    return reply.close();
  }

  /** The documents in a successful reply; null if the member lacks them too. */
  static MemoryPart part(Doc reply) {
    if (!reply.has("records")) {
      return null;
    }
    NavigableMap<Long, Doc> documents = new TreeMap<>();
    FieldCursor each = reply.get("records").doc().fields();
    while (each.next()) {
      Doc stored = each.value().doc();
      documents.put(stored.get("r").int64(), stored.get("d").doc());
    }
    OpTime at = new OpTime(reply.get("ts").int64(), reply.get("t").int64());
    return new MemoryPart(at, reply.get("upTo").int64(), documents);
  }
}

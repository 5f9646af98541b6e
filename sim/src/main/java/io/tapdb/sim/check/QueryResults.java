// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.check;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.sim.member.SimNode;
import java.util.ArrayList;
import java.util.List;

/** Reads complete query results with commands, as a client does. */
final class QueryResults {
  private static final int BATCH = 20;

  private QueryResults() {}

  /** All documents of the collection, read through one index. */
  static List<Doc> all(SimNode node, String collection, String index) {
    return drain(
        node,
        collection,
        new DocWriter().put("find", collection).put("hint", index).put("batchSize", BATCH).build());
  }

  /** The names of the collection's indexes. */
  static List<String> indexes(SimNode node, String collection) {
    return drain(node, collection, new DocWriter().put("listIndexes", collection).build()).stream()
        .map(index -> index.get("name").string())
        .toList();
  }

  private static List<Doc> drain(SimNode node, String collection, Doc command) {
    List<Doc> found = new ArrayList<>();
    Doc cursor = cursorOf(node.run(command), command);
    String batch = "firstBatch";
    while (true) {
      found.addAll(cursor.get(batch).doc().documents());
      long id = cursor.get("id").int64();
      if (id == 0) {
        return found;
      }
      Doc more = new DocWriter().put("getMore", id).put("collection", collection).build();
      cursor = cursorOf(node.run(more), more);
      batch = "nextBatch";
    }
  }

  private static Doc cursorOf(Doc reply, Doc command) {
    if (reply.get("ok").float64() != 1) {
      throw new IllegalStateException(command + " failed: " + reply);
    }
    return reply.get("cursor").doc();
  }
}

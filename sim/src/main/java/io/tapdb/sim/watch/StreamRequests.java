// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.watch;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;

/** The commands of a client that reads change streams. */
final class StreamRequests {
  private static final Doc ANYWHERE = Json.parse("{mode: 'secondaryPreferred'}");

  private StreamRequests() {}

  /**
   * Opens a stream.
   *
   * @param from the place where it continues, null for a new one
   */
  static Doc open(Scope scope, String from, int batchSize) {
    DocWriter command = new DocWriter();
    if (scope.collection() == null) {
      command.put("aggregate", 1);
    } else {
      command.put("aggregate", scope.collection());
    }
    command.openArray("pipeline").addOpen().open("$changeStream");
    command.put("fullDocument", "whenAvailable").put("fullDocumentBeforeChange", "whenAvailable");
    if (scope.database() == null) {
      command.put("allChangesForCluster", true);
    }
    if (from != null) {
      command.open(Places.isEnd(from) ? "startAfter" : "resumeAfter").put("_data", from).close();
    }
    return command
        .close()
        .close()
        .close()
        .open("cursor")
        .put("batchSize", batchSize)
        .close()
        .put("$readPreference", ANYWHERE)
        .build();
  }

  /** Asks for the next batch, and waits for it. */
  static Doc readOn(Scope scope, long cursor, int batchSize, long waitMillis) {
    return new DocWriter()
        .put("getMore", cursor)
        .put("collection", scope.collection() == null ? "$cmd.aggregate" : scope.collection())
        .put("batchSize", batchSize)
        .put("maxTimeMS", waitMillis)
        .build();
  }

  /** The place that came with a reply. */
  static String place(Doc reply) {
    return Places.of(reply.get("cursor").doc().get("postBatchResumeToken").doc());
  }
}

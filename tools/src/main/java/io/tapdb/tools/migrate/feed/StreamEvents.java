// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.feed;

import static io.tapdb.tools.migrate.side.Bsons.at;
import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.part;
import static io.tapdb.tools.migrate.side.Bsons.text;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.migrate.catalog.Scope;
import io.tapdb.tools.migrate.side.Bsons;
import io.tapdb.tools.migrate.side.Server;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;

/** Reads the events of a change stream as changes. */
record StreamEvents(Scope scope, Server origin, Consumer<Change> changes) {
  /** TapDB may log an update of many elements in more bytes than a fragment has room for. */
  private static final Doc WITHOUT_HUGE_UPDATE =
      Json.parse(
          """
          {$set: {rawUpdateDescription: {$cond: [
            {$gt: [{$bsonSize: '$rawUpdateDescription'}, 16777216]}, '$$REMOVE', '$rawUpdateDescription']}}}
          """);

  /** The timestamp with which the data of a resume token begin, or 0. */
  static long timeOf(String token) {
    return token.startsWith("82") ? HexFormat.fromHexDigitsToLong(token, 2, 18) : 0;
  }

  /** The command that opens the stream after a timestamp. */
  static Doc command(Server origin, long after) {
    Doc options =
        doc("allChangesForCluster", true, "startAtOperationTime", Value.timestamp(after + 1));
    if (origin.hasExactStreams()) {
      options =
          Bsons.with(
              options,
              "showExpandedEvents",
              true,
              "showRawUpdateDescription",
              true,
              "showSystemEvents",
              origin.isTapdb() ? null : true);
    }
    List<Doc> stages = new ArrayList<>(List.of(doc("$changeStream", options)));
    if (origin.isTapdb()) {
      stages.add(WITHOUT_HUGE_UPDATE);
    }
    if (origin.splitsEvents()) {
      stages.add(doc("$changeStreamSplitLargeEvent", Doc.EMPTY));
    }
    return doc("aggregate", 1, "pipeline", stages, "tailable", true, "batchSize", Feed.ENTRIES);
  }

  void read(Doc event, long time) {
    Namespace name = name(part(event, "ns"));
    Value uuid = event.get("collectionUUID");
    String type = text(event, "operationType");
    if (type.equals("rename")) {
      Change.ofRename(time, name, name(part(event, "to")), uuid, scope).forEach(changes);
      return;
    }
    Doc body = part(event, type.equals("update") ? "rawUpdateDescription" : "fullDocument");
    Change.Kind kind =
        switch (type) {
          case "insert" -> Change.Kind.INSERT;
          case "replace" -> Change.Kind.REPLACE;
          // the usual description tells neither the order of fields nor a dot in a name from a path
          case "update" -> body.isEmpty() ? Change.Kind.UNKNOWN : Change.Kind.UPDATE;
          case "delete" -> Change.Kind.DELETE;
          // a shard also creates a collection when it gets a first chunk of it
          case "create" -> origin.isSharded() ? Change.Kind.DEFINE : Change.Kind.CREATE;
          case "drop" -> uuid.isMissing() ? Change.Kind.RESET : Change.Kind.DEFINE;
          default -> Change.Kind.DEFINE;
        };
    Value id = at(event, "documentKey", "_id");
    changes.accept(new Change(time, kind, name, uuid, id, body));
    if (kind == Change.Kind.DELETE
        && event.has("txnNumber")
        && !part(event, "documentKey").without("_id").isEmpty()) {
      // a document whose shard key changes is deleted and inserted, and either may show first
      changes.accept(new Change(time, Change.Kind.UNKNOWN, name, uuid, id, body));
    }
  }

  private static Namespace name(Doc named) {
    return Scope.named(text(named, "db"), text(named, "coll"));
  }
}

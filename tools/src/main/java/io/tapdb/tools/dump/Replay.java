// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.dump;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.tools.definitions.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Sends the writes of an oplog in batches of {@code applyOps}, which may be repeated. */
final class Replay {
  /** What a collection lacks if one is refused. */
  static final String CHANGE = "a change from the oplog";

  private record Write(Doc entry, Namespace reported) {}

  private final Endpoint target;
  private final Shortfall shortfall;
  private final List<Write> batch = new ArrayList<>();
  private int bytes;

  Replay(Endpoint target, Shortfall shortfall) {
    this.target = target;
    this.shortfall = shortfall;
  }

  static String whyLost(Change change) {
    return change.body() + " ran during the dump, and cannot be replayed";
  }

  /** Adds a write; if it is refused, that is {@code reported} for a collection. */
  void add(Doc entry, Namespace reported) {
    if (bytes + entry.length() > Inserts.BATCH_BYTES || batch.size() == Inserts.BATCH_DOCUMENTS) {
      flush();
    }
    batch.add(new Write(entry, reported));
    bytes += entry.length();
  }

  void flush() {
    if (!batch.isEmpty() && send(batch).isPresent()) {
      for (Write each : batch) {
        send(List.of(each)).ifPresent(why -> shortfall.lost(each.reported(), CHANGE, why));
      }
    }
    batch.clear();
    bytes = 0;
  }

  private Optional<String> send(List<Write> writes) {
    DocWriter command =
        new DocWriter().putDocs("applyOps", writes.stream().map(Write::entry).toList());
    command.put("bypassDocumentValidation", true);
    return Destination.refusal(() -> target.write("admin", Destination.durable(command)));
  }
}

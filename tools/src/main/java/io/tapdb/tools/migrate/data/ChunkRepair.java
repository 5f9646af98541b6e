// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.data;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.shell.load.Batches;
import io.tapdb.tools.migrate.side.Key;
import io.tapdb.tools.migrate.side.Session;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Makes ranges of a stale collection at the target equal to the origin's, without dropping it. */
public record ChunkRepair(Pair pair) {
  private static final int DELETES = 1000;
  private static final int DELETE_BYTES = 1 << 20;

  /** Writes what differs in the range of a chunk. */
  public void apply(Pair.Chunk chunk) {
    Map<Key, Doc> differing = new LinkedHashMap<>();
    chunk.documents().forEach(each -> differing.put(Key.of(each), each));
    try (Session session = pair.target().session()) {
      Batches<Key> extra =
          new Batches<>(
              DELETES,
              DELETE_BYTES,
              (ids, bytes) -> session.delete(pair.name(), Pair.filters(ids)));
      pair.readTarget(
          chunk.read().byId(),
          present -> {
            Key id = Key.of(present);
            Doc wanted = differing.get(id);
            if (wanted == null) {
              extra.add(id, id.value().length());
            } else if (Value.of(wanted).sameBytes(Value.of(present))) {
              differing.remove(id);
            }
          });
      extra.flush();
      Runnable replace =
          () -> {
            session.delete(pair.name(), Pair.filters(differing.keySet()));
            session.insert(pair.name(), List.copyOf(differing.values()));
          };
      if (pair.definition().isAdministrative()) {
        replace.run();
      } else if (!differing.isEmpty()) {
        // if the target refuses a document, the old versions stay
        session.transaction(replace);
      }
    }
  }
}

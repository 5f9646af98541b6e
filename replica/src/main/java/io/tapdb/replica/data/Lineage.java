// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.NodePorts;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Remembers whom the store of this member was copied from, until a comparison has confirmed the
 * copy. It has all faults of its source, so until then it is no second witness. Thread-safe.
 */
public final class Lineage {
  /**
   * When a copy of another member replaced the store.
   *
   * @param isFirst whether the member had no data before
   */
  public record Copy(String source, long millis, boolean isFirst) {}

  private final NoteFile file;
  private final NodeClock clock;
  private volatile Optional<Copy> copy;

  Lineage(NodePorts ports) {
    this.file = new NoteFile("LINEAGE", ports);
    this.clock = ports.clock();
    Doc stored = file.read();
    this.copy =
        stored.get("source").isString() && stored.get("at").type() == BsonTypes.DATE
            ? Optional.of(
                new Copy(
                    stored.get("source").string(),
                    stored.get("at").int64(),
                    stored.get("first").sameBytes(Value.TRUE)))
            : Optional.empty();
  }

  /** The host of the source; empty if the store is no unconfirmed copy. */
  public String source() {
    return copy.map(Copy::source).orElse("");
  }

  /** Notes that a copy has replaced the store. */
  public synchronized void copied(String source, boolean isFirst) {
    long now = clock.millis();
    copy = Optional.of(new Copy(source, now, isFirst));
    file.write(
        new DocWriter().put("source", source).putDate("at", now).put("first", isFirst).build());
  }

  /** Lets the store count as independent again if its copy passes this test. */
  public synchronized void confirmIf(Predicate<Copy> isConfirmed) {
    if (copy.filter(isConfirmed).isPresent()) {
      copy = Optional.empty();
      file.delete();
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.engine.Engine;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Makes damage in an open oplog harmless: the log goes on in a new segment, and the store is
 * flushed beyond the damage. A start then passes over it. Thread-safe.
 */
public final class DamagedEntries {
  private final Engine engine;
  private final Oplog oplog;
  private final DamageRecord record;

  /** For damage in an unknown file, the newest segment when it was first seen here. */
  private final Map<Damage, String> assumedFiles = new ConcurrentHashMap<>();

  private OpTime sealedFor = OpTime.NULL;

  DamagedEntries(Engine engine, Oplog oplog, DamageRecord record) {
    this.engine = engine;
    this.oplog = oplog;
    this.record = record;
  }

  /**
   * The entry from which on no damage is known: {@link OpTime#NULL} if there is none at all, empty
   * while it may reach to the end of the log.
   */
  public Optional<OpTime> intactFrom() {
    List<OpTime> ends =
        record.all().stream()
            .filter(each -> each.kind() == Damage.Kind.OPLOG)
            .map(this::firstAfter)
            .toList();
    return ends.contains(OpTime.NULL)
        ? Optional.empty()
        : Optional.of(ends.stream().max(OpTime::compareTo).orElse(OpTime.NULL));
  }

  private OpTime firstAfter(Damage damage) {
    String file =
        damage.file().endsWith(".log")
            ? damage.file()
            : assumedFiles.computeIfAbsent(damage, unknown -> oplog.newestFile());
    OpTime nextSegment = oplog.leave(file);
    OpTime told = damage.entries().before();
    return told.equals(OpTime.NULL) ? nextSegment : told;
  }

  /** Whether no start needs any of the damaged entries. */
  public boolean areBehindStore() {
    return intactFrom().filter(from -> !from.isAfter(engine.flushed())).isPresent();
  }

  /** Replaces a damaged spare segment, which has no entries yet and would lose those it gets. */
  void renewSpare() throws IOException {
    for (Damage each : record.all()) {
      if (each.kind() == Damage.Kind.OPLOG && oplog.space().renewSpare(each.file())) {
        record.clear(each);
      }
    }
  }

  /** Has the entries up to the end of the damage flushed as soon as they are committed. */
  synchronized void flushPast() {
    OpTime from = intactFrom().orElse(OpTime.NULL);
    if (from.isAfter(engine.flushed())
        && !from.isAfter(engine.published())
        && !from.equals(sealedFor)) {
      sealedFor = from;
      engine.maintenance().sealThroughPublished();
    }
  }
}

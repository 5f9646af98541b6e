// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.Namespace;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Which records of {@code admin.system.*} were written lately, so that whoever derives something
 * from these collections reads only those again. The lane notes a write before it is visible; any
 * thread may ask.
 */
public final class SystemWrites {
  /** About 160 KB. Readers follow within a fraction of a second, so only a bulk load is more. */
  private static final int MAX_KEPT = 4096;

  /** An insert, update or delete of one record. */
  public record Change(long timestamp, Namespace collection, long recordId) {}

  private final Deque<Change> kept = new ArrayDeque<>();
  private final Set<Namespace> sound = new HashSet<>();

  /** All changes after this timestamp are kept. */
  private long keptAfter;

  /** The timestamp of the last change that may have left a collection damaged. */
  private long lastIrregular;

  private volatile long last;

  synchronized void written(Namespace collection, long recordId, long timestamp) {
    if (recordId == 0) {
      // how the damage begins that EntryWrites describes
      replaced(timestamp);
      return;
    }
    if (kept.size() == MAX_KEPT) {
      keptAfter = kept.removeFirst().timestamp();
    }
    kept.addLast(new Change(timestamp, collection, recordId));
    last = timestamp;
  }

  /** Notes a change after which nothing is known about the records, such as a drop. */
  synchronized void replaced(long timestamp) {
    kept.clear();
    sound.clear();
    keptAfter = timestamp;
    lastIrregular = timestamp;
    last = timestamp;
  }

  /** Whether anything was written after that timestamp. Cheap. */
  public boolean hasAnyAfter(long timestamp) {
    return Long.compareUnsigned(last, timestamp) > 0;
  }

  /** The changes after that timestamp, the newest first; empty if not all of them are known. */
  public synchronized Optional<List<Change>> after(long timestamp) {
    return Long.compareUnsigned(keptAfter, timestamp) > 0
        ? Optional.empty()
        : Optional.of(
            kept.reversed().stream()
                .takeWhile(change -> Long.compareUnsigned(change.timestamp(), timestamp) > 0)
                .toList());
  }

  /** Notes that a collection had no damage at that timestamp. Ordinary writes keep it so. */
  public synchronized void foundSound(Namespace collection, long timestamp) {
    if (Long.compareUnsigned(lastIrregular, timestamp) <= 0) {
      sound.add(collection);
    }
  }

  /** Whether a collection is known to have no damage at that timestamp. */
  public synchronized boolean isSound(Namespace collection, long timestamp) {
    return sound.contains(collection) && Long.compareUnsigned(lastIrregular, timestamp) <= 0;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import io.tapdb.document.Namespace;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.OplogCursor;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Which collections the large entries have changed that streams have read lately, so that streams
 * of other collections pass them without loading them. Thread-safe.
 */
final class LargeEntries {
  private static final int MAX_ENTRIES = 256;

  /** An entry that changes more collections counts as changing all. */
  private static final int MAX_COLLECTIONS = 32;

  private final SequencedMap<OpTime, Set<Namespace>> changed = new LinkedHashMap<>();

  /** The entry that the cursor is at; without its content if it is large and outside the scope. */
  StableEntry read(OplogCursor cursor, StreamScope scope) throws IOException {
    OpTime at = cursor.opTime();
    boolean isLarge = cursor.entryBytes() >= StableEntry.LARGE_BYTES;
    Set<Namespace> known = isLarge ? known(at) : null;
    if (known != null && isOutside(known, scope)) {
      return StableEntry.passed(at);
    }
    StableEntry entry = new StableEntry(at, cursor.entry());
    if (isLarge && known == null && isOutside(note(entry), scope)) {
      return StableEntry.passed(at);
    }
    return entry;
  }

  private static boolean isOutside(Set<Namespace> collections, StreamScope scope) {
    return collections.size() <= MAX_COLLECTIONS && collections.stream().noneMatch(scope::has);
  }

  private synchronized Set<Namespace> known(OpTime entry) {
    return changed.get(entry);
  }

  /** Streams that come meanwhile wait, instead of doing the same work. */
  private synchronized Set<Namespace> note(StableEntry entry) {
    Set<Namespace> collections = changed.computeIfAbsent(entry.opTime(), any -> find(entry));
    if (changed.size() > MAX_ENTRIES) {
      changed.pollFirstEntry();
    }
    return collections;
  }

  private static Set<Namespace> find(StableEntry entry) {
    Set<Namespace> found = new HashSet<>();
    Changes changes = entry.changes();
    for (Change each = changes.next();
        each != null && found.size() <= MAX_COLLECTIONS;
        each = changes.next()) {
      found.add(each.namespace());
      if (each.target() != null) {
        found.add(each.target());
      }
    }
    return found;
  }
}

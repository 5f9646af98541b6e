// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import io.tapdb.document.bson.FieldCursor;
import java.util.List;

/**
 * A cursor over the changes of one entry. Those of a large transaction are made as they are read,
 * since a list of them can be several times as large as the entry. Used by one thread at a time.
 */
final class Changes {
  private final StableEntry entry;

  /** Null for a large transaction. */
  private final List<Change> listed;

  /** Null for any other entry. */
  private final FieldCursor operations;

  private int position;
  private boolean ended;

  Changes(StableEntry entry, List<Change> listed) {
    this.entry = entry;
    this.listed = listed;
    this.operations = null;
    this.ended = listed.isEmpty();
  }

  Changes(StableEntry entry, FieldCursor operations) {
    this.entry = entry;
    this.listed = null;
    this.operations = operations;
  }

  /** The next change; null at the end. */
  Change next() {
    if (listed != null) {
      Change next = ended ? null : listed.get(position++);
      ended = position == listed.size();
      return next;
    }
    while (operations.next()) {
      Change next = entry.changeOf(operations.value().doc(), position++);
      if (next != null) {
        return next;
      }
    }
    ended = true;
    return null;
  }

  /** Whether {@link #next} is known to return null. */
  boolean hasEnded() {
    return ended;
  }

  StableEntry entry() {
    return entry;
  }

  /** How far it has come, for {@link #skipTo} of another cursor over the same entry. */
  int position() {
    return position;
  }

  void skipTo(int later) {
    while (position < later && (listed != null || operations.next())) {
      position++;
    }
  }
}

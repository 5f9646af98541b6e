// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.follow;

import io.tapdb.document.bson.Doc;
import io.tapdb.engine.write.ParsedLogEntry;
import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.List;

/**
 * The changes of one entry of the origin's log, which the target makes together or not at all.
 *
 * @param at the entry
 * @param changes one, or those of a transaction in their order
 */
public record OriginEntry(OpTime at, List<OriginChange> changes) {
  /** The changes in an entry as it was logged. */
  public static OriginEntry parse(OpTime at, Doc entry) {
    List<OriginChange> changes = new ArrayList<>(1);
    for (ParsedLogEntry operation : new ParsedLogEntry(at, entry).operations()) {
      OriginChange change = OriginChange.parse(at, operation.entry());
      if (change != null) {
        changes.add(change);
      }
    }
    return new OriginEntry(at, changes);
  }

  boolean defines() {
    return changes.stream().anyMatch(change -> change.op() == OriginChange.Op.DEFINE);
  }

  long bytes() {
    long bytes = 0;
    for (OriginChange change : changes) {
      bytes += change.body().length();
    }
    return bytes;
  }
}

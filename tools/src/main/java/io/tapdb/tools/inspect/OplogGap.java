// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.inspect;

import io.tapdb.oplog.LogReport;
import io.tapdb.oplog.OpTime;

/**
 * Checks that no entries are missing between the stable store and the oplog: a node that starts
 * replays all entries after the position of the stable store.
 */
final class OplogGap {
  private OplogGap() {}

  /** Describes what is missing, or returns null if nothing is. */
  static String between(OpTime stored, LogReport log) {
    if (stored.equals(OpTime.NULL)) {
      return log.complete()
          ? null
          : "it does not begin with the first write, but the stable store is empty";
    }
    if (stored.isAfter(log.last())) {
      return "it ends before the position of the stable store: a part of it is missing";
    }
    return log.segments().getFirst().first().isAfter(stored)
        ? "it begins after the position of the stable store: entries between them are missing"
        : null;
  }
}

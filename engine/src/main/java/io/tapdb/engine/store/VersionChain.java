// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The versions of one key in a memtable, newest first. Their values may fill the whole memtable, so
 * each is copied to the heap only on demand.
 *
 * @param value gives null if the entry removed the key
 * @param older null in the oldest
 */
record VersionChain(long timestamp, Supplier<byte[]> value, VersionChain older) {
  /** A chain of one version; null for null. */
  static VersionChain of(Version only) {
    return only == null ? null : new VersionChain(only.timestamp, () -> only.value, null);
  }

  /**
   * Joins the versions that two sources have of a key; either may be null. Those of the lower
   * source count only if they are older than all of the upper one.
   */
  static VersionChain over(VersionChain upper, VersionChain lower) {
    if (upper == null || lower == null) {
      return upper == null ? lower : upper;
    }
    List<VersionChain> newestFirst = new ArrayList<>();
    for (VersionChain each = upper; each != null; each = each.older) {
      newestFirst.add(each);
    }
    VersionChain joined = lower;
    while (joined != null
        && Long.compareUnsigned(joined.timestamp, newestFirst.getLast().timestamp) >= 0) {
      joined = joined.older;
    }
    for (VersionChain each : newestFirst.reversed()) {
      joined = new VersionChain(each.timestamp, each.value, joined);
    }
    return joined;
  }
}

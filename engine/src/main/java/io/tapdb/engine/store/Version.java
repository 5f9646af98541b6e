// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.ArrayList;
import java.util.List;

/**
 * One value of one key on the heap, with the timestamp of the log entry that wrote it. Only for a
 * spill is it linked to the previous version.
 *
 * <p>Within one member's history timestamps are strictly increasing, so they stand for optimes
 * here. An entry may change a key several times; only the last change counts, so there is one
 * version for each key and timestamp.
 */
final class Version {
  final long timestamp;

  /** The bytes, or null if the entry removed the key. */
  final byte[] value;

  final Version older;

  Version(long timestamp, byte[] value, Version older) {
    this.timestamp = timestamp;
    this.value = value;
    this.older = older;
  }

  /**
   * Joins the versions that two sources have of a key; either may be null. Those of the lower
   * source count only if they are older than all of the upper one.
   */
  static Version over(Version upper, Version lower) {
    if (upper == null || lower == null) {
      return upper == null ? lower : upper;
    }
    List<Version> newestFirst = new ArrayList<>();
    for (Version each = upper; each != null; each = each.older) {
      newestFirst.add(each);
    }
    Version joined = lower;
    while (joined != null
        && Long.compareUnsigned(joined.timestamp, newestFirst.getLast().timestamp) >= 0) {
      joined = joined.older;
    }
    for (Version each : newestFirst.reversed()) {
      joined = new Version(each.timestamp, each.value, joined);
    }
    return joined;
  }
}

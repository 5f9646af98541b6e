// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.util.ArrayList;
import java.util.List;

/**
 * One value of one key, with the timestamp of the log entry that wrote it, linked to the previous
 * version.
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
   * Creates the next version of a key. It links to the newest one, or replaces it if the same entry
   * wrote both. A concurrent reader finds one or the other.
   *
   * @param newest the newest version so far, or null
   */
  static Version after(Version newest, long timestamp, byte[] value) {
    boolean again = newest != null && newest.timestamp == timestamp;
    return new Version(timestamp, value, again ? newest.older : newest);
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

  /** The newest version at or before that timestamp, or null. */
  Version at(long readTimestamp) {
    Version version = this;
    while (version != null && Long.compareUnsigned(version.timestamp, readTimestamp) > 0) {
      version = version.older;
    }
    return version;
  }
}

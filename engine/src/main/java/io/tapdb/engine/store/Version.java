// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

/**
 * One value of one key on the heap, with the timestamp of the log entry that wrote it.
 *
 * <p>Within one member's history timestamps are strictly increasing, so they stand for optimes
 * here. An entry may change a key several times; only the last change counts, so there is one
 * version for each key and timestamp.
 */
final class Version {
  final long timestamp;

  /** The bytes, or null if the entry removed the key. */
  final byte[] value;

  Version(long timestamp, byte[] value) {
    this.timestamp = timestamp;
    this.value = value;
  }
}

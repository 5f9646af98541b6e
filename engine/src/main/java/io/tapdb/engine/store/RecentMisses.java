// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

/**
 * Remembers roughly which keys a cache has missed last: each has one slot, until another key takes
 * it. Threads share it without synchronization, since a lost update only delays a fill.
 */
final class RecentMisses {
  private final short[] fingerprints;

  RecentMisses(int slots) {
    fingerprints = new short[slots];
  }

  /** Notes a miss of the key with that hash, and tells whether it was noted already. */
  boolean repeats(int hash) {
    long mixed = hash * 0x9E3779B97F4A7C15L;
    int slot = (int) (((mixed >>> 32) * fingerprints.length) >>> 32);
    // never that of an empty slot
    short fingerprint = (short) ((mixed >>> 16) | 1);
    boolean known = fingerprints[slot] == fingerprint;
    fingerprints[slot] = fingerprint;
    return known;
  }
}

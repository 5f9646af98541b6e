// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.explorer;

import io.tapdb.oplog.OpTime;

/**
 * 64 bits that stand for a state, as in the model checker TLC. Among 20 million states, two have
 * the same with a probability of one in 100,000.
 */
final class Fingerprint {
  private long bits;

  /** Mixes as SplitMix64 does. */
  Fingerprint add(long value) {
    long mixed = bits + value + 0x9e3779b97f4a7c15L;
    mixed = (mixed ^ (mixed >>> 30)) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
    bits = mixed ^ (mixed >>> 31);
    return this;
  }

  Fingerprint add(boolean value) {
    return add(value ? 1 : 0);
  }

  Fingerprint add(OpTime entry) {
    return add(entry.timestamp() + entry.term());
  }

  Fingerprint add(String log) {
    long digits = 1;
    for (int i = 0; i < log.length(); i++) {
      digits = digits * 10 + log.charAt(i) - '0';
    }
    return add(digits);
  }

  /** Never 0. */
  long bits() {
    return bits == 0 ? 1 : bits;
  }
}

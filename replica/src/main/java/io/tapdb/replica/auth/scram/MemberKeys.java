// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.scram;

import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The credentials with which a node verifies members: one for each of its keys, all with the same
 * salt, so that one challenge serves whichever key the other member uses. Thread-safe.
 */
public final class MemberKeys {
  /** The least that SCRAM allows: keys are random, so stretching them gains nothing. */
  private static final int ITERATIONS = 4096;

  private final Supplier<List<String>> keys;
  private final RandomGenerator random;
  private byte[] salt;
  private List<String> derivedFrom = List.of();
  private List<Credential> credentials = List.of();

  public MemberKeys(Supplier<List<String>> keys, RandomGenerator random) {
    this.keys = keys;
    this.random = random;
  }

  /** The credentials of the current keys; derived only when those have changed. */
  public synchronized List<Credential> credentials() {
    List<String> now = List.copyOf(keys.get());
    if (!now.equals(derivedFrom)) {
      if (salt == null) {
        salt = new byte[Scram.SHA_256.saltBytes()];
        random.nextBytes(salt);
      }
      credentials =
          now.stream().map(key -> Scram.SHA_256.credential(key, ITERATIONS, salt)).toList();
      derivedFrom = now;
    }
    return credentials;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

/** Lets a planted fault call a client in the middle of a commit. Each mutant has its own copy. */
public final class MidCommit {
  private static Runnable reader = () -> {};

  private MidCommit() {}

  static void readBy(Runnable client) {
    reader = client;
  }

  /** A client reads all documents of the member that commits. */
  public static void read() {
    reader.run();
  }
}

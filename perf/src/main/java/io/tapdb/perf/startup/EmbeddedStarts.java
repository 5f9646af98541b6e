// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.startup;

import io.tapdb.embedded.EmbeddedTapDb;

/** Starts sets one after another, and prints the seconds until each has acknowledged a write. */
final class EmbeddedStarts {
  private EmbeddedStarts() {}

  /** The arguments are the numbers of members and of starts. */
  public static void main(String[] arguments) {
    for (int start = 0; start < Integer.parseInt(arguments[1]); start++) {
      long begun = System.nanoTime();
      try (EmbeddedTapDb set = EmbeddedTapDb.start(Integer.parseInt(arguments[0]))) {
        set.command(set.primary(), "test", "{insert: 'c', documents: [{}]}");
        System.out.println((System.nanoTime() - begun) / 1e9);
      }
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos;

import io.tapdb.acceptance.chaos.PlannedFault.Aim;
import io.tapdb.harness.set.TestCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The members that currently have a fault. Thread-safe. */
final class FaultTargets {
  /** No member has a fault. */
  static final int NONE = -1;

  /** The member whose disk can be filled up, if any. */
  static final int WITH_SMALL_DISK = 0;

  private final TestCluster set;
  private final Set<Integer> taken = new TreeSet<>();

  FaultTargets(TestCluster set) {
    this.set = set;
  }

  /** Selects a member for a fault and reserves it until it is released. */
  int take(PlannedFault strike) {
    int wanted =
        switch (strike.aim()) {
          case PRIMARY -> set.primary();
          case SMALL_DISK -> WITH_SMALL_DISK;
          case ANYBODY -> NONE;
        };
    return take(wanted, strike.aim() == Aim.ANYBODY ? strike.choice() : NONE);
  }

  private synchronized int take(int wanted, int choice) {
    int victim = wanted;
    if (choice != NONE) {
      List<Integer> free = new ArrayList<>();
      for (int i = 0; i < set.size(); i++) {
        if (!taken.contains(i)) {
          free.add(i);
        }
      }
      victim = free.get(choice % free.size());
    }
    return victim != NONE && taken.add(victim) ? victim : NONE;
  }

  synchronized void release(int victim) {
    taken.remove(victim);
  }

  /** The members without a fault, whose processes must therefore be running. */
  synchronized List<Integer> deadWithoutReason() {
    List<Integer> dead = new ArrayList<>();
    for (int i = 0; i < set.size(); i++) {
      if (!taken.contains(i) && !set.isAlive(i)) {
        dead.add(i);
      }
    }
    return dead;
  }
}

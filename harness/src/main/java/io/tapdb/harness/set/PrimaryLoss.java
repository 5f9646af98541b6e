// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.set;

import java.io.IOException;
import java.time.Duration;
import org.bson.Document;

/** The ways in which a set loses its primary. */
public enum PrimaryLoss {
  /** The process is killed and restarted later. */
  KILL {
    @Override
    void take(TestCluster set, int primary) {
      set.process(primary).kill();
    }

    @Override
    void giveBack(TestCluster set, int old) throws IOException {
      set.startMember(old);
    }
  },
  /** It steps down. */
  STEP_DOWN {
    @Override
    void take(TestCluster set, int primary) {
      set.admin(
          primary, new Document("replSetStepDown", 2).append("secondaryCatchUpPeriodSecs", 1));
    }

    @Override
    void giveBack(TestCluster set, int old) {
      // quick rounds would soon leave no member that may run for election
      set.admin(old, new Document("replSetFreeze", 0));
    }
  },
  /** The process is frozen and resumed later. */
  FREEZE {
    @Override
    void take(TestCluster set, int primary) throws IOException {
      set.freeze(primary, true);
    }

    @Override
    void giveBack(TestCluster set, int old) throws IOException {
      set.freeze(old, false);
    }
  };

  private static final Duration LONGEST = Duration.ofSeconds(60);
  private static final int ENOUGH_WRITES = 3;

  abstract void take(TestCluster set, int primary) throws IOException;

  abstract void giveBack(TestCluster set, int old) throws IOException;

  /**
   * Removes the primary during writes, waits until they continue on another one, and restores it.
   * Returns the seconds without an acknowledged write.
   */
  public double inflict(TestCluster set, SteadyWriter writer) throws IOException {
    int primary = set.awaitPrimary();
    int before = writer.count();
    long begun = System.nanoTime();
    take(set, primary);
    int acknowledged = writer.count();
    TestCluster.await("another primary", LONGEST, () -> set.primaryOtherThan(primary) >= 0);
    TestCluster.await("writes", LONGEST, () -> writer.count() >= acknowledged + ENOUGH_WRITES);
    double seconds = writer.longestGap(before, begun);
    giveBack(set, primary);
    return seconds;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapWriteConcern;
import io.tapdb.harness.load.ClosedLoop;
import io.tapdb.harness.set.TestCluster;

/** Turns of inserts of 1 KiB with {@code w: majority} into a set. */
public final class MajorityInserts implements AutoCloseable {
  private static final String COLLECTION = "inserts";

  private final TapClient client;
  private final InsertLoad load;

  /** Connects to the set once all its members are up. */
  public MajorityInserts(TestCluster set) {
    set.awaitHealthy();
    this.client = set.connect("");
    this.load = new InsertLoad(client, TapWriteConcern.MAJORITY, COLLECTION);
  }

  /** Inserts per second through TapDB's driver. */
  public double rate(int inFlight, double seconds) throws InterruptedException {
    return ClosedLoop.of(inFlight, seconds).run(COLLECTION, load::insert).perSecond();
  }

  @Override
  public void close() {
    client.close();
  }
}

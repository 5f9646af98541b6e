// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.ycsb;

import io.tapdb.driver.TapClient;
import io.tapdb.harness.load.ClosedLoop;
import io.tapdb.harness.load.ThreadLoop;
import org.bson.Document;
import site.ycsb.DB;
import site.ycsb.workloads.CoreWorkload;

/** YCSB's table on a node, loaded once for one workload after another. */
public final class YcsbTable {
  private static final int LOADERS = 64;

  private final TapClient client;
  private final DB binding;
  private CoreWorkload workload;

  /** Loads that many records. */
  public YcsbTable(TapClient client, long records) throws InterruptedException {
    this.client = client;
    this.binding = new TapDbBinding(client);
    this.workload = CoreMix.A.workload(records);
    loop(LOADERS).times("load", records, () -> workload.doInsert(binding, null));
  }

  /** Goes on with that workload, on the records that the earlier ones have left. */
  public void switchTo(CoreMix mix) {
    long records =
        client
            .database(TapDbBinding.DATABASE)
            .collection(CoreWorkload.TABLENAME_PROPERTY_DEFAULT)
            .countDocuments(new Document());
    workload = mix.workload(records);
  }

  /** The operations per second of that many threads. */
  public double rate(int threads, double seconds) throws InterruptedException {
    return loop(threads)
        .during("run", new ClosedLoop.Seconds(seconds), () -> workload.doTransaction(binding, null))
        .perSecond();
  }

  private static ThreadLoop loop(int threads) {
    return new ThreadLoop(threads, Thread.ofPlatform().daemon().name("client-", 1).factory());
  }
}

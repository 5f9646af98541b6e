// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.backup;

import io.tapdb.backup.client.BackupDirectory;
import io.tapdb.backup.client.BackupPorts;
import io.tapdb.backup.client.Restoration;
import io.tapdb.backup.client.RestorePlan;
import io.tapdb.backup.client.RestoreTarget;
import io.tapdb.engine.store.HeapStableStore;
import io.tapdb.oplog.MemoryDisk;
import io.tapdb.replica.port.HeapStores;
import io.tapdb.replica.port.StoreFiles;
import io.tapdb.replica.sync.HeapRollbackFiles;
import io.tapdb.sim.member.DiskSpeed;
import io.tapdb.sim.member.Durability;
import io.tapdb.sim.member.MemberThreads;
import io.tapdb.sim.net.SimNetwork;
import io.tapdb.sim.time.DriftingClock;
import io.tapdb.sim.time.ProcessRun;
import io.tapdb.sim.time.Timeline;
import java.io.IOException;
import java.util.random.RandomGenerator;

/** Runs the code of the backup tool at one place of the network, one process at a time. */
public final class ToolLauncher {
  private static final long HEAP_BYTES = 64L << 20;

  private final Timeline timeline;
  private final SimNetwork network;
  private final RandomGenerator random;
  private final DriftingClock clock;
  private ProcessRun process;

  /** Takes the next free place of the network. */
  public ToolLauncher(Timeline timeline, SimNetwork network, RandomGenerator random) {
    this.timeline = timeline;
    this.network = network;
    this.random = random;
    this.clock = new DriftingClock(timeline);
    this.process = new ProcessRun(network.addCaller(), 0);
    process.end();
  }

  public int place() {
    return process.owner();
  }

  /** The latest process, which may have ended. */
  public ProcessRun process() {
    return process;
  }

  /** Starts a process, and returns its ports. */
  public BackupPorts launch(BackupDirectory directory) {
    process = new ProcessRun(place(), process.number() + 1);
    MemberThreads threads =
        new MemberThreads(
            timeline,
            process,
            new MemberThreads.Host(clock, new DiskSpeed(), Durability.HONEST),
            random,
            fault -> {
              throw new IllegalStateException("the backup tool has failed", fault);
            });
    return new BackupPorts(
        network.otherSets(process), threads.serial("backup"), threads, clock, directory);
  }

  /** Restores into new stores on the heap, which takes no virtual time. */
  public StoreFiles restore(RestorePlan plan) throws IOException {
    StoreFiles stores =
        new HeapStores(new HeapStableStore(), new HeapStableStore(), new HeapRollbackFiles());
    RestoreTarget target =
        new RestoreTarget(stores, new MemoryDisk(), HEAP_BYTES, clock, random, false);
    var unused = new Restoration(plan, target, Restoration.Listener.NONE).run();
    return stores;
  }
}

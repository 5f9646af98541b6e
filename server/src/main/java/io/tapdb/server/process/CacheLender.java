// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.store.ChunkPool;
import io.tapdb.engine.store.cache.PageCache;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.NodeMemory;
import io.tapdb.server.config.MemoryPlan;
import io.tapdb.server.config.ServerOptions;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Samples the memory of this JVM and does what the {@link LoanPolicy} decides, until its thread is
 * interrupted. It polls, because the heap grows without notice when a large array is allocated.
 */
final class CacheLender implements Runnable {
  private static final int LOG_NOT_RETURNED = 7310713;
  private static final long BUSY_MILLIS = 20;
  private static final long IDLE_MILLIS = 200;

  /** A kernel that forms huge pages in the background slowly fills discarded memory again. */
  private static final long DISCARD_AGAIN_MILLIS = 10_000;

  private final Runtime jvm = Runtime.getRuntime();
  private final PageCache cache;
  private final NodeMemory memory;
  private final NodeLog log;
  private final LoanPolicy policy;
  private long capacity;
  private long resizedAt;
  private boolean canDiscard = true;

  /** Linked at the first loan, which most nodes never need. */
  private Madvise madvise;

  CacheLender(PageCache cache, NodeMemory memory, ServerOptions options, NodeLog log) {
    this.cache = cache;
    this.memory = memory;
    this.log = log;
    this.capacity = cache.footprint().maxBytes();
    // what a small --cacheSizeMB leaves of the cache's share needs no loan
    long spare = Math.max(0, MemoryPlan.ofProcess().cacheMegabytes() - options.cacheMegabytes());
    this.policy = new LoanPolicy(Hosting.OWN_JVM.heapBytes() + (spare << 20), capacity);
  }

  @Override
  public void run() {
    long begun = System.nanoTime();
    long freeBefore = 0;
    try {
      while (true) {
        sample((System.nanoTime() - begun) / 1_000_000);
        long free = jvm.freeMemory();
        boolean idle = free == freeBefore && charged() < LoanPolicy.STEP_BYTES;
        Thread.sleep(idle ? IDLE_MILLIS : BUSY_MILLIS);
        freeBefore = free;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** What work in progress holds. */
  private long charged() {
    return memory.operations().used() + memory.transactions().used() + memory.reserve().used();
  }

  private void sample(long millis) {
    LoanPolicy.Decision decision =
        policy.decide(
            new LoanPolicy.Sample(
                millis, jvm.totalMemory(), ChunkPool.directBytes(), charged(), cache.footprint()));
    if (decision.cacheBytes() != capacity || millis - resizedAt >= DISCARD_AGAIN_MILLIS) {
      capacity = decision.cacheBytes();
      resizedAt = millis;
      discard(cache.resize(capacity));
    }
    if (decision.recall() && MemoryPlan.borrowableBytes().isPresent()) {
      System.gc();
    }
  }

  private void discard(List<ByteBuffer> buffers) {
    if (buffers.isEmpty() || !canDiscard) {
      return;
    }
    try {
      if (madvise == null) {
        madvise = new Madvise();
      }
      buffers.forEach(madvise::discard);
    } catch (UnsupportedOperationException refused) {
      canDiscard = false;
      log.warn(
          NodeLog.Component.CONTROL,
          LOG_NOT_RETURNED,
          "The cache cannot return memory to the system; give the heap a fixed size with -Xmx",
          new DocWriter().put("error", String.valueOf(refused.getMessage())));
    }
  }
}

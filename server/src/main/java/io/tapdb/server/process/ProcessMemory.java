// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import com.sun.management.ThreadMXBean;
import io.netty.util.internal.PlatformDependent;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.store.ChunkPool;
import io.tapdb.engine.store.cache.PageCache;
import io.tapdb.server.config.MemoryPlan;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.LongSupplier;

/** Measures the memory that this process uses. */
final class ProcessMemory {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private ProcessMemory() {}

  /** The section {@code mem} of {@code serverStatus}, in MiB. */
  static Doc summary() {
    Runtime runtime = Runtime.getRuntime();
    ProcessSize.Bytes size = ProcessSize.OWN.measure();
    return new DocWriter()
        .put("bits", 64)
        .put("resident", (int) (size.resident() >> 20))
        .put("virtual", (int) (size.virtual() >> 20))
        .put("heapUsed", (int) ((runtime.totalMemory() - runtime.freeMemory()) >> 20))
        .put("heapMax", (int) (runtime.maxMemory() >> 20))
        .put("supported", true)
        .build();
  }

  /** The fields of the section {@code memory} that describe the whole process. */
  static Doc use() {
    Runtime runtime = Runtime.getRuntime();
    long planned = MemoryPlan.ofProcess().totalMegabytes() << 20;
    return new DocWriter()
        .open("resident")
        // without mapped files, whose pages the kernel can reclaim
        .put("usedBytes", ProcessSize.OWN.measure().anonymous())
        .put("limitBytes", planned > 0 ? planned : MachineMemory.totalBytes())
        .close()
        .open("heap")
        .put("usedBytes", runtime.totalMemory() - runtime.freeMemory())
        .put("limitBytes", runtime.maxMemory())
        .put("committedBytes", runtime.totalMemory())
        .put("baseBytes", Hosting.OWN_JVM.heapBytes())
        .close()
        .open("direct")
        .put("usedBytes", directBytes())
        .put("limitBytes", PlatformDependent.maxDirectMemory())
        .close()
        .build();
  }

  /**
   * The direct memory in use, without the page cache, which is accounted for separately. Netty's
   * buffers bypass the JDK's counter, so the two counts are added.
   */
  private static long directBytes() {
    long nettyBytes = Math.max(0, PlatformDependent.usedDirectMemory());
    long jdkBytes =
        ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
            .filter(pool -> pool.getName().equals("direct"))
            .mapToLong(BufferPoolMXBean::getMemoryUsed)
            .sum();
    return nettyBytes + jdkBytes - PageCache.directBytes() - ChunkPool.directBytes();
  }

  /** Begins to count the bytes that the calling thread allocates. */
  static LongSupplier countAllocations() {
    long thread = Thread.currentThread().threadId();
    long before = THREADS.getCurrentThreadAllocatedBytes();
    return () -> Math.max(0, THREADS.getThreadAllocatedBytes(thread) - before);
  }
}

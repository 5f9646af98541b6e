// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import com.sun.management.GarbageCollectionNotificationInfo;
import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.GcInfo;
import com.sun.management.HotSpotDiagnosticMXBean;
import io.tapdb.engine.admission.BufferQueue;
import io.tapdb.replica.node.HeapCircuitBreaker;
import io.tapdb.replica.port.Heap;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/** The heap of this JVM. Reports its collections to a circuit breaker. Belongs to one thread. */
final class JvmHeap implements Heap {
  private static final String FULL = "end of major GC";

  /** Other notifications are of pauses that free nothing. */
  private static final List<String> COLLECTIONS =
      List.of(FULL, "end of minor GC", "end of GC cycle");

  private final List<GarbageCollectorMXBean> collectors =
      ManagementFactory.getPlatformMXBeans(GarbageCollectorMXBean.class);
  private final List<MemoryPoolMXBean> pools =
      ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getType() == MemoryType.HEAP)
          .toList();
  private final List<MemoryPoolMXBean> edens =
      pools.stream().filter(pool -> pool.getName().contains("Eden")).toList();
  private final BlockingQueue<Notification> notifications = new LinkedBlockingQueue<>();

  /** The count of each collector after the last {@link #collect}, which outdates earlier ones. */
  private final Map<String, Long> outdated = new HashMap<>();

  /** Runs a circuit breaker on the calling thread, until that is interrupted. */
  void watch(Function<Heap, HeapCircuitBreaker> circuitBreakerOf) {
    if (!mayCollect()) {
      return;
    }
    HeapCircuitBreaker circuitBreaker = circuitBreakerOf.apply(this);
    for (GarbageCollectorMXBean each : collectors) {
      if (each instanceof NotificationEmitter emitter) {
        emitter.addNotificationListener((sent, unused) -> notifications.add(sent), null, null);
      }
    }
    try {
      while (true) {
        Notification next =
            circuitBreaker.wantsSamples()
                ? notifications.poll(HeapCircuitBreaker.SAMPLE_MILLIS, TimeUnit.MILLISECONDS)
                : notifications.take();
        if (next != null && next.getUserData() instanceof CompositeData data) {
          report(GarbageCollectionNotificationInfo.from(data), circuitBreaker);
        }
        circuitBreaker.sample();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Without {@link #collect}, the circuit breaker would take garbage for live data. */
  static boolean mayCollect() {
    HotSpotDiagnosticMXBean vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    return vm != null && !Boolean.parseBoolean(vm.getVMOption("DisableExplicitGC").getValue());
  }

  private void report(GarbageCollectionNotificationInfo done, HeapCircuitBreaker circuitBreaker) {
    if (COLLECTIONS.contains(done.getGcAction())
        && done.getGcInfo().getId() > outdated.getOrDefault(done.getGcName(), 0L)) {
      boolean full = done.getGcAction().equals(FULL);
      long left = leftBy(done.getGcInfo());
      // a full collection may have followed, and the circuit breaker would ask for a second one
      circuitBreaker.collected(full ? left : Math.min(left, usedBytes()), full);
    }
  }

  private long leftBy(GcInfo collection) {
    Map<String, MemoryUsage> after = collection.getMemoryUsageAfterGc();
    return pools.stream().mapToLong(pool -> after.get(pool.getName()).getUsed()).sum();
  }

  @Override
  public long maxBytes() {
    return Runtime.getRuntime().maxMemory();
  }

  @Override
  public long maxOldBytes() {
    return pools.stream().mapToLong(pool -> pool.getUsage().getMax()).max().orElse(maxBytes());
  }

  @Override
  public long usedBytes() {
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  /** What is in use now. Unlike the other methods, any thread may call this. */
  BufferQueue.Usage usage() {
    long used = usedBytes();
    long young = 0;
    for (MemoryPoolMXBean each : edens) {
      // a full collection leaves there what the old generation cannot hold
      young += each.getUsage().getUsed() - each.getCollectionUsage().getUsed();
    }
    return new BufferQueue.Usage(used, used - Math.clamp(young, 0, used));
  }

  @Override
  public long collect() {
    outdateCollections();
    System.gc();
    // this includes what other threads have allocated since, so the collector's figure is better
    long left = usedBytes();
    for (GarbageCollectorMXBean each : collectors) {
      GcInfo last = each.getLastGcInfo();
      long reported =
          last == null || last.getId() <= outdated.get(each.getName()) ? 0 : leftBy(last);
      // the pauses of a concurrent collector report nothing
      left = reported == 0 ? left : Math.min(left, reported);
    }
    outdateCollections();
    return left;
  }

  private void outdateCollections() {
    collectors.forEach(each -> outdated.put(each.getName(), each.getCollectionCount()));
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import com.sun.management.GarbageCollectionNotificationInfo;
import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.GcInfo;
import com.sun.management.HotSpotDiagnosticMXBean;
import io.tapdb.replica.node.Backstop;
import io.tapdb.replica.port.Heap;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/**
 * The heap of this JVM. Reports its collections to a backstop, and trims it if the collector is the
 * serial one. Belongs to one thread.
 */
final class JvmHeap implements Heap {
  private static final String FULL = "end of major GC";

  /** Other notifications are of pauses that free nothing. */
  private static final List<String> COLLECTIONS =
      List.of(FULL, "end of minor GC", "end of GC cycle");

  private static final String SERIAL_OLD = "Tenured Gen";
  private static final String SERIAL_FULL = "MarkSweepCompact";
  private static final String FREE_RATIO = "MaxHeapFreeRatio";
  private static final long TRIM_CHECK_MILLIS = 1000;

  private final HeapTrim trim = new HeapTrim(isOff("ShrinkHeapInSteps"));
  private final long startNanos = System.nanoTime();
  private final List<GarbageCollectorMXBean> collectors =
      ManagementFactory.getPlatformMXBeans(GarbageCollectorMXBean.class);
  private final List<MemoryPoolMXBean> pools =
      ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getType() == MemoryType.HEAP)
          .toList();
  private final BlockingQueue<Notification> notifications = new LinkedBlockingQueue<>();

  /** The count of each collector after the last {@link #collect}, which outdates earlier ones. */
  private final Map<String, Long> outdated = new HashMap<>();

  /** The value of {@link #FREE_RATIO} while the heap keeps its size; otherwise null. */
  private String usualFreeRatio;

  /** Runs a backstop on the calling thread, until that is interrupted. */
  void watch(Function<Heap, Backstop> backstopOf) {
    if (!mayCollect()) {
      return;
    }
    Backstop backstop = backstopOf.apply(this);
    for (GarbageCollectorMXBean each : collectors) {
      if (each instanceof NotificationEmitter emitter) {
        emitter.addNotificationListener((sent, unused) -> notifications.add(sent), null, null);
      }
    }
    try {
      while (true) {
        long wait = backstop.wantsSamples() ? Backstop.SAMPLE_MILLIS : TRIM_CHECK_MILLIS;
        Notification next = notifications.poll(wait, TimeUnit.MILLISECONDS);
        if (next != null && next.getUserData() instanceof CompositeData data) {
          report(GarbageCollectionNotificationInfo.from(data), backstop);
        }
        backstop.sample();
        serialOld().ifPresent(old -> trim(old, backstop));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void trim(HeapTrim.Old old, Backstop backstop) {
    boolean due = trim.isDue(old, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
    keepSize(trim.isBusy());
    if (due) {
      backstop.collected(collect(), true);
    }
  }

  /** Forbids full collections to shrink the heap, or allows it again as the JVM's flags say. */
  void keepSize(boolean keep) {
    if (keep && usualFreeRatio == null) {
      usualFreeRatio = vm().getVMOption(FREE_RATIO).getValue();
      vm().setVMOption(FREE_RATIO, "100");
    } else if (!keep && usualFreeRatio != null) {
      vm().setVMOption(FREE_RATIO, usualFreeRatio);
      usualFreeRatio = null;
    }
  }

  private static HotSpotDiagnosticMXBean vm() {
    return ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
  }

  /** Without {@link #collect}, the backstop would take garbage for live data. */
  private static boolean mayCollect() {
    return isOff("DisableExplicitGC");
  }

  private static boolean isOff(String flag) {
    HotSpotDiagnosticMXBean vm = vm();
    return vm != null && !Boolean.parseBoolean(vm.getVMOption(flag).getValue());
  }

  /** Empty with another collector. */
  Optional<HeapTrim.Old> serialOld() {
    long paused =
        collectors.stream()
            .filter(each -> each.getName().equals(SERIAL_FULL))
            .mapToLong(GarbageCollectorMXBean::getCollectionTime)
            .sum();
    return pools.stream()
        .filter(pool -> pool.getName().equals(SERIAL_OLD))
        .findAny()
        .map(
            pool -> {
              MemoryUsage now = pool.getUsage();
              long live = pool.getCollectionUsage().getUsed();
              return new HeapTrim.Old(
                  now.getInit(), live, now.getUsed(), now.getCommitted(), paused);
            });
  }

  private void report(GarbageCollectionNotificationInfo done, Backstop backstop) {
    if (COLLECTIONS.contains(done.getGcAction())
        && done.getGcInfo().getId() > outdated.getOrDefault(done.getGcName(), 0L)) {
      boolean full = done.getGcAction().equals(FULL);
      long left = leftBy(done.getGcInfo());
      // a full collection may have followed, and the backstop would ask for a second one
      backstop.collected(full ? left : Math.min(left, usedBytes()), full);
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

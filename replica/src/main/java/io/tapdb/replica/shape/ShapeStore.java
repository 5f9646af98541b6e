// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.shape;

import io.tapdb.document.Reservation;
import io.tapdb.document.bson.DocWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.random.RandomGenerator;

/**
 * The entries by their keys and by fingerprints, within a budget of memory. Beyond it, the least
 * worthy of some random entries goes, so a flood of cheap shapes displaces only its like.
 * Thread-safe; a lookup by fingerprint takes no lock and writes nothing.
 */
final class ShapeStore {
  private static final int MIN_SLOTS = 1 << 14;
  private static final int MAX_SLOTS = 1 << 21;

  /** The usual budget then has about two slots for each entry. */
  private static final long HEAP_BYTES_PER_SLOT = 32 << 10;

  /** A fingerprint has one of so many adjacent slots. */
  private static final int WAYS = 4;

  /** An alias with what is left of its entry when that is dropped. */
  private static final int ALIAS_BYTES = 104;

  private static final int COMPARED = 24;

  /** After so many evictions in one period, the store is crowded for the rest of it. */
  private static final int MAX_EVICTIONS = 2500;

  private static final long PERIOD_NANOS = 500_000_000;

  private record Alias(long fingerprint, ShapeEntry entry) {}

  private final AtomicReferenceArray<Alias> aliases;
  private final Map<ByteBuffer, ShapeEntry> byKey = new HashMap<>();
  private final List<ShapeEntry> entries = new ArrayList<>();
  private final RandomGenerator random = new SplittableRandom(0);
  private final Reservation memory;
  private long maxBytes;
  private long bytes;
  private long evicted;
  private long evictedBeforePeriod;
  private volatile long periodStartNanos;
  private volatile boolean crowded;

  ShapeStore(Reservation memory, long heapBytes) {
    this.memory = memory;
    this.aliases = new AtomicReferenceArray<>(slots(heapBytes));
    memory.growAnyway((long) aliases.length() * Integer.BYTES);
  }

  private static int slots(long heapBytes) {
    return Math.clamp(Long.highestOneBit(heapBytes / HEAP_BYTES_PER_SLOT), MIN_SLOTS, MAX_SLOTS);
  }

  /** What the fingerprints may take besides the budget. */
  static long maxAliasBytes(long heapBytes) {
    return (long) slots(heapBytes) * (Integer.BYTES + ALIAS_BYTES);
  }

  /** Whether entries displace each other so fast that one more would hardly stay. */
  boolean isCrowded(long nowNanos) {
    return crowded && nowNanos - periodStartNanos < PERIOD_NANOS;
  }

  /** The entry that the fingerprint has led to before, or null. */
  ShapeEntry find(long fingerprint) {
    int first = firstSlot(fingerprint);
    for (int slot = first; slot < first + WAYS; slot++) {
      Alias alias = aliases.get(slot);
      if (alias != null && alias.fingerprint == fingerprint) {
        return alias.entry.isDropped() ? null : alias.entry;
      }
    }
    return null;
  }

  private int firstSlot(long fingerprint) {
    return (int) fingerprint & (aliases.length() - WAYS);
  }

  /** The entry of a key, which may be new. The fingerprint leads to it from now on. */
  synchronized ShapeEntry enter(long fingerprint, ShapeKey key, Execution first) {
    ShapeEntry entry = byKey.get(bytesOf(key));
    if (entry == null) {
      entry = new ShapeEntry(key, first);
      byKey.put(bytesOf(key), entry);
      entries.add(entry);
    }
    if (aliases.getAndSet(slotFor(fingerprint), new Alias(fingerprint, entry)) == null) {
      memory.growAnyway(ALIAS_BYTES);
    }
    return entry;
  }

  private int slotFor(long fingerprint) {
    int first = firstSlot(fingerprint);
    for (int slot = first; slot < first + WAYS; slot++) {
      Alias alias = aliases.get(slot);
      if (alias == null || alias.fingerprint == fingerprint || alias.entry.isDropped()) {
        return slot;
      }
    }
    return first + random.nextInt(WAYS);
  }

  private static ByteBuffer bytesOf(ShapeKey key) {
    return ByteBuffer.wrap(key.document().bytes());
  }

  /** Counts an execution in its entry. */
  void add(ShapeEntry entry, Execution done) {
    long growth = entry.add(done);
    if (growth != 0) {
      resize(growth, done.endNanos);
    }
  }

  synchronized void limit(long budget, long nowNanos) {
    maxBytes = budget;
    resize(0, nowNanos);
  }

  private synchronized void resize(long growth, long nowNanos) {
    long before = Math.max(0, bytes);
    bytes += growth;
    if (growth == 0 || nowNanos - periodStartNanos >= PERIOD_NANOS) {
      periodStartNanos = nowNanos;
      evictedBeforePeriod = evicted;
    }
    while (bytes > maxBytes && !entries.isEmpty()) {
      evict(nowNanos);
    }
    crowded = evicted - evictedBeforePeriod >= MAX_EVICTIONS;
    // an entry may be dropped before its growth arrives here
    long more = Math.max(0, bytes) - before;
    if (more > 0) {
      memory.growAnyway(more);
    } else {
      memory.shrink(-more);
    }
  }

  private void evict(long nowNanos) {
    int least = 0;
    double leastWorth = Double.POSITIVE_INFINITY;
    boolean few = entries.size() <= COMPARED;
    for (int i = 0; i < Math.min(COMPARED, entries.size()); i++) {
      int place = few ? i : random.nextInt(entries.size());
      double worth = entries.get(place).worth(nowNanos);
      if (worth < leastWorth) {
        least = place;
        leastWorth = worth;
      }
    }
    Collections.swap(entries, least, entries.size() - 1);
    ShapeEntry entry = entries.removeLast();
    byKey.remove(bytesOf(entry.key()));
    bytes -= entry.drop();
    evicted++;
  }

  synchronized List<ShapeEntry> entries() {
    return List.copyOf(entries);
  }

  synchronized void status(DocWriter into) {
    into.put("maxSizeBytes", maxBytes)
        .put("numEntries", (long) entries.size())
        .put("numEvicted", evicted)
        .put("queryStatsStoreSizeEstimateBytes", bytes);
  }
}

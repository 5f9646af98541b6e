// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.RemovalCause;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/** The record cache of a node: Caffeine, bounded by the heap size of its entries. */
public final class CaffeineCache implements RecordCache {
  /**
   * The heap size of an entry besides the bytes of its key and value, as measured: array headers,
   * wrappers, Caffeine's own node, and its share of the tables.
   */
  private static final int ENTRY_BYTES = 176;

  /**
   * Once the cache is full, it takes one in so many cheap values: replacing an entry costs more
   * than reading the value again, and a key that is read often still gets in soon.
   */
  private static final int CHEAP_SAMPLE = 32;

  /** It remembers about as many misses as it could hold records of this size. */
  private static final int BYTES_PER_MISS = 1024;

  private static final int TABLE_SLOTS = 4093;

  /** It shrinks by so much at a time, since readers that fill it may wait for an eviction. */
  private static final long SHRINK_BYTES = 1 << 20;

  private static final Cached OF_GUESTS = new Cached(new byte[0], 0);

  private final Cache<Key, Cached> cache;
  private final long fullBytes;
  private final RecentMisses misses;
  private final LongAdder hitCount = new LongAdder();
  private final LongAdder missCount = new LongAdder();
  private final LongAdder evictions = new LongAdder();

  /** Not 0 in the slot of each table that was ever filled; tables may share a slot. */
  private final AtomicIntegerArray filledTables = new AtomicIntegerArray(TABLE_SLOTS);

  private volatile long maxBytes;
  private volatile boolean hasEvicted;

  /** Not synchronized, since lost updates only shift the sample. */
  private int cheapValues;

  private sealed interface Key {
    static Key of(int table, byte[] bytes) {
      return bytes.length == Long.BYTES
          ? new WordKey(table, Tables.recordId(bytes))
          : new BytesKey(table, bytes);
    }

    int length();
  }

  /** A record id, without an array: to compare that would be one more miss in the CPU's cache. */
  private record WordKey(int table, long word) implements Key {
    @Override
    public int length() {
      return Long.BYTES;
    }

    @Override
    public int hashCode() {
      return KeyHash.of(word) + table * 0x9E3779B9;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof WordKey key && table == key.table && word == key.word;
    }
  }

  private record BytesKey(int table, byte[] bytes) implements Key {
    @Override
    public int length() {
      return bytes.length;
    }

    @Override
    public int hashCode() {
      return KeyHash.of(bytes) + table * 0x9E3779B9;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof BytesKey key && table == key.table && Arrays.equals(bytes, key.bytes);
    }
  }

  private record GuestKey(Guest guest) implements Key {
    @Override
    public int length() {
      return guest.heapBytes();
    }

    @Override
    public int hashCode() {
      return guest.popularityHash();
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof GuestKey key && guest == key.guest;
    }
  }

  /** A cache of at most that many bytes on the heap. */
  public CaffeineCache(long maxBytes) {
    this.fullBytes = maxBytes;
    this.maxBytes = maxBytes;
    this.misses = new RecentMisses(Math.clamp(maxBytes / BYTES_PER_MISS, 1, 1 << 23));
    this.cache =
        Caffeine.newBuilder()
            .maximumWeight(maxBytes)
            .weigher(CaffeineCache::weight)
            .executor(Runnable::run)
            .evictionListener((Key key, Cached value, RemovalCause cause) -> evicted(key))
            .build();
  }

  private void evicted(Key key) {
    hasEvicted = true;
    evictions.increment();
    if (key instanceof GuestKey evicted) {
      evicted.guest().evicted();
    }
  }

  private static int weight(Key key, Cached value) {
    return ENTRY_BYTES + key.length() + value.value().length;
  }

  @Override
  public Cached get(int table, byte[] key) {
    return cache.asMap().get(Key.of(table, key));
  }

  @Override
  public void count(boolean hit) {
    (hit ? hitCount : missCount).increment();
  }

  @Override
  public boolean hasRoom() {
    return !hasEvicted;
  }

  @Override
  public boolean wantsCheapValue() {
    return !hasEvicted || ++cheapValues % CHEAP_SAMPLE == 0;
  }

  @Override
  public boolean missesAgain(int table, byte[] key) {
    return misses.repeats(Key.of(table, key).hashCode());
  }

  @Override
  public void fill(int table, byte[] key, Cached value, BooleanSupplier stillCurrent) {
    // before the check of the flush, so that a later flush sees it
    if (!mayHold(table)) {
      filledTables.set(Math.floorMod(table, TABLE_SLOTS), 1);
    }
    cache
        .asMap()
        .compute(Key.of(table, key), (k, present) -> stillCurrent.getAsBoolean() ? value : present);
  }

  @Override
  public long maxBytes() {
    return maxBytes;
  }

  @Override
  public Footprint footprint() {
    return new Footprint(heldBytes(), fullBytes);
  }

  @Override
  public void limitTo(long bytes) {
    long wanted = Math.min(bytes, fullBytes);
    if (wanted > maxBytes) {
      hasEvicted = false;
    }
    while (maxBytes != wanted) {
      long next = Math.max(wanted, Math.min(maxBytes, heldBytes()) - SHRINK_BYTES);
      cache.policy().eviction().orElseThrow().setMaximum(next);
      maxBytes = next;
    }
  }

  @Override
  public boolean mayHold(int table) {
    return filledTables.get(Math.floorMod(table, TABLE_SLOTS)) != 0;
  }

  @Override
  public void replace(int table, byte[] key, Cached value) {
    // computeIfPresent would not wait for a fill of the key that is in progress
    cache.asMap().compute(Key.of(table, key), (k, present) -> present == null ? null : value);
  }

  @Override
  public void remove(int table, byte[] key) {
    cache.invalidate(Key.of(table, key));
  }

  @Override
  public void admit(Guest guest) {
    cache.put(new GuestKey(guest), OF_GUESTS);
  }

  @Override
  public void touch(Guest guest) {
    var unused = cache.asMap().get(new GuestKey(guest));
  }

  @Override
  public void release(Guest guest) {
    cache.invalidate(new GuestKey(guest));
  }

  @Override
  public Map<String, Long> statistics() {
    Map<String, Long> facts = new TreeMap<>();
    facts.put("bytes", heldBytes());
    facts.put("entries", cache.estimatedSize());
    facts.put("evictions", evictions.sum());
    facts.put("hits", hitCount.sum());
    facts.put("maxBytes", maxBytes);
    facts.put("misses", missCount.sum());
    return facts;
  }

  /** Current weight in bytes. */
  public long heldBytes() {
    return cache.policy().eviction().orElseThrow().weightedSize().orElse(0);
  }
}

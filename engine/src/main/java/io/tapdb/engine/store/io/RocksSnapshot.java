// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import io.tapdb.document.WouldBlock;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.PrefetchingScan;
import io.tapdb.engine.store.StableSnapshot;
import io.tapdb.engine.store.Tables;
import io.tapdb.invariant.io.LargeBuffers;
import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;
import org.rocksdb.Status;

/** One state of a RocksDB store. */
final class RocksSnapshot implements StableSnapshot {
  /** Longer keys and values are left to the calls that allocate arrays for them. */
  private static final int BUFFER_BYTES = 16 << 10;

  private static final int FIRST_BYTES = 256;

  /** After a value of this size a scan closes its iterator, since it may pause for long. */
  private static final int PINNED_BYTES = 1 << 20;

  private static final ThreadLocal<byte[]> BUFFERS =
      ThreadLocal.withInitial(() -> new byte[BUFFER_BYTES]);

  /** An iterator stops after so many deleted entries, so that it can be interrupted. */
  private static final int MAX_SKIPPED = 500;

  private final RocksDB db;
  private final Snapshot snapshot;
  private final ReadOptions options;
  private final LongKeys longKeys;
  private final DiskReads reads;
  private final ReadDelay delay;

  /** Its owner, and the reads on other threads. */
  private final AtomicInteger users = new AtomicInteger(1);

  /** Takes over the snapshot. */
  RocksSnapshot(
      RocksDB db, Snapshot snapshot, LongKeys longKeys, DiskReads reads, ReadDelay delay) {
    this.reads = reads;
    this.delay = delay;
    this.db = db;
    this.snapshot = snapshot;
    this.longKeys = longKeys;
    this.options = new ReadOptions().setSnapshot(snapshot);
  }

  @Override
  public OpTime flushed() {
    try {
      byte[] stored = db.get(options, RocksStableStore.FLUSHED);
      return stored == null ? OpTime.NULL : RocksStableStore.decode(stored);
    } catch (RocksDBException failure) {
      throw new StoreDamagedException(failure);
    }
  }

  @Override
  public List<Integer> tables() {
    List<Integer> tables = new ArrayList<>();
    try (RocksIterator iterator = db.newIterator(options)) {
      // everything before the first table is the store's own metadata
      iterator.seek(RocksKeys.first(1));
      while (iterator.isValid()) {
        int table = RocksKeys.table(iterator.key());
        tables.add(table);
        iterator.seek(RocksKeys.first(table + 1));
      }
      iterator.status();
    } catch (RocksDBException failure) {
      throw new StoreDamagedException(failure);
    }
    return tables;
  }

  /** RocksDB tells the length of a value only by reading it, so a long one is read twice. */
  @Override
  public byte[] get(int table, byte[] key) {
    byte[] whole = RocksKeys.key(table, key);
    byte[] buffer = BUFFERS.get();
    try {
      long begun = System.nanoTime();
      boolean delays = delay.begin();
      int length = db.get(options, whole, buffer);
      delay.end(delays);
      reads.noteLookup(System.nanoTime() - begun);
      if (length <= buffer.length) {
        return length == RocksDB.NOT_FOUND ? null : Arrays.copyOf(buffer, length);
      }
      byte[] value = LargeBuffers.allocate(length);
      var unused = db.get(options, whole, value);
      return value;
    } catch (RocksDBException failure) {
      throw new StoreDamagedException(failure);
    }
  }

  @Override
  public boolean mayHave(int table, byte[] key) {
    // RocksDB would copy a cached value of any size, and a record that is sought nearly always
    // exists
    return Tables.kind(table) == Tables.RECORDS
        || db.keyMayExist(options, RocksKeys.key(table, key), null);
  }

  @Override
  public EntryCursor scan(int table, KeyRange range, boolean reverse) {
    return new Walk(table, range, reverse, Blocks.CACHED);
  }

  @Override
  public EntryCursor scanOnce(int table, KeyRange range) {
    return new Walk(table, range, false, Blocks.NOT_CACHED);
  }

  /** Reads the block cache. */
  @Override
  public EntryCursor scanFromMemory(int table, KeyRange range, boolean reverse) {
    return new Walk(table, range, reverse, Blocks.ONLY_FROM_CACHE);
  }

  @Override
  public Optional<PrefetchingScan.Prefetcher> prefetcher() {
    return PrefetchThread.ifFree();
  }

  @Override
  public boolean isSlow() {
    return reads.areSlow();
  }

  @Override
  public boolean tryReadBeside(Runnable read) {
    users.incrementAndGet();
    boolean begun =
        reads.tryBegin(
            () -> {
              try {
                read.run();
              } finally {
                close();
              }
            });
    if (!begun) {
      close();
    }
    return begun;
  }

  @Override
  public int maxKeyLength() {
    return longKeys.maxKeyLength();
  }

  @Override
  public void close() {
    if (users.decrementAndGet() == 0) {
      options.close();
      db.releaseSnapshot(snapshot);
      snapshot.close();
    }
  }

  /** How an iterator uses the block cache. */
  private enum Blocks {
    CACHED,
    NOT_CACHED,
    ONLY_FROM_CACHE
  }

  private final class Walk implements EntryCursor {
    private final int table;
    private final boolean reverse;
    private final boolean fromMemory;
    private final Slice low;
    private final Slice high;
    private final ReadOptions bounded;
    private RocksIterator iterator;

    /** The key to come back to while the iterator is closed; otherwise null. */
    private byte[] left;

    private boolean hasBegun;
    private boolean positioned;
    private Runnable whileSkipping = () -> {};

    /** Copying through it is much faster than having the native code allocate arrays. */
    private byte[] buffer = new byte[FIRST_BYTES];

    Walk(int table, KeyRange range, boolean reverse, Blocks blocks) {
      this.fromMemory = blocks == Blocks.ONLY_FROM_CACHE;
      this.table = table;
      this.reverse = reverse;
      this.low = new Slice(RocksKeys.low(table, range));
      this.high = new Slice(RocksKeys.high(table, range));
      this.bounded =
          new ReadOptions()
              .setSnapshot(snapshot)
              .setMaxSkippableInternalKeys(MAX_SKIPPED)
              .setIterateLowerBound(low)
              .setIterateUpperBound(high);
      if (blocks == Blocks.NOT_CACHED) {
        bounded.setFillCache(false);
      }
      if (fromMemory) {
        // closing the last iterator over replaced files would delete them on this thread
        bounded.setReadTier(ReadTier.BLOCK_CACHE_TIER).setBackgroundPurgeOnIteratorCleanup(true);
      }
      this.iterator = db.newIterator(bounded);
    }

    @Override
    public boolean next() {
      boolean delays = delay.begin();
      if (left != null) {
        stepFromLeft();
      } else if (!positioned) {
        step();
      }
      // stepping an iterator without an entry is undefined: at its end, or after an interruption
      positioned = true;
      boolean found = iterator.isValid() || skipDeleted();
      positioned = !found;
      delay.end(delays);
      return found;
    }

    private void stepFromLeft() {
      if (reverse) {
        comeBack();
        step();
      } else {
        // this spares the block of that key
        byte[] after = Arrays.copyOf(left, left.length + 1);
        reopen();
        iterator.seek(after);
      }
    }

    private void step() {
      if (hasBegun && reverse) {
        iterator.prev();
      } else if (hasBegun) {
        iterator.next();
      } else if (reverse) {
        iterator.seekToLast();
      } else {
        iterator.seekToFirst();
      }
      hasBegun = true;
    }

    /** Goes on from where the iterator has stopped, if it has; false at the end of the range. */
    private boolean skipDeleted() {
      while (hasStopped()) {
        requireTime();
        // an iterator that has stopped shows the key to go on from, which may have a value
        byte[] at = iterator.key();
        whileSkipping.run();
        if (reverse) {
          iterator.seekForPrev(at);
        } else {
          iterator.seek(at);
        }
        if (iterator.isValid()) {
          return true;
        }
      }
      return false;
    }

    private void requireTime() {
      if (fromMemory) {
        throw WouldBlock.INSTANCE;
      }
    }

    /**
     * Whether an iterator without an entry has met too many deleted ones, or a block that it may
     * not read, rather than its end.
     */
    private boolean hasStopped() {
      try {
        iterator.status();
        return false;
      } catch (RocksDBException failure) {
        if (failure.getStatus() != null
            && failure.getStatus().getCode() == Status.Code.Incomplete) {
          return true;
        }
        throw new StoreDamagedException(failure);
      }
    }

    @Override
    public void whileSkipping(Runnable check) {
      whileSkipping = check;
    }

    @Override
    public byte[] key() {
      if (left != null) {
        return RocksKeys.withoutPrefix(left);
      }
      int length = iterator.key(buffer);
      return fitted(length)
          ? Arrays.copyOfRange(buffer, RocksKeys.PREFIX, length)
          : RocksKeys.withoutPrefix(LargeBuffers.take(length, iterator::key));
    }

    @Override
    public byte[] value() {
      comeBack();
      int length = iterator.value(buffer);
      if (fitted(length)) {
        return Arrays.copyOf(buffer, length);
      }
      byte[] value = LargeBuffers.take(length, this::leave, () -> comeBack().value());
      if (length >= PINNED_BYTES) {
        leave();
      }
      return value;
    }

    /** Frees the blocks that the iterator pins in native memory, each as large as its values. */
    private void leave() {
      left = iterator.key();
      iterator.close();
    }

    private void reopen() {
      if (left != null) {
        iterator = db.newIterator(bounded);
        left = null;
      }
    }

    private RocksIterator comeBack() {
      byte[] key = left;
      if (key != null) {
        reopen();
        if (reverse) {
          iterator.seekForPrev(key);
        } else {
          iterator.seek(key);
        }
        // many newer versions may stop the seek; if going on throws, it stays without an entry
        positioned = true;
        if (!iterator.isValid() && !skipDeleted()) {
          throw new IllegalStateException("a key has vanished from a snapshot");
        }
        positioned = false;
      }
      return iterator;
    }

    /** Whether the buffer has taken all bytes; if not, it grows for the next ones. */
    private boolean fitted(int length) {
      boolean fitted = length <= buffer.length;
      if (length > BUFFER_BYTES) {
        requireTime();
      } else if (!fitted) {
        buffer = new byte[Math.min(2 * length, BUFFER_BYTES)];
      }
      return fitted;
    }

    @Override
    public void seek(byte[] bound) {
      reopen();
      byte[] target = RocksKeys.key(table, bound);
      boolean delays = delay.begin();
      if (reverse) {
        // the last entry before the bound, which is exclusive
        iterator.seekForPrev(target);
        if (iterator.isValid() && Arrays.equals(iterator.key(), target)) {
          iterator.prev();
        }
      } else {
        iterator.seek(target);
      }
      delay.end(delays);
      hasBegun = true;
      positioned = true;
    }

    @Override
    public void close() {
      iterator.close();
      bounded.close();
      low.close();
      high.close();
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import io.tapdb.oplog.EntriesDroppedException;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.port.Workers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Tails the oplog once for all change streams and other readers, and caches the newest entries in
 * memory. It reads only stable entries, which can never be rolled back, and is idle while no reader
 * is open. Thread-safe.
 */
public final class OplogTail {
  private static final long MAX_BYTES = 4 << 20;

  /** After this many entries, waiters are notified and the worker yields. */
  private static final int ROUND = 1024;

  private final NodeData data;
  private final Supplier<OpTime> stable;
  private final Workers workers;
  private final NavigableMap<Long, StableEntry> window =
      new ConcurrentSkipListMap<>(Long::compareUnsigned);

  /** The number of pending requests to read; it ensures that only one worker reads at a time. */
  private final AtomicInteger due = new AtomicInteger();

  private final ScopeWaiters waiters = new ScopeWaiters();
  private final LargeEntries largeEntries = new LargeEntries();
  private final Runnable onDurable = this::moved;
  private volatile Runnable onRead = () -> {};
  private boolean standalone;
  private int readers;
  private long bytes;

  /** Reads the entries after {@link #last}; null while nobody watches. */
  private volatile DiskEntries source;

  /** All entries after this timestamp, up to {@link #last}, are in the window. */
  private volatile long from;

  private volatile long last;

  /**
   * The tail of a node's oplog; {@link #moved} has to be called.
   *
   * @param stable the newest entry that can never be rolled back
   */
  OplogTail(NodeData data, Supplier<OpTime> stable, Workers workers) {
    this.data = data;
    this.stable = stable;
    this.workers = workers;
  }

  /** The tail of a node without other members: what is durable there is stable. */
  static OplogTail ofStandalone(NodeData data, Workers workers) {
    OplogTail tail = new OplogTail(data, () -> data.oplog().durable(), workers);
    tail.standalone = true;
    return tail;
  }

  /** Must be called whenever the stable optime may have advanced; on any thread. */
  public void moved() {
    if (source != null && stable() != last) {
      readSoon();
    }
  }

  private void readSoon() {
    if (due.getAndIncrement() == 0) {
      workers.execute(this::advance);
    }
  }

  private void advance() {
    int asked = due.get();
    var unused = data.use(this::read);
    endRound().forEach(Runnable::run);
    onRead.run();
    if (due.addAndGet(-asked) > 0) {
      workers.execute(this::advance);
    }
  }

  private synchronized List<Runnable> endRound() {
    return waiters.endRound();
  }

  private void read() {
    DiskEntries entries = source;
    if (entries == null) {
      return;
    }
    try {
      if (entries.isOf(data.oplog())) {
        readRound(entries);
      } else {
        restart();
      }
    } catch (EntriesDroppedException dropped) {
      restart();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    if (standalone) {
      data.waiters().forget(onDurable);
      data.waiters().await(new OpTime(last + 1, 0), onDurable);
    }
  }

  private void readRound(DiskEntries entries) throws IOException {
    long upTo = stable();
    for (int i = 0; i < ROUND; i++) {
      StableEntry next = entries.next(upTo);
      if (next == null || !add(next, entries)) {
        return;
      }
    }
    readSoon();
  }

  /** Restarts at the stable optime. Readers get earlier entries from disk, if they still exist. */
  private synchronized void restart() {
    if (readers == 0) {
      return;
    }
    waiters.callAll(last);
    last = stable();
    from = last;
    window.clear();
    bytes = 0;
    source = new DiskEntries(data.oplog(), last, DiskEntries.Loader.WHOLE);
    // more may have become stable while there was no source
    readSoon();
  }

  /** Returns false if the source has been replaced while it read the entry. */
  private synchronized boolean add(StableEntry entry, DiskEntries origin) {
    if (origin != source) {
      return false;
    }
    waiters.offer(entry, last);
    last = entry.opTime().timestamp();
    window.put(last, entry);
    bytes += entry.entry().length();
    while (bytes > MAX_BYTES && window.size() > 1) {
      // readers check this after they have taken an entry
      from = window.firstKey();
      bytes -= window.pollFirstEntry().getValue().entry().length();
    }
    return true;
  }

  /**
   * Calls back once when a stable entry may have a wanted change in the scope.
   *
   * @param wanted must be fast, and runs on any thread
   */
  synchronized ScopeWaiters.Waiter await(
      StreamScope scope, Predicate<Change> wanted, Runnable callback) {
    return waiters.add(scope, wanted, callback);
  }

  /**
   * Removes a waiter.
   *
   * @return the timestamp up to which there was nothing for it since it was registered
   */
  synchronized long forget(ScopeWaiters.Waiter waiter) {
    return waiters.remove(waiter, last);
  }

  /** The newest entry that can never be rolled back. */
  long stable() {
    return stable.get().timestamp();
  }

  /** The optime of the newest entry that can never be rolled back. */
  public OpTime stableEntry() {
    return stable.get();
  }

  /** Sets what is called whenever more entries may be readable; it must be fast. */
  public void onRead(Runnable listener) {
    onRead = listener;
  }

  /**
   * Begins to read after a timestamp. The reader is used by one thread at a time, inside {@link
   * NodeData#use}, and must be closed.
   */
  public Reader open(long timestamp) {
    return open(timestamp, DiskEntries.Loader.WHOLE);
  }

  /** The same for a stream, which may get large entries outside its scope without their content. */
  Reader open(long timestamp, StreamScope scope) {
    return open(timestamp, cursor -> largeEntries.read(cursor, scope));
  }

  private synchronized Reader open(long timestamp, DiskEntries.Loader loader) {
    readers++;
    if (source == null || !source.isOf(data.oplog())) {
      restart();
    }
    return new Reader(timestamp, loader);
  }

  private synchronized void closed() {
    readers--;
    if (readers == 0) {
      source = null;
      window.clear();
    }
  }

  /** Reads stable entries in order: from memory if they are there, otherwise from disk. */
  public final class Reader implements AutoCloseable {
    private final DiskEntries.Loader loader;
    private long at;
    private long demanded;
    private DiskEntries own;
    private boolean closed;

    private Reader(long timestamp, DiskEntries.Loader loader) {
      this.loader = loader;
      this.at = timestamp;
    }

    /** The timestamp of the last entry that was read. */
    public long at() {
      return at;
    }

    /** Has {@link #next} return all that is stable now, even before the tail has read it. */
    void demandStable() {
      demanded = stable();
    }

    /** Continues after a later timestamp, up to which there is nothing of interest. */
    public void skipTo(long timestamp) {
      if (Long.compareUnsigned(timestamp, at) > 0) {
        at = timestamp;
        own = null;
      }
    }

    /**
     * The next entry, null if it is not stable yet.
     *
     * @throws EntriesDroppedException if it is no longer in the oplog
     */
    public StableEntry next() throws IOException {
      Map.Entry<Long, StableEntry> next = window.higherEntry(at);
      boolean isAhead = next == null && Long.compareUnsigned(at, demanded) < 0;
      if (Long.compareUnsigned(from, at) <= 0 && !isAhead) {
        own = null;
        if (next == null) {
          return null;
        }
        at = next.getKey();
        return next.getValue();
      }
      if (own == null || !own.isOf(data.oplog())) {
        own = new DiskEntries(data.oplog(), at, loader);
      }
      StableEntry read = own.next(stable());
      if (read != null) {
        at = read.opTime().timestamp();
      }
      return read;
    }

    /** Whether the tail has the last entry in memory. */
    boolean isInWindow() {
      return window.containsKey(at);
    }

    /** Steps back before the last entry. */
    void unread() {
      at--;
      own = null;
    }

    /** Frees its buffer for files before a pause. */
    public void detach() {
      own = null;
    }

    @Override
    public void close() {
      if (!closed) {
        closed = true;
        closed();
      }
    }
  }
}

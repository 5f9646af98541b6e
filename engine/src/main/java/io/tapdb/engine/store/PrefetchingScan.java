// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.document.WouldBlock;
import io.tapdb.document.bson.ByteRanges;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A forward scan of records that gets a second thread once it has proved to be long. Reading a
 * record from a file costs several times as much as testing it, so the two take turns in the range:
 * while the scan reads up to the next {@link Stretch}, its prefetcher reads that stretch into
 * memory.
 *
 * <p>The scan's own cursor covers the whole range, and only skips what a stretch has. So whatever
 * the prefetcher leaves undone, because it is late or meets large, deleted or damaged records, the
 * scan does as if it were alone. It waits for the prefetcher only to dismiss it, so on a busy
 * machine it just gets less help.
 */
public final class PrefetchingScan implements EntryCursor {
  /** A millisecond or two of reading, so that waking the thread costs little. */
  public static final int STRETCH_BYTES = 1 << 20;

  /** A scan is long when it has read the records of so many stretches without a seek. */
  private static final int LONG_STRETCHES = 4;

  /** What a record takes in a stretch, beside its value. */
  private static final int RECORD_BYTES = 80;

  /** A thread that serves one scan until it is closed. */
  public interface Prefetcher extends Executor, AutoCloseable {
    /** Returns when its work has ended. */
    @Override
    void close();
  }

  private final EntryCursor own;
  private final Supplier<Optional<Prefetcher>> prefetchers;
  private final BiConsumer<KeyRange, Consumer<EntryCursor>> lender;

  /** The number of ids in a stretch. A scan holds two, each of at most twice the usual size. */
  private final long stretchIds;

  /** The first id after the range; ids with the highest bit set get no help. */
  private final long end;

  private Prefetcher prefetcher;
  private long readAlone;

  /** With the prefetcher, and not reached yet; or null. */
  private Stretch ahead;

  /** The stretch whose records it returns now, or null. */
  private Stretch reached;

  private byte[] key;
  private byte[] value;

  /**
   * Takes over a cursor over a range of a collection, whose bounds are keys of records.
   *
   * @param prefetchers has none while all are taken
   * @param lender lends a forward cursor over a range of the same state, unless that is closed
   */
  PrefetchingScan(
      EntryCursor own,
      KeyRange range,
      CollectionTotals totals,
      Supplier<Optional<Prefetcher>> prefetchers,
      BiConsumer<KeyRange, Consumer<EntryCursor>> lender) {
    this.own = own;
    this.prefetchers = prefetchers;
    this.lender = lender;
    long size = totals.bytes() / Math.max(1, totals.records()) + RECORD_BYTES;
    this.stretchIds = Math.max(1, STRETCH_BYTES / size);
    long high = range.high() == null ? -1 : Tables.recordId(range.high());
    this.end = high < 0 ? Long.MAX_VALUE : high;
  }

  @Override
  public boolean next() {
    if (reached != null && reached.entries.isEmpty()) {
      own.seek(Tables.recordKey(reached.high));
      reached = null;
    }
    if (reached == null && !nextOfOwn()) {
      dismissPrefetcher();
      return false;
    }
    key = reached == null ? key : reached.entries.remove();
    value =
        reached != null ? reached.entries.remove() : own.deferred() == null ? own.value() : null;
    return true;
  }

  /** At a stretch, it takes what the prefetcher has read so far, and asks for the next one. */
  private boolean nextOfOwn() {
    if (!own.next()) {
      return false;
    }
    key = own.key();
    long id = Tables.recordId(key);
    if (ahead == null && ++readAlone >= LONG_STRETCHES * stretchIds) {
      askAfter(id + 1);
    } else if (ahead != null && Long.compareUnsigned(id, ahead.low) >= 0) {
      ahead.stop();
      reached = ahead.entries.isEmpty() ? null : ahead;
      askAfter(reached == null ? 0 : reached.high);
    }
    return true;
  }

  /** The scan reads half a stretch before the next one, since it also has to process both. */
  private void askAfter(long from) {
    ahead = null;
    readAlone = 0;
    // it must end within the range, since the own cursor seeks there
    if (from > 0 && stretchIds > 1 && stretchIds < (end - from) / 2) {
      prefetcher = prefetcher == null ? prefetchers.get().orElse(null) : prefetcher;
      if (prefetcher != null) {
        ahead = new Stretch(from + stretchIds / 2);
        prefetcher.execute(ahead);
      }
    }
  }

  @Override
  public byte[] key() {
    return key;
  }

  @Override
  public byte[] value() {
    return value == null ? own.value() : value;
  }

  @Override
  public void deferValues() {
    own.deferValues();
  }

  @Override
  public ByteRanges deferred() {
    return value == null ? own.deferred() : null;
  }

  @Override
  public void seek(byte[] bound) {
    dismissPrefetcher();
    own.seek(bound);
  }

  private void dismissPrefetcher() {
    if (ahead != null) {
      ahead.stop();
    }
    if (prefetcher != null) {
      prefetcher.close();
    }
    prefetcher = null;
    ahead = null;
    reached = null;
    readAlone = 0;
  }

  @Override
  public void whileSkipping(Runnable check) {
    own.whileSkipping(check);
  }

  @Override
  public void close() {
    dismissPrefetcher();
    own.close();
  }

  /** All records from one id to before another; the scan uses it only after it has stopped it. */
  private final class Stretch implements Runnable {
    final long low;

    /** Keys and values in turn. */
    final Queue<byte[]> entries = new ArrayDeque<>();

    long high;
    private long bytes;
    private volatile boolean isStopped;

    Stretch(long low) {
      this.low = low;
    }

    @Override
    public void run() {
      KeyRange range = new KeyRange(Tables.recordKey(low), Tables.recordKey(low + stretchIds));
      try {
        lender.accept(range, this::addAll);
      } catch (RuntimeException leftToTheScan) {
        // it ends after its last record; the scan meets the same there, and can be interrupted
      }
    }

    private void addAll(EntryCursor records) {
      records.whileSkipping(WouldBlock.RAISE);
      boolean takesMore = !isStopped;
      while (takesMore && records.next()) {
        takesMore = add(records.key(), records.value());
      }
    }

    private synchronized boolean add(byte[] recordKey, byte[] record) {
      bytes += record.length + RECORD_BYTES;
      if (isStopped || bytes > 2L * STRETCH_BYTES) {
        return false;
      }
      entries.add(recordKey);
      entries.add(record);
      high = Tables.recordId(recordKey) + 1;
      return true;
    }

    /** Afterwards it does not change. */
    synchronized void stop() {
      isStopped = true;
    }
  }
}

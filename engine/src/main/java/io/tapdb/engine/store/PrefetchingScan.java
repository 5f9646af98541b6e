// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import io.tapdb.document.WouldBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
  /** A scan is long when it has read so many times the size of a stretch without a seek. */
  private static final int LONG_STRETCHES = 4;

  /** What a record takes in a stretch, beside its value. */
  private static final int RECORD_BYTES = 80;

  /** A thread that serves one scan until it is closed. */
  public interface Prefetcher extends Executor, AutoCloseable {
    /** Returns when its work has ended. */
    @Override
    void close();
  }

  /**
   * What the prefetcher of a scan needs.
   *
   * @param prefetchers has none while all are taken
   * @param cursors lends a forward cursor over a range of the same state, unless that is closed
   * @param stretchBytes the usual size of a stretch; a scan holds two, each at most twice as large
   */
  public record Prefetch(
      Supplier<Optional<Prefetcher>> prefetchers,
      BiConsumer<KeyRange, Consumer<EntryCursor>> cursors,
      int stretchBytes) {}

  private final EntryCursor own;
  private final Prefetch prefetch;

  /** The first id after the range; ids with the highest bit set get no help. */
  private final long end;

  private Prefetcher prefetcher;

  /** What it has read alone since {@link #firstId}. */
  private long bytes;

  private long firstId;

  /** With the prefetcher, and not reached yet; or null. */
  private Stretch ahead;

  /** The stretch whose records it returns now, or null. */
  private Stretch reached;

  private int returned;
  private byte[] key;
  private byte[] value;

  /** Takes over a cursor over a range whose bounds are keys of records. */
  public PrefetchingScan(EntryCursor own, KeyRange range, Prefetch prefetch) {
    this.own = own;
    this.prefetch = prefetch;
    long high = range.high() == null ? -1 : Tables.recordId(range.high());
    this.end = high < 0 ? Long.MAX_VALUE : high;
  }

  @Override
  public boolean next() {
    if (reached != null) {
      if (nextOfStretch()) {
        return true;
      }
      own.seek(Tables.recordKey(reached.high));
      reached = null;
    }
    if (!own.next()) {
      dismissPrefetcher();
      return false;
    }
    key = own.key();
    long id = Tables.recordId(key);
    if (ahead != null && Long.compareUnsigned(id, ahead.low) >= 0 && reachStretch()) {
      return nextOfStretch();
    }
    value = own.value();
    if (ahead == null) {
      countAlone(id);
    }
    return true;
  }

  private boolean nextOfStretch() {
    if (returned == reached.keys.size()) {
      return false;
    }
    key = reached.keys.get(returned);
    value = reached.values.get(returned++);
    return true;
  }

  /**
   * Takes what the prefetcher has read so far, and asks for the next one; false if it has no
   * records.
   */
  private boolean reachStretch() {
    Stretch stretch = ahead;
    ahead = null;
    stretch.stop();
    if (stretch.keys.isEmpty()) {
      return false;
    }
    reached = stretch;
    returned = 0;
    askAfter(stretch.high, stretch.high - stretch.low, stretch.bytes);
    return true;
  }

  private void countAlone(long id) {
    firstId = bytes == 0 ? id : firstId;
    bytes += value.length + RECORD_BYTES;
    if (bytes >= (long) LONG_STRETCHES * prefetch.stretchBytes()) {
      askAfter(id + 1, id + 1 - firstId, bytes);
      bytes = 0;
    }
  }

  /**
   * Gives the prefetcher a stretch, guessing its size from so many ids that had so many bytes. The
   * scan reads half as much before it, since it also has to process both.
   */
  private void askAfter(long from, long ids, long bytesOfIds) {
    long length = (long) (ids * Math.min(2, (double) prefetch.stretchBytes() / bytesOfIds));
    // it must end within the range, since the own cursor seeks there
    if (from > 0 && length > 1 && length < (end - from) / 2) {
      prefetcher = prefetcher == null ? prefetch.prefetchers().get().orElse(null) : prefetcher;
      if (prefetcher != null) {
        ahead = new Stretch(from + length / 2, length);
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
    return value;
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
    bytes = 0;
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
    final List<byte[]> keys = new ArrayList<>();
    final List<byte[]> values = new ArrayList<>();
    long high;
    long bytes;
    private final long plannedHigh;
    private volatile boolean isStopped;

    Stretch(long low, long length) {
      this.low = low;
      this.high = low;
      this.plannedHigh = low + length;
    }

    @Override
    public void run() {
      if (isStopped) {
        return;
      }
      KeyRange range = new KeyRange(Tables.recordKey(low), Tables.recordKey(plannedHigh));
      try {
        prefetch.cursors().accept(range, this::addAll);
      } catch (RuntimeException leftToTheScan) {
        // it ends after its last record; the scan meets the same there, and can be interrupted
      }
    }

    private void addAll(EntryCursor records) {
      records.whileSkipping(WouldBlock.RAISE);
      while (records.next()) {
        if (!add(records.key(), records.value())) {
          return;
        }
      }
      complete();
    }

    private synchronized boolean add(byte[] recordKey, byte[] record) {
      if (isStopped || bytes + record.length + RECORD_BYTES > 2L * prefetch.stretchBytes()) {
        return false;
      }
      keys.add(recordKey);
      values.add(record);
      bytes += record.length + RECORD_BYTES;
      high = Tables.recordId(recordKey) + 1;
      return true;
    }

    private synchronized void complete() {
      high = isStopped ? high : plannedHigh;
    }

    /** Afterwards it does not change. */
    synchronized void stop() {
      isStopped = true;
    }
  }
}

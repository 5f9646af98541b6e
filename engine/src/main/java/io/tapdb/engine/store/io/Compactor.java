// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import io.tapdb.engine.store.Compaction;
import io.tapdb.engine.store.KeyRange;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * The thread that gives disk space back: on request, and by itself where a {@link CompactionPlan}
 * finds it worthwhile. RocksDB compacts a level when it is full. Tombstones are tiny and inserts go
 * straight to the last level, so it would keep what is deleted forever, on a busy node too.
 *
 * <p>By itself it follows one key of a file down through the levels. The file's whole range may
 * span other tables, which would be rewritten for nothing. Under load it works at most half of the
 * time, because RocksDB's own compactions need the same threads.
 */
final class Compactor implements AutoCloseable {
  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** A flush of this size means load. */
  private static final long LOAD_BYTES = 4L << 20;

  /** For so many looks such a flush counts, and so many are left out after a failure. */
  private static final int LOOKS_OF_REST = 7;

  /** A look ends after so many plans, so that it ends under steady load too. */
  private static final int ROUNDS_PER_LOOK = 256;

  /** Dropped tables are worth a compaction from this size on, or from a tenth of the store. */
  private static final long DROPPED_BYTES = 16L << 20;

  private final RocksDB db;
  private final Garbage garbage;
  private final LongSupplier freeBytes;
  private final Thread thread;
  private final AtomicInteger busy = new AtomicInteger();
  private final AtomicInteger rest = new AtomicInteger();

  /** What is dropped but still on disk; an earlier process may have left any amount. */
  private final AtomicLong droppedBytes = new AtomicLong(DROPPED_BYTES);

  private final Deque<Job> requests = new ArrayDeque<>();
  private Runnable afterEach;
  private Job running;
  private boolean ended;

  /** What the last look that found nothing has seen, and the last write before the last look. */
  private List<Object> settled = List.of();

  private long lastWrite;

  Compactor(RocksDB db, Garbage garbage, LongSupplier freeBytes) {
    this.freeBytes = freeBytes;
    this.db = db;
    this.garbage = garbage;
    this.thread = Thread.ofPlatform().name("compactor").daemon().unstarted(this::run);
  }

  /** Starts the thread, which also runs that task after each request, and every few seconds. */
  void start(Runnable afterEach) {
    this.afterEach = afterEach;
    thread.start();
  }

  void noteFlushed(long bytes) {
    if (bytes >= LOAD_BYTES) {
      busy.set(LOOKS_OF_REST);
    }
  }

  void noteDropped(long bytes) {
    droppedBytes.addAndGet(bytes);
  }

  /** Rewrites these ranges of RocksDB's keys, after those that were requested before. */
  synchronized Compaction request(List<KeyRange> ranges) {
    Job job = new Job(ranges, true);
    if (ended) {
      job.cancel();
      return job;
    }
    requests.add(job);
    if (running != null && !running.requested) {
      running.cancel();
    }
    notifyAll();
    return job;
  }

  private void run() {
    try {
      while (await(LOOK_NANOS)) {
        Job next = nextRequest();
        if (next != null) {
          next.run();
        } else if (rest.getAndUpdate(looks -> Math.max(0, looks - 1)) == 0) {
          look();
        }
        busy.updateAndGet(looks -> Math.max(0, looks - 1));
        afterEach.run();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      // no request may wait for a thread that has died
      end();
    }
  }

  /** Waits for that long, or for a request; false at the end. */
  private synchronized boolean await(long nanos) throws InterruptedException {
    long until = System.nanoTime() + nanos;
    long left = nanos;
    while (!ended && requests.isEmpty() && left > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, left);
      left = until - System.nanoTime();
    }
    return !ended;
  }

  private synchronized Job nextRequest() {
    return requests.poll();
  }

  /** Compacts what is worth it, unless a request or the end cancels its job. */
  void look() {
    try {
      flushIdleDeletes();
      Set<String> followed = new HashSet<>();
      for (int round = 0; round < ROUNDS_PER_LOOK; round++) {
        List<SstFile> plan = plan(followed);
        if (plan.isEmpty()) {
          return;
        }
        for (SstFile file : plan) {
          followed.add(file.name());
          if (!follow(file.first())) {
            rest.set(LOOKS_OF_REST);
            return;
          }
        }
      }
    } catch (RocksDBException failure) {
      // the next flush meets the same disk, and reports it
      rest.set(LOOKS_OF_REST);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** False if the compaction has failed or was cancelled. */
  private boolean follow(byte[] key) throws InterruptedException {
    long begun = System.nanoTime();
    Job job = new Job(List.of(new KeyRange(key, key)), false);
    job.run();
    return job.failure == null && (busy.get() == 0 || await(System.nanoTime() - begun));
  }

  /** Only the local store has any: it writes through RocksDB's memtable. */
  private void flushIdleDeletes() throws RocksDBException {
    long before = lastWrite;
    lastWrite = db.getLatestSequenceNumber();
    if (lastWrite == before && db.getLongProperty("rocksdb.num-deletes-active-mem-table") > 0) {
      try (FlushOptions wait = new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true)) {
        db.flush(wait);
      }
    }
  }

  /** A file whose compaction did not help is not followed again in this state. */
  private List<SstFile> plan(Set<String> followed) throws RocksDBException {
    long dropped = droppedBytes.get();
    long total = db.getLongProperty("rocksdb.live-sst-files-size");
    CompactionPlan.Moment now =
        new CompactionPlan.Moment(
            Garbage.oldestRead(db),
            dropped >= Math.min(DROPPED_BYTES, total / 10) ? dropped : 0,
            busy.get() > 0,
            // only a large change of the room is worth another look
            Long.highestOneBit(freeBytes.getAsLong()));
    List<Object> state = List.of(db.getLongProperty("rocksdb.current-super-version-number"), now);
    if (state.equals(settled)) {
      return List.of();
    }
    List<SstFile> plan =
        garbage.worthCompacting(now).stream()
            .filter(file -> !followed.contains(file.name()))
            .toList();
    if (plan.isEmpty()) {
      settled = state;
      if (dropped > 0 && !garbage.hasDrops()) {
        droppedBytes.addAndGet(-dropped);
      }
    }
    return plan;
  }

  /** Cancels all compactions, and begins no more. */
  synchronized void end() {
    ended = true;
    requests.forEach(Job::cancel);
    if (running != null) {
      running.cancel();
    }
    notifyAll();
  }

  /** Returns only when the thread has left RocksDB, which is closed next. */
  @Override
  public void close() {
    end();
    if (thread.isAlive()) {
      // it may wait behind a compaction or a flush of RocksDB's own
      db.cancelAllBackgroundWork(false);
    }
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private final class Job implements Compaction {
    private final List<KeyRange> ranges;
    private final boolean requested;
    private volatile IOException failure;
    private volatile boolean done;

    /** Null unless it runs; guarded by the compactor. */
    private CompactRangeOptions options;

    Job(List<KeyRange> ranges, boolean requested) {
      this.ranges = ranges;
      this.requested = requested;
    }

    void run() {
      try (CompactRangeOptions all = new CompactRangeOptions()) {
        // the flag must be in place before RocksDB reads the options
        all.setCanceled(false)
            .setExclusiveManualCompaction(false)
            .setAllowWriteStall(true)
            .setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized);
        begin(all);
        try {
          for (int i = 0; i < ranges.size() && failure == null; i++) {
            db.compactRange(null, ranges.get(i).low(), ranges.get(i).high(), all);
          }
        } finally {
          leave();
        }
      } catch (RocksDBException refused) {
        failure = failure == null ? RocksKeys.toIoException(refused) : failure;
      }
      done = true;
    }

    private void begin(CompactRangeOptions with) {
      synchronized (Compactor.this) {
        options = with;
        running = this;
        if (ended || (!requested && !requests.isEmpty())) {
          cancel();
        }
      }
    }

    private void leave() {
      synchronized (Compactor.this) {
        options = null;
        running = null;
      }
    }

    @Override
    public boolean isDone() throws IOException {
      boolean over = done;
      if (failure != null) {
        throw failure;
      }
      return over;
    }

    @Override
    public void cancel() {
      synchronized (Compactor.this) {
        if (!done) {
          failure = new IOException("the compaction was cancelled");
        }
        if (options != null) {
          options.setCanceled(true);
        }
      }
    }
  }
}

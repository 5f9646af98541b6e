// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.oplog.EntriesDroppedException;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.OplogCursor;
import io.tapdb.replica.data.Damage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Reads the local oplog in batches from a position on: from memory if the entries are still there,
 * otherwise from disk. Confined to the executor to which it reports; only the disk is read
 * elsewhere.
 */
final class OplogReader {
  private final LocalOplog log;
  private final Executor workers;
  private final Executor home;
  private OpTime at;
  private OplogCursor cursor;
  private boolean reading;
  private boolean prompt;
  private boolean closed;

  /** The size of a batch. */
  record Portion(int count, long bytes) {}

  /** Receives the entries. */
  interface Taker {
    /** The next entries; there may be more. */
    void taken(List<RawEntry> entries);

    /** The next entries are no longer in the oplog, or cannot be read. */
    void lost(IOException why);
  }

  OplogReader(LocalOplog log, OpTime at, Executor workers, Executor home) {
    this.log = log;
    this.at = at;
    this.workers = workers;
    this.home = home;
  }

  /** The last entry that was read. */
  OpTime at() {
    return at;
  }

  /** Whether it is waiting for the disk. */
  boolean isReading() {
    return reading;
  }

  /** Whether it is calling the listener from within {@link #take}. */
  boolean isPrompt() {
    return prompt;
  }

  /** Discards a read in progress, whose callback will not be called. */
  void close() {
    closed = true;
  }

  /**
   * Reads the next entries, now or when the disk has been read. Does nothing if there are none, or
   * if a read is in progress.
   */
  void take(Portion portion, Taker taker) {
    if (reading || closed) {
      return;
    }
    List<RawEntry> found = log.recent().after(at, portion.count(), portion.bytes());
    if (found == null) {
      reading = true;
      workers.execute(() -> readFromDisk(portion, taker));
    } else if (!found.isEmpty()) {
      cursor = null;
      prompt = true;
      hand(found, taker);
      prompt = false;
    }
  }

  private void hand(List<RawEntry> found, Taker taker) {
    at = found.getLast().opTime();
    taker.taken(found);
  }

  private void readFromDisk(Portion portion, Taker taker) {
    boolean open = log.data().use(() -> readNow(portion, found -> taken(found, taker), taker));
    if (!open) {
      home.execute(() -> reading = false);
    }
  }

  private void readNow(Portion portion, Consumer<List<RawEntry>> found, Taker taker) {
    try {
      List<RawEntry> entries = read(portion);
      home.execute(() -> found.accept(entries));
    } catch (IOException failed) {
      log.data().damage().met(failed, Damage.Notice.READ);
      home.execute(
          () -> {
            reading = false;
            if (!closed) {
              taker.lost(failed);
            }
          });
    }
  }

  private void taken(List<RawEntry> entries, Taker taker) {
    reading = false;
    if (!closed && !entries.isEmpty()) {
      hand(entries, taker);
    }
  }

  private List<RawEntry> read(Portion portion) throws IOException {
    if (cursor == null) {
      requireKept();
      cursor = log.data().oplog().after(at);
    }
    List<RawEntry> entries = new ArrayList<>();
    long bytes = 0;
    while (entries.size() < portion.count() && bytes < portion.bytes() && cursor.next()) {
      entries.add(new RawEntry(cursor.opTime(), cursor.entry()));
      bytes += cursor.entryBytes();
    }
    return entries;
  }

  /** An oplog cursor skips a gap before the first kept entry without an error. */
  private void requireKept() throws IOException {
    boolean fromStart = at.equals(OpTime.NULL) && log.data().oplog().hasFullHistory();
    if (!fromStart && !log.data().oplog().has(at)) {
      throw new EntriesDroppedException(
          "the oplog now begins with entry "
              + log.data().oplog().first()
              + "; those after "
              + at
              + " have been dropped");
    }
  }
}

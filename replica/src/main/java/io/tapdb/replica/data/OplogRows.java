// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.QueryMemory;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.invariant.io.LargeBuffers;
import io.tapdb.oplog.EntriesDroppedException;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.oplog.OplogCursor;
import io.tapdb.oplog.UnreadableFileException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/** Reads oplog entries as documents, forwards or backwards. */
public abstract class OplogRows implements Rows {
  final Oplog oplog;
  final OplogBounds bounds;
  final Operation operation;
  final QueryMemory.Part memory;

  OplogRows(Oplog oplog, OplogBounds bounds, Operation operation) {
    this.oplog = oplog;
    this.bounds = bounds;
    this.operation = operation;
    this.memory = operation.queryMemory().part("the entries of the oplog that a query reads");
  }

  /** Entries from old to new; more may follow after the last one. */
  public static Rows forward(Oplog oplog, OplogBounds bounds, Operation operation) {
    return new Forward(oplog, bounds, operation);
  }

  /** Entries from new to old. */
  public static Rows backward(Oplog oplog, OplogBounds bounds, Operation operation) {
    return new Backward(oplog, bounds, operation);
  }

  /** A row that has been read, or that of a large entry, which is made only when it is due. */
  interface Row {
    Doc get() throws IOException;
  }

  /** Adds the rows of the entry that the cursor is at, and returns how many bytes they keep. */
  final long addRows(OplogCursor at, Collection<Row> rows) throws IOException {
    List<Doc> shown = ShownEntries.of(at.entry());
    if (at.entryBytes() < LargeBuffers.MIN_BYTES) {
      shown.forEach(row -> rows.add(() -> row));
      return at.entryBytes();
    }
    OpTime opTime = at.opTime();
    IntStream.range(0, shown.size()).forEach(index -> rows.add(() -> rowOf(opTime, index)));
    return 0;
  }

  private Doc rowOf(OpTime opTime, int index) throws IOException {
    byte[] entry = oplog.entry(opTime);
    if (entry == null) {
      throw lost();
    }
    return ShownEntries.of(entry).get(index);
  }

  abstract Doc read() throws IOException;

  /** The newest entry that this reader no longer needs. */
  abstract long position();

  @Override
  public final Doc next() {
    try {
      return read();
    } catch (EntriesDroppedException dropped) {
      throw lost();
    } catch (UnreadableFileException refused) {
      throw new UncheckedIOException(refused);
    } catch (IOException failed) {
      // files of dropped segments are closed even if readers are open
      if (Long.compareUnsigned(oplog.first().timestamp(), position()) > 0) {
        throw lost();
      }
      throw new UncheckedIOException(failed);
    }
  }

  private static TapdbException lost() {
    return new TapdbException(
        ErrorCode.CAPPED_POSITION_LOST,
        "the next entries of the oplog have been dropped; start a new query");
  }

  @Override
  public void close() {
    memory.close();
  }

  private static final class Forward extends OplogRows {
    private final Deque<Row> parts = new ArrayDeque<>();
    private OplogCursor entries;
    private long position;
    private boolean passed;

    Forward(Oplog oplog, OplogBounds bounds, Operation operation) {
      super(oplog, bounds, operation);
      this.position = bounds.from();
    }

    @Override
    Doc read() throws IOException {
      if (entries == null) {
        entries =
            bounds.from() == 0 ? oplog.after(OpTime.NULL) : oplog.afterTimestamp(bounds.from() - 1);
      }
      while (true) {
        while (!parts.isEmpty()) {
          Doc part = parts.remove().get();
          long timestamp = part.get("ts").int64();
          if (!bounds.isAfter(timestamp) && !bounds.isBefore(timestamp)) {
            return part;
          }
        }
        if (passed || !entries.next()) {
          return null;
        }
        position = entries.opTime().timestamp();
        passed = bounds.isBefore(position);
        if (bounds.isAfter(position)) {
          operation.checkForInterrupt();
        } else {
          memory.resize(entries.heldBytes() + addRows(entries, parts));
        }
      }
    }

    @Override
    long position() {
      return position;
    }
  }

  /**
   * Reads backwards in steps: finds an earlier position that the oplog has indexed, and reads the
   * entries from there on forwards.
   */
  private static final class Backward extends OplogRows {
    private final List<Row> read = new ArrayList<>();
    private long end;
    private boolean first = true;

    Backward(Oplog oplog, OplogBounds bounds, Operation operation) {
      super(oplog, bounds, operation);
      this.end = bounds.to();
    }

    @Override
    Doc read() throws IOException {
      while (hasMore()) {
        Doc row = read.removeLast().get();
        if (!bounds.isAfter(row.get("ts").int64())) {
          return row;
        }
      }
      return null;
    }

    private boolean hasMore() throws IOException {
      while (read.isEmpty()) {
        operation.checkForInterrupt();
        OpTime mark = bounds.isAfter(end) ? null : oplog.indexedBefore(end);
        if (mark == null && !first) {
          return false;
        }
        between(mark == null ? end : mark.timestamp());
        if (mark == null && read.isEmpty()) {
          return false;
        }
      }
      return true;
    }

    /**
     * Reads the entries from that position up to where the previous step began; the first step
     * includes the last entry.
     */
    private void between(long mark) throws IOException {
      memory.resize(0);
      OplogCursor entries = oplog.afterTimestamp(mark - 1);
      while (entries.next()) {
        long timestamp = entries.opTime().timestamp();
        int reach = Long.compareUnsigned(timestamp, end);
        if (reach > 0 || (reach == 0 && !first)) {
          break;
        }
        if (Long.compareUnsigned(timestamp, mark) >= 0 && !bounds.isAfter(timestamp)) {
          memory.add(addRows(entries, read));
        }
      }
      first = false;
      end = mark;
    }

    @Override
    long position() {
      return end;
    }
  }
}

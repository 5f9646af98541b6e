// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.window;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.QueryMemory;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.sort.SpilledRows;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The rows of one partition between the slowest and the fastest of its readers: the newest in
 * memory, older ones on disk if they exceed the limit. Also counts the memory of the functions.
 */
final class Partition implements AutoCloseable {
  private static final int ROW_OVERHEAD = 48;

  /** Functions cannot spill, so they may use this much even if the limit is lower. */
  private static final int MIN_FUNCTION_BYTES = 64 << 10;

  private final Supplier<Doc> source;
  private final WindowScan.Resources resources;
  private final Variables variables;
  private final QueryMemory.Part memory;
  private final List<Reader> readers = new ArrayList<>();

  /** The newest rows, packed with their metadata. The first {@link #dropped} of them are null. */
  private final List<Doc> rows = new ArrayList<>();

  private int dropped;

  /** The index and position of the oldest row in memory. */
  private long firstIndex;

  private long firstPosition;
  private long count;
  private boolean ended;
  private long rowBytes;
  private long functionBytes;

  /** What only makes functions faster. */
  private long optionalBytes;

  private SpilledRows spilled;

  /**
   * Creates a partition.
   *
   * @param source gives the rows, and then null
   */
  Partition(Supplier<Doc> source, WindowScan.Resources resources, Variables variables) {
    this.source = source;
    this.resources = resources;
    this.variables = variables;
    this.memory = resources.operation().queryMemory().part("$setWindowFields");
  }

  /** A place in the partition that moves forward. */
  final class Reader {
    private long index;

    /** The bytes of all rows before this one. */
    private long position;

    long index() {
      return index;
    }

    boolean hasRow() {
      return index < count || load();
    }

    /** The row at this place, or null after the last. */
    Doc row() {
      if (!hasRow()) {
        return null;
      }
      Doc row = index < firstIndex ? spilled.rowAt(position) : held();
      variables.meter().pass(row.length());
      return Metadata.unpack(row);
    }

    private Doc held() {
      return rows.get(dropped + (int) (index - firstIndex));
    }

    /** Moves past the row, which must exist. */
    void advance() {
      variables.countStep();
      position += index < firstIndex ? spilled.lengthAt(position) : held().length();
      index++;
    }

    /** A reader at the same place, valid until rows are released. */
    Reader copy() {
      Reader copy = new Reader();
      copy.index = index;
      copy.position = position;
      return copy;
    }
  }

  /** A reader at the first row; must be created before rows are released. */
  Reader reader() {
    Reader reader = new Reader();
    readers.add(reader);
    return reader;
  }

  Variables variables() {
    return variables;
  }

  private boolean load() {
    Doc next = ended ? null : source.get();
    if (next == null) {
      ended = true;
      return false;
    }
    Doc row = Metadata.pack(next);
    // rows always get half of the memory, or they would be spilled one by one
    long room = resources.memoryBytes() - Math.min(functionBytes, resources.memoryBytes() / 2);
    if (rowBytes > 0 && (rowBytes + row.length() > room || isShortOf(row.length()))) {
      spill();
    }
    rowBytes += row.length() + ROW_OVERHEAD;
    memory.resize(heldBytes());
    rows.add(row.detached());
    count++;
    return true;
  }

  /** Whether the rows had better go to the disk, as the node has no room to spare for another. */
  private boolean isShortOf(int length) {
    return resources.spill() != null
        && rowBytes > QueryMemory.STEP_BYTES
        && !memory.tryResize(heldBytes() + length + ROW_OVERHEAD);
  }

  private void spill() {
    if (resources.spill() == null) {
      throw new TapdbException(
          QueryErrorCode.WINDOW_NEEDS_DISK,
          "the rows of a window exceed the memory limit of "
              + resources.memoryBytes()
              + " bytes. Pass allowDiskUse:true to opt in.");
    }
    if (spilled == null) {
      spilled = new SpilledRows(resources.spill().scratch(), firstPosition);
    }
    spilled.append(rows.subList(dropped, rows.size()));
    dropBefore(count);
  }

  /** Drops the rows that all readers have passed. */
  void release() {
    long needed = count;
    for (Reader reader : readers) {
      needed = Math.min(needed, reader.index);
    }
    if (needed > firstIndex) {
      deleteSpilled();
      dropBefore(needed);
      memory.resize(heldBytes());
    }
  }

  private void dropBefore(long index) {
    for (; firstIndex < index; firstIndex++) {
      int length = rows.set(dropped++, null).length();
      firstPosition += length;
      rowBytes -= length + ROW_OVERHEAD;
    }
    if (dropped > rows.size() / 2) {
      rows.subList(0, dropped).clear();
      dropped = 0;
    }
  }

  /** Counts memory that a function has taken or, if negative, given back. */
  void hold(long bytes) {
    functionBytes += bytes;
    long limit = Math.max(MIN_FUNCTION_BYTES, resources.memoryBytes());
    if (functionBytes > limit) {
      throw new TapdbException(
          QueryErrorCode.WINDOW_TOO_LARGE,
          "the functions of $setWindowFields exceed the memory limit of "
              + limit
              + " bytes; use smaller windows or partitions");
    }
    if (isShortOf(0)) {
      spill();
    }
    memory.resize(heldBytes());
  }

  /** Counts memory that a function can do without, if there is room. */
  boolean tryHoldOptional(long bytes) {
    boolean fits =
        optionalBytes + bytes <= resources.memoryBytes() && memory.tryResize(heldBytes() + bytes);
    optionalBytes += fits ? bytes : 0;
    return fits;
  }

  void releaseOptional(long bytes) {
    optionalBytes -= bytes;
  }

  /** Returns a copy of a value that a function keeps instead of another, and counts its memory. */
  Value replace(Value before, Value value) {
    hold((long) value.length() - before.length());
    return value.detached();
  }

  private long heldBytes() {
    return rowBytes + functionBytes + optionalBytes + (spilled == null ? 0 : spilled.heldBytes());
  }

  private void deleteSpilled() {
    if (spilled != null) {
      spilled.close();
      spilled = null;
    }
  }

  @Override
  public void close() {
    memory.close();
    deleteSpilled();
  }
}

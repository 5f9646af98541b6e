// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.sort;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.QueryMemory;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.batch.BatchSink;
import io.tapdb.document.bson.Doc;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * Sorts rows within a memory budget; the sort is stable.
 *
 * <p>With a limit, only the first rows are kept: the others are discarded from time to time, and a
 * row that sorts after all rows kept is not stored at all. Beyond the budget, or when the node is
 * short of memory, sorted runs are written to disk and merged at the end; without a spill this is
 * an error. Belongs to one thread.
 */
public final class Sorter implements AutoCloseable {
  private static final int ROWS_BETWEEN_CHECKS = 128;
  private static final int SMALLEST_CUT = 1024;
  private static final long MAX_FOR_CUT = 1L << 29;

  /** This many runs of similar length are merged into one, to limit the number of open runs. */
  private static final int RUNS_TO_MERGE = 32;

  /** A merge holds a row of each run; these rows may always use this much memory. */
  private static final long MIN_MERGE_BYTES = 16 << 20;

  /**
   * Creates a sorter.
   *
   * @param pattern null if rows are added with their keys
   * @param limit the number of rows wanted, 0 for all
   * @param memoryBytes the memory budget
   * @param spill where to write rows that exceed the budget, or null
   */
  public record Settings(
      SortPattern pattern, long limit, long memoryBytes, Spill spill, Operation operation) {}

  /**
   * A sorted run on disk.
   *
   * @param merges how many merges it went through
   */
  private record Run(Spill.KeyedRows rows, int merges) {}

  private final Settings settings;

  /** Whether the limit is small enough that discarding the other rows pays off. */
  private final boolean few;

  private final List<Run> runs = new ArrayList<>();
  private ArrayList<KeyedDoc> rows = new ArrayList<>();
  private long bytes;

  /** The buffers of the runs. */
  private long runBytes;

  private final QueryMemory.Part memory;
  private long largestRow = 1;
  private int steps;

  /** The key of the last row kept, once the limit has been reached. */
  private byte[] bound;

  /** Holds for many of the documents that sort after that row. */
  private Predicate<Doc> beyondBound = any -> false;

  public Sorter(Settings settings) {
    this.settings = settings;
    this.memory = settings.operation().queryMemory().part("a sort");
    this.few = settings.limit() > 0 && settings.limit() <= MAX_FOR_CUT;
  }

  /** Drops the rows of batches that cannot be among the first; null if it needs all. */
  public BatchSink preselection() {
    return few ? TopRows.of(settings.pattern(), settings.limit()) : null;
  }

  /** Adds a row. */
  public void add(Doc document) {
    if (beyondBound.test(document)) {
      step();
    } else {
      add(new KeyedDoc(settings.pattern().keyOf(document), document));
    }
  }

  /** Adds a row that has its key. */
  public void add(KeyedDoc given) {
    step();

    if (bound != null && Arrays.compareUnsigned(given.key(), bound) >= 0) {
      return;
    }
    Doc compact = given.document().compact();
    KeyedDoc row = compact == given.document() ? given : new KeyedDoc(given.key(), compact);
    largestRow = Math.max(largestRow, row.bytes());
    rows.add(row);
    bytes += row.bytes();
    boolean many = rows.size() >= Math.max(2 * settings.limit(), SMALLEST_CUT);
    if (few && (many || !fits())) {
      discardRest();
    }
    if (!fits()) {
      spill();
    }
  }

  /** Counts the rows, unless they have to go to the disk. */
  private boolean fits() {
    if (bytes > settings.memoryBytes()) {
      return false;
    }
    if (settings.spill() != null && bytes > QueryMemory.STEP_BYTES) {
      return memory.tryResize(bytes + runBytes);
    }
    memory.resize(bytes + runBytes);
    return true;
  }

  private void step() {
    if (++steps % ROWS_BETWEEN_CHECKS == 0) {
      settings.operation().checkForInterrupt();
    }
  }

  private void discardRest() {
    rows.sort(KeyedDoc.KEY_ORDER);
    if (rows.size() < settings.limit()) {
      return;
    }
    int wanted = (int) settings.limit();
    rows.subList(wanted, rows.size()).clear();
    bytes = rows.stream().mapToLong(KeyedDoc::bytes).sum();
    bound = rows.get(wanted - 1).key();
    if (settings.pattern() != null) {
      beyondBound = settings.pattern().certainlyAfter(rows.get(wanted - 1).document());
    }
  }

  private void spill() {
    if (settings.spill() == null) {
      throw new TapdbException(
          ErrorCode.QUERY_EXCEEDED_MEMORY_LIMIT_NO_DISK_USE_ALLOWED,
          "Sort exceeded memory limit of "
              + settings.memoryBytes()
              + " bytes, but did not opt in to external sorting. Pass allowDiskUse:true to opt in.");
    }
    rows.sort(KeyedDoc.KEY_ORDER);
    runs.add(new Run(settings.spill().write(new ListRows(rows, bytes)), 0));
    rows = new ArrayList<>();
    bytes = 0;
    countRuns();
    mergeRuns();
  }

  private void countRuns() {
    runBytes = runs.stream().mapToLong(run -> run.rows().heldBytes()).sum();
    memory.resize(bytes + runBytes);
  }

  /** Merges the newest runs while there are enough that went through the same number of merges. */
  private void mergeRuns() {
    int count = (int) Math.min(RUNS_TO_MERGE, maxRuns());
    while (runs.size() >= count
        && runs.get(runs.size() - count).merges() == runs.getLast().merges()) {
      mergeNewest(count);
    }
  }

  /** How many runs can be read at the same time; few if rows are large. */
  private long maxRuns() {
    return Math.max(2, Math.max(settings.memoryBytes(), MIN_MERGE_BYTES) / largestRow);
  }

  private void mergeNewest(int count) {
    List<Run> newest = runs.subList(runs.size() - count, runs.size());
    int merges = newest.getFirst().merges() + 1;
    List<Spill.KeyedRows> sources = newest.stream().map(Run::rows).toList();
    newest.clear();
    try (MergedRows merged = new MergedRows(sources, settings)) {
      runs.add(new Run(settings.spill().write(merged.keyed()), merges));
    }
    countRuns();
  }

  /** Ends the input and returns the sorted rows. Closing them closes this sorter. */
  public Rows sorted() {
    if (settings.pattern() != null) {
      settings.operation().sorted();
    }
    while (runs.size() > maxRuns()) {
      mergeNewest((int) maxRuns());
    }
    rows.sort(KeyedDoc.KEY_ORDER);
    List<Spill.KeyedRows> sources = new ArrayList<>(runs.stream().map(Run::rows).toList());
    sources.add(new ListRows(rows, bytes));
    runs.clear();
    rows = new ArrayList<>();
    memory.close();
    return new MergedRows(sources, settings);
  }

  @Override
  public void close() {
    memory.close();
    runs.forEach(run -> run.rows().close());
    runs.clear();
  }

  private static final class ListRows implements Spill.KeyedRows {
    private final List<KeyedDoc> rows;
    private int at;
    private long bytes;

    ListRows(List<KeyedDoc> rows, long bytes) {
      this.rows = rows;
      this.bytes = bytes;
    }

    @Override
    public KeyedDoc next() {
      if (at >= rows.size()) {
        return null;
      }
      KeyedDoc row = rows.set(at++, null);
      bytes -= row.bytes();
      return row;
    }

    @Override
    public long heldBytes() {
      return bytes;
    }

    @Override
    public void close() {
      at = rows.size();
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.batch.BatchSink;
import io.tapdb.document.batch.BatchWork;
import io.tapdb.document.batch.Selections;
import io.tapdb.document.bson.FieldPicker;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.engine.admission.io.WorkAhead;
import io.tapdb.engine.plan.ColumnUse.Refusal;
import io.tapdb.engine.range.RangeBatch;
import io.tapdb.engine.range.RangeReader;
import io.tapdb.engine.store.ColumnCache;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.SnapshotColumns;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The part of a {@link CollectionScan} that goes by ranges of record ids. It tests the filter on
 * the batch of a range, hands the matches to the next stage if that takes batches, and names the
 * records that are still needed as documents. Wherever it cannot, the scan goes on row by row.
 *
 * <p>A range is read in one snapshot, its documents too. If the cursor's batch ends within a range,
 * the rest is read row by row.
 */
final class ColumnScan {
  /** A scan that may end early first reads so many rows one by one. */
  private static final int FIRST_ROWS = 256;

  /** Such a scan gets helpers after so many ranges. */
  private static final int FIRST_RANGES = 8;

  private static final int MAX_FAILURES = 3;

  final ColumnUse use = new ColumnUse();

  private final CollectionScan node;
  private final ScanContext context;
  private final StageStats stats;

  /** The offer of the next stage, or null; and its sink, once it has been asked. */
  private Supplier<BatchSink> offer;

  private BatchSink sink;

  /** Null until it has decided, and if it has decided against columns. */
  private RangeReader reader;

  private ColumnCache cache;
  private int shape;
  private int failures;

  /** The scan asks again at this record id, and when it has examined so many documents. */
  private long resumeAt;

  private long waitsUntil;

  /** The first id that is not done; 0 while the scan reads rows. */
  private long nextId;

  /** The last record that is done. */
  private long position;

  private WorkAhead<Range> ahead;

  /** The snapshot that it reads, which helpers may need for longer than the context has it. */
  private Snapshot snapshot;

  /** False tells the helpers that their ranges are no longer wanted. */
  private volatile boolean isReading;

  private int number;
  private long endId;

  /** The range whose documents are being returned, their rows in it, and the rows that are done. */
  private Range range;

  private int[] wanted;
  private int nextWanted;
  private int examined;

  /**
   * A range that is ready to be committed.
   *
   * @param batch null if it has to be read row by row
   * @param matches the rows that pass the filter
   * @param prepared of those; null without a sink
   */
  private record Range(RangeBatch batch, int[] matches, BatchSink.Prepared prepared, BatchWork work)
      implements WorkAhead.Result {
    @Override
    public void close() {
      work.close();
    }
  }

  ColumnScan(CollectionScan node, ScanContext context, StageStats stats) {
    this.node = node;
    this.context = context;
    this.stats = stats;
  }

  /** See {@link Stage#feed}. */
  void feed(Supplier<BatchSink> next) {
    detach();
    offer = next;
    reader = null;
    use.refusal = null;
    waitsUntil = 0;
  }

  boolean isActive() {
    return nextId != 0;
  }

  /** The id after which the scan goes on. */
  long position() {
    return position;
  }

  /** Asked before each row: whether ranges are read from that record on. */
  boolean takesOver(long recordId) {
    if (stats.docsExamined < waitsUntil
        || recordId < resumeAt
        || (reader == null && !decide(recordId))) {
      return false;
    }
    nextId = recordId;
    position = recordId - 1;
    return true;
  }

  private boolean decide(long recordId) {
    if (use.refusal == Refusal.FIRST_SCAN) {
      cache.noteScan(node.collection().recordTable(), shape);
      return refuse(Refusal.FIRST_SCAN);
    } else if (!context.usesColumns()) {
      return refuse(Refusal.OFF);
    } else if (node.backward() || node.tailing()) {
      return refuse(Refusal.ORDER);
    }
    SnapshotColumns columns = context.snapshot().columns(node.collection().recordTable());
    if (columns == null) {
      return refuse(Refusal.NO_CACHE);
    }
    cache = columns.cache();
    if (context.records() < 2L * cache.rangeIds()) {
      return refuse(Refusal.SHORT);
    } else if (context.records() < (context.lastRecordId() - recordId) / RangeReader.SPARSE) {
      return refuse(Refusal.SPARSE);
    }
    sink = offer == null ? null : offer.get();
    offer = null;
    int firstRows = Math.min(FIRST_ROWS, cache.rangeIds());
    if (sink == null && stats.docsExamined < firstRows) {
      waitsUntil = firstRows;
      return false;
    }
    return chooseFields();
  }

  private boolean chooseFields() {
    Filter filter = node.filter();
    if (filter == null ? sink == null : !Filters.readsBatches(filter)) {
      return refuse(filter == null ? Refusal.ALL_ROWS : Refusal.FILTER);
    }
    Set<String> read = new HashSet<>(sink == null ? Set.of() : sink.fields());
    read.addAll(filter == null ? Set.of() : Filters.dependencies(filter).fields());
    if (read.size() > FieldPicker.MAX_NAMES) {
      return refuse(Refusal.FIELDS);
    }
    int table = node.collection().recordTable();
    RangeReader next = new RangeReader(table, read);
    List<String> stages = sink == null ? List.of() : sink.stages();
    String tests = filter == null ? "" : Filters.shape(filter);
    shape = Objects.hash(List.copyOf(next.fields()), tests, stages);
    if (!cache.grantsColumns(table, shape, next.fields())) {
      use.refusal = Refusal.FIRST_SCAN;
      waitsUntil = stats.docsExamined + cache.rangeIds();
      return false;
    }
    reader = next;
    use.stages = stages;
    return true;
  }

  private boolean refuse(Refusal why) {
    use.refusal = why;
    waitsUntil = Long.MAX_VALUE;
    return false;
  }

  /** The next record that is needed as a document; 0 if the scan goes on row by row. */
  long nextRecord() {
    while (range != null || nextRange()) {
      RangeBatch batch = range.batch();
      if (nextWanted < wanted.length) {
        int row = wanted[nextWanted++];
        examineUpTo(row + 1);
        use.fetched++;
        position = batch.recordId(row);
        return position;
      }
      examineUpTo(batch.size());
      position = batch.size() == 0 ? position : Math.max(position, batch.lastRecordId());
      closeRange();
      // rows find the next record, however far away it is
      if (batch.size() == 0) {
        break;
      }
    }
    detach();
    return 0;
  }

  private void examineUpTo(int rows) {
    stats.docsExamined += rows - examined;
    context.count(rows - examined);
    examined = rows;
  }

  private boolean nextRange() {
    // after the last range, rows find what a newer snapshot has added to it
    if (ahead == null || nextId < endId) {
      context.check();
      if (ahead == null || number != context.number()) {
        begin();
      }
    }
    if (nextId >= endId || failures == MAX_FAILURES) {
      resumeAt = Long.MAX_VALUE;
      use.refusal = failures == MAX_FAILURES ? Refusal.FAILED : null;
      return false;
    }
    long from = nextId;
    nextId = (from / cache.rangeIds() + 1) * cache.rangeIds();
    resumeAt = nextId;
    range = ahead.next();
    if (range.batch() == null) {
      failures++;
      return false;
    }
    int[] matches = range.matches();
    wanted = sink == null ? matches : Selections.within(matches, range.prepared().commit());
    failures =
        sink != null && wanted.length == range.batch().size() && wanted.length > 0
            ? failures + 1
            : 0;
    nextWanted = 0;
    examined = range.batch().rowsBefore(from);
    stats.works += matches.length - wanted.length;
    stats.advanced += matches.length - wanted.length;
    use.ranges++;
    use.documents += range.batch().documentRows();
    return true;
  }

  /** Begins to read the ranges from the next id on, in the context's snapshot. */
  private void begin() {
    stop();
    number = context.number();
    endId = context.lastRecordId() + 1;
    snapshot = context.snapshot().duplicate();
    isReading = true;
    Snapshot shared = snapshot;
    Operation operation = context.operation();
    long from = nextId;
    int ids = cache.rangeIds();
    // a transaction's writes belong to one thread
    long alone = !shared.isCommitted() ? Long.MAX_VALUE : sink == null ? FIRST_RANGES : 0;
    ahead =
        new WorkAhead<>(
            operation,
            each -> prepare(shared, each, from, operation),
            from / ids,
            Math.ceilDiv(Math.max(from, endId), ids),
            alone);
  }

  /** Runs on any thread. */
  private Range prepare(Snapshot shared, long rangeNumber, long from, Operation operation) {
    BatchWork work = new BatchWork(operation, () -> isReading);
    Range prepared = null;
    try (Snapshot own = shared.duplicate()) {
      RangeBatch batch = reader.read(own, rangeNumber, work);
      if (batch != null) {
        int skipped = batch.rowsBefore(from);
        int[] rows = Selections.between(skipped, batch.size());
        int[] matches =
            node.filter() == null || rows.length == 0
                ? rows
                : Selections.within(rows, node.filter().matching(batch.select(rows)));
        prepared =
            new Range(
                batch, matches, sink == null ? null : sink.prepare(batch.select(matches)), work);
      }
    } catch (TapdbException | BatchWork.GivenUp leftToTheRows) {
      operation.checkForInterrupt();
    } finally {
      if (prepared == null) {
        work.close();
      }
    }
    return prepared == null ? new Range(null, null, null, work) : prepared;
  }

  private void closeRange() {
    if (range != null) {
      range.close();
      range = null;
      wanted = null;
    }
  }

  private void stop() {
    if (ahead != null) {
      isReading = false;
      ahead.close();
      use.threads = Math.max(use.threads, ahead.threads());
      use.rangesBuilt = reader.rangesBuilt();
      ahead = null;
      snapshot.close();
      snapshot = null;
    }
  }

  /** Releases all that belongs to the snapshot; the scan goes on row by row. */
  void detach() {
    closeRange();
    stop();
    nextId = 0;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.range;

import static java.util.Objects.requireNonNull;

import io.tapdb.document.batch.BatchWork;
import io.tapdb.document.bson.ByteRanges;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldPicker;
import io.tapdb.engine.column.Block;
import io.tapdb.engine.store.CachedColumn;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.SnapshotColumns;
import io.tapdb.engine.store.Tables;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads some fields of a collection by ranges, and has the cache keep them as columns. Thread-safe.
 */
public final class RangeReader {
  /** Stands for the fields of a scan that only counts; no field has this name. */
  private static final String NO_FIELD = "\0";

  /** A range whose fields take more is left to be read row by row. */
  private static final int MAX_RANGE_BYTES = 8 << 20;

  /** A range in which fewer than one in so many ids have a record gets no columns. */
  public static final int SPARSE = 16;

  private static final int DOCUMENT_BYTES = 48;

  /** A picker keeps a buffer as long as the longest record that it has been given. */
  private static final int MAX_PICKED_BYTES = 128 << 10;

  private final int table;
  private final Set<String> fields;

  /** A picker learns the order of the fields, which is worth keeping from range to range. */
  private final Queue<FieldPicker> pickers = new ConcurrentLinkedQueue<>();

  private final LongAdder built = new LongAdder();

  /** For at most {@link FieldPicker#MAX_NAMES} top-level fields. */
  public RangeReader(int table, Set<String> fields) {
    this.table = table;
    this.fields = fields.isEmpty() ? Set.of(NO_FIELD) : new TreeSet<>(fields);
  }

  /** The names of its columns. */
  public Set<String> fields() {
    return fields;
  }

  /** For how many ranges it has made columns. */
  public long rangesBuilt() {
    return built.sum();
  }

  /** The records of a range; null if their fields are too large. */
  public @Nullable RangeBatch read(Snapshot snapshot, long range, BatchWork work) {
    FieldPicker picker = pickers.poll();
    Reading reading =
        new Reading(snapshot, range, work, picker == null ? FieldPicker.ofFirst(fields) : picker);
    RangeBatch batch = reading.run();
    pickers.add(reading.picker);
    return batch;
  }

  private final class Reading {
    private final Snapshot snapshot;
    private final SnapshotColumns cache;
    private final long range;
    private final long firstId;
    private final BatchWork work;
    private final FieldPicker picker;
    private final BitSet fresh = new BitSet();
    private final List<Doc> documents = new ArrayList<>();
    private long bytes;

    Reading(Snapshot snapshot, long range, BatchWork work, FieldPicker picker) {
      this.snapshot = snapshot;
      this.cache = requireNonNull(snapshot.columns(table));
      this.range = range;
      this.firstId = range * cache.cache().rangeIds();
      this.work = work;
      this.picker = picker;
    }

    @Nullable RangeBatch run() {
      BitSet unflushed = cache.unflushed(range);
      BitSet changed = (BitSet) unflushed.clone();
      Map<String, CachedColumn> columns = new HashMap<>();
      for (String field : fields) {
        CachedColumn column = cache.get(range, field);
        if (column != null) {
          work.hold(column.block().length);
          changed.or(column.stale());
          columns.put(field, column);
        }
      }
      if (cache.cache().isDueForRebuild(changed.cardinality() - unflushed.cardinality())
          && !snapshot.isOutdated()) {
        columns.clear();
      }
      if (columns.size() == fields.size()
          && columns.values().stream().noneMatch(CachedColumn::isTooLarge)
          && !isMost(unflushed)) {
        return overlay(columns, changed);
      } else if (!readAll()) {
        return null;
      }
      if (columns.size() < fields.size()
          && !isMost(unflushed)
          && (long) SPARSE * documents.size() >= cache.cache().rangeIds()
          && cache.admits()) {
        fields.stream()
            .filter(field -> !columns.containsKey(field))
            .forEach(field -> build(field, unflushed));
        built.increment();
      }
      return new RangeBatch(firstId, fresh, fresh, documents, Map.of(), work);
    }

    private boolean isMost(BitSet some) {
      return 2 * some.cardinality() > cache.cache().rangeIds();
    }

    private @Nullable RangeBatch overlay(Map<String, CachedColumn> columns, BitSet changed) {
      for (int id = changed.nextSetBit(0); id >= 0; id = changed.nextSetBit(id + 1)) {
        byte[] record = snapshot.record(table, firstId + id);
        if (record != null && !add(id, ByteRanges.of(record), () -> record)) {
          return null;
        }
      }
      BitSet records = (BitSet) columns.values().iterator().next().present().clone();
      records.andNot(changed);
      records.or(fresh);
      return new RangeBatch(firstId, records, fresh, documents, columns, work);
    }

    private boolean readAll() {
      try (EntryCursor cursor = snapshot.scanAndCache(table, cache.keysOf(range), false)) {
        cursor.deferValues();
        cursor.whileSkipping(work::checkForInterrupt);
        Supplier<byte[]> whole = cursor::value;
        while (cursor.next()) {
          ByteRanges record =
              cursor.deferred() == null ? ByteRanges.of(cursor.value()) : cursor.deferred();
          if (!add((int) (Tables.recordId(cursor.key()) - firstId), record, whole)) {
            return false;
          }
        }
        return true;
      }
    }

    /** Keeps the fields of a record; false if the range has become too large. */
    private boolean add(int id, ByteRanges record, Supplier<byte[]> whole) {
      Doc picked =
          fields.contains(NO_FIELD)
              ? Doc.EMPTY
              : record.length() > MAX_PICKED_BYTES ? null : picker.pick(record);
      Doc document = picked == null ? withFields(new Doc(whole.get())) : picked;
      work.meter().pass(record.length());
      work.hold((long) DOCUMENT_BYTES + document.length());
      fresh.set(id);
      documents.add(document);
      bytes += document.length();
      return bytes <= MAX_RANGE_BYTES;
    }

    private Doc withFields(Doc record) {
      DocWriter kept = new DocWriter();
      fields.forEach(field -> kept.put(field, work.meter().field(record, field)));
      return kept.build();
    }

    private void build(String field, BitSet unflushed) {
      // the dictionary of a column, the block, and its copy for the cache
      try (BatchWork writing = new BatchWork(work, () -> true)) {
        writing.hold(3 * bytes);
        byte[] block = Block.ofField(documents, field, work.meter());
        cache.keep(
            range, field, new CachedColumn(fresh, unflushed, block == null ? new byte[0] : block));
      }
    }
  }
}

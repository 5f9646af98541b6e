// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.KeyReader;
import io.tapdb.document.bson.Value;
import io.tapdb.document.filter.Intervals;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Tables;
import java.util.Arrays;
import java.util.List;

/** Reads ranges of an index in key order; returns record ids and keys, no documents. */
public final class IndexScan implements PlanNode {
  private final IndexEntry index;
  private final IndexBounds bounds;
  private final boolean backward;
  private final String stage;
  private final Distinct distinct;

  /**
   * Asks for only the first key with each value of the leading fields.
   *
   * @param fields the number of those fields
   * @param skipsNull false if all keys with null in the last of them are wanted, since they do not
   *     tell null from a missing field
   */
  public record Distinct(int fields, boolean skipsNull) {}

  public IndexScan(IndexEntry index, IndexBounds bounds, boolean backward) {
    this(index, bounds, backward, "IXSCAN", null);
  }

  private IndexScan(
      IndexEntry index, IndexBounds bounds, boolean backward, String stage, Distinct distinct) {
    this.index = index;
    this.bounds = bounds;
    this.backward = backward;
    this.stage = stage;
    this.distinct = distinct;
  }

  /** The same scan, shown as one whose keys are only counted. */
  public IndexScan counted() {
    return new IndexScan(index, bounds, backward, "COUNT_SCAN", null);
  }

  /** The scan that jumps from each value to the next. */
  public IndexScan distinct(Distinct wanted) {
    return new IndexScan(index, bounds, backward, "DISTINCT_SCAN", wanted);
  }

  @Override
  public IndexEntry index() {
    return index;
  }

  @Override
  public String stage() {
    return stage;
  }

  @Override
  public void describe(DocWriter into) {
    IndexText.describe(index, bounds, backward, into);
  }

  @Override
  public String summary() {
    return stage + " " + IndexText.keyPattern(index);
  }

  /** The start that a key shares with those to skip after it; null if there are none. */
  private byte[] skippedAfter(byte[] key, byte[] types) {
    KeyReader values = new KeyReader(key, types);
    int start = 0;
    int end = 0;
    for (int i = 0; i < distinct.fields(); i++) {
      start = end;
      end = values.skip(index.fields().get(i).descending());
    }
    boolean descending = index.fields().get(distinct.fields() - 1).descending();
    // null and undefined take one byte
    boolean nullish =
        end - start == 1
            && new KeyReader(new byte[] {key[start]}, new byte[0]).next(descending).isNullish();
    return nullish && !distinct.skipsNull() ? null : Arrays.copyOf(key, end);
  }

  @Override
  public Stage open(Reader reader) {
    return new Scan(this, reader);
  }

  /** False if the key shows that a field after the bounded ones does not match the filter. */
  private boolean admits(byte[] key, byte[] types) {
    int last = lastTested();
    if (last < bounds.bounded() || !KeyReader.canRestore(types)) {
      return true;
    }
    KeyReader values = new KeyReader(key, types);
    for (int i = 0; i <= last; i++) {
      Value value = values.next(index.fields().get(i).descending());
      Intervals wanted = i < bounds.bounded() ? null : bounds.fields().get(i);
      if (wanted != null && !wanted.contains(value)) {
        return false;
      }
    }
    return true;
  }

  private int lastTested() {
    int last = bounds.fields().size() - 1;
    while (last >= bounds.bounded() && bounds.fields().get(last) == null) {
      last--;
    }
    return last;
  }

  private static final class Scan extends Stage {
    private final IndexScan node;
    private final Reader reader;
    private List<KeyRange> ranges;
    private final boolean isPoint;
    private RecordIdSet seen;
    private EntryCursor cursor;
    private int number;
    private int range;
    private byte[] last;
    private KeyRange skipped;

    Scan(IndexScan node, Reader reader) {
      super(node, List.of());
      this.node = node;
      this.reader = reader;

      this.isPoint = Tables.kind(node.index.table()) == Tables.POINT;
    }

    @Override
    protected boolean advance(Row row) {
      while (true) {
        reader.tick();
        if (cursor != null && number != reader.number()) {
          closeCursor();
        }
        if (cursor == null && !open()) {
          return false;
        }
        if (!cursor.next()) {
          closeCursor();
          last = null;
          range++;
          continue;
        }
        last = cursor.key();
        stats.keysExamined++;
        if (skipped != null && skipped.contains(last)) {
          // the step to the next key was tried first, since a seek costs far more
          jumpTo(node.backward ? skipped.low() : skipped.high());
        } else if (take(row)) {
          return true;
        }
      }
    }

    /** Keeps the cursor if it can: opening one costs ten times as much as a seek. */
    private void jumpTo(byte[] bound) {
      last = bound;
      if (bound != null && ranges.get(range).contains(bound)) {
        stats.seeks++;
        cursor.seek(bound);
      } else {
        closeCursor();
      }
    }

    private boolean open() {
      if (ranges == null) {
        ranges = node.backward ? node.bounds.ranges().reversed() : node.bounds.ranges();
      }
      if (range >= ranges.size()) {
        return false;
      }
      KeyRange left = ranges.get(range);
      if (last != null) {
        left =
            node.backward
                ? new KeyRange(left.low(), last)
                : new KeyRange(Arrays.copyOf(last, last.length + 1), left.high());
      }
      if (last != null && left.isEmpty()) {
        last = null;
        range++;
        return open();
      }
      stats.seeks++;
      number = reader.number();
      if (seen == null && reader.isMultikey(node.index)) {
        // also if the first array was added after planning
        seen = new RecordIdSet(memory(reader));
      }
      cursor = reader.scan(node.index.table(), left, node.backward);
      return true;
    }

    private boolean take(Row row) {
      byte[] value = cursor.value();
      row.index = node.index;
      row.key = last;
      row.document = null;
      if (isPoint) {
        row.recordId = Tables.recordId(value, 0);
        row.types = Arrays.copyOfRange(value, Long.BYTES, value.length);
      } else {
        row.recordId = Tables.recordId(last);
        row.types = value;
      }
      if (!node.admits(row.key, row.types)) {
        return false;
      }
      if (seen != null && !seen.add(row.recordId)) {
        stats.duplicatesDropped++;
        return false;
      }
      if (node.distinct != null) {
        byte[] start = node.skippedAfter(row.key, row.types);
        skipped = start == null ? null : IndexBounds.startingWith(start);
      }
      return true;
    }

    private void closeCursor() {
      if (cursor != null) {
        reader.close(cursor);
        cursor = null;
      }
    }

    @Override
    public void detach() {
      closeCursor();
    }

    @Override
    public void close() {
      closeCursor();
      super.close();
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.WouldBlock;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.KeyReader;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.IndexField;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Tables;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/** Reads the keys of an index that are within its bounds and pass its filter, in key order. */
public final class IndexScan implements PlanNode {
  /** A look at the next rows ends after so many keys for each. */
  private static final int KEYS_PER_GUESS = 8;

  private final IndexEntry index;
  private final IndexBounds bounds;
  private final boolean backward;
  private final KeyFilter filter;
  private final Distinct distinct;
  private final String stage;

  /** The conditions that the bounds prove; null for none. */
  private final Predicate<Doc> proven;

  /**
   * Asks for only the first key with each value of the leading fields.
   *
   * @param fields the number of those fields
   * @param ofElements whether the values themselves are wanted, not documents: a document may come
   *     once for each element, and one with null does not stand for those without the field
   * @param skipsStrings false if equal keys may stand for strings that the query tells apart
   */
  public record Distinct(int fields, boolean ofElements, boolean skipsStrings) {}

  /** Creates a scan of all keys within bounds that prove nothing. */
  public IndexScan(IndexEntry index, IndexBounds bounds) {
    this(index, bounds, false, null, null);
  }

  /**
   * Creates a scan.
   *
   * @param filter null accepts every key
   * @param proven the conditions that the bounds prove, but only for the arrays that the index has
   *     now; they are tested once it has others
   */
  public IndexScan(
      IndexEntry index,
      IndexBounds bounds,
      boolean backward,
      KeyFilter filter,
      Predicate<Doc> proven) {
    this.index = index;
    this.bounds = bounds;
    this.backward = backward;
    this.filter = filter;
    this.proven = proven;
    this.stage = "IXSCAN";
    this.distinct = null;
  }

  private IndexScan(IndexScan plain, String stage, Distinct distinct) {
    this.index = plain.index;
    this.bounds = plain.bounds;
    this.backward = plain.backward;
    this.filter = null;
    this.proven = plain.proven;
    this.stage = stage;
    this.distinct = distinct;
  }

  /** The same scan; if it takes all keys of one range, shown as one whose keys are only counted. */
  public IndexScan counted() {
    return filter == null && bounds.isOneRange() ? new IndexScan(this, "COUNT_SCAN", null) : this;
  }

  /** The scan without a filter that jumps from each value to the next. */
  public IndexScan distinct(Distinct wanted) {
    return new IndexScan(this, "DISTINCT_SCAN", wanted);
  }

  /** Equal for scans that return all keys of the same one range; null for other scans. */
  public Object keys() {
    if (filter != null || bounds.isEmpty() || !bounds.isOneRange()) {
      return null;
    }
    KeyRange range = bounds.ranges().getFirst();
    return List.of(index.table(), ByteBuffer.wrap(range.low()), ByteBuffer.wrap(range.high()));
  }

  /** How it jumps from value to value; null if it takes all keys. */
  public Distinct jumps() {
    return distinct;
  }

  /** Whether it leaves out keys within its bounds. */
  boolean testsKeys() {
    return filter != null;
  }

  /** Equal keys are in the order of their records, and no update changes an {@code _id}. */
  @Override
  public boolean keepsPlaces() {
    for (int i = 0; i < index.fields().size(); i++) {
      if (!bounds.isConstant(i) && !index.fields().get(i).path().text().equals("_id")) {
        return false;
      }
    }
    return true;
  }

  public IndexBounds bounds() {
    return bounds;
  }

  @Override
  public int conditions() {
    return filter == null ? 0 : filter.conditions();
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
    if (filter != null) {
      into.put("filter", filter.describe());
    }
    IndexText.describe(index, bounds, backward, into);
  }

  @Override
  public String summary() {
    return stage + " " + IndexText.keyPattern(index);
  }

  @Override
  public Stage open(ScanContext context) {
    return new Scan(context);
  }

  private final class Scan extends Stage {
    private final ScanContext context;
    private final KeyWalk walk;
    private final KeySeeker seeker;
    private final boolean isPoint = Tables.kind(index.table()) == Tables.POINT;
    private RecordIdSet seen;

    Scan(ScanContext context) {
      super(IndexScan.this, List.of());
      this.context = context;
      this.walk = new KeyWalk(context, index.table(), bounds, backward, stats);
      this.seeker =
          bounds.limited() > bounds.ranged()
              ? new KeySeeker(bounds, index.fields(), backward, memory(context))
              : null;
    }

    @Override
    protected boolean advance(Row row) {
      while (walk.next()) {
        read(row);
        byte[] bound = seeker == null ? null : seeker.boundAfter(row.key, row.types);
        if (bound != null) {
          walk.skipTo(bound);
        } else if (meetsProven(row) && (distinct != null ? takeFirstOfEqual(row) : take(row))) {
          return true;
        }
      }
      return false;
    }

    /** A second scan runs ahead, so that this one keeps its place whatever snapshot comes next. */
    @Override
    protected List<Long> nextRecords(int rows) {
      List<Long> found = new ArrayList<>(rows);
      Row row = new Row();
      try (ScanContext lent = context.lend();
          Scan ahead = new Scan(lent)) {
        ahead.walk.follow(walk);
        lent.after((long) KEYS_PER_GUESS * rows, WouldBlock.RAISE);
        while (found.size() < rows && ahead.advance(row)) {
          found.add(row.recordId);
        }
      } catch (WouldBlock farEnough) {
        // the next rows lie far apart
      }
      return found;
    }

    private void read(Row row) {
      byte[] value = walk.value();
      row.index = index;
      row.key = walk.key();
      row.document = null;
      if (isPoint) {
        row.recordId = Tables.recordId(value, 0);
        row.types = Arrays.copyOfRange(value, Long.BYTES, value.length);
      } else {
        row.recordId = Tables.recordId(row.key);
        row.types = value;
      }
    }

    private boolean meetsProven(Row row) {
      if (proven == null || !context.hasNewArrays(index)) {
        return true;
      }
      stats.docsExamined++;
      row.document = context.document(row.recordId);
      return row.document != null && proven.test(row.document);
    }

    private boolean isFirstKey(Row row) {
      if (seen == null && context.isMultikey(index)) {
        // also if the first array was added after planning
        seen = new RecordIdSet(memory(context));
      }
      boolean first = seen == null || seen.add(row.recordId);
      stats.duplicatesDropped += first ? 0 : 1;
      return first;
    }

    private boolean take(Row row) {
      return isFirstKey(row) && (filter == null || filter.accepts(row, context, stats));
    }

    /** Takes a key, and passes over those that begin alike if it stands for them. */
    private boolean takeFirstOfEqual(Row row) {
      KeyReader values = new KeyReader(row.key, row.types);
      int start = 0;
      int end = 0;
      for (int i = 0; i < distinct.fields(); i++) {
        start = end;
        end = values.skip(index.fields().get(i).descending());
      }
      IndexField field = index.fields().get(distinct.fields() - 1);
      // null and undefined take one byte
      Value nullish =
          distinct.ofElements() && end - start == 1
              ? new KeyReader(new byte[] {row.key[start]}, new byte[0]).next(field.descending())
              : Value.TRUE;
      boolean isValue = distinct.ofElements() && !nullish.isNullish();
      if (!isValue && !isFirstKey(row)) {
        return false;
      }
      if ((distinct.skipsStrings() || KeyReader.canRestore(row.types))
          && (!nullish.isNullish() || has(row, field.path(), nullish))) {
        KeyRange equal = IndexBounds.startingWith(Arrays.copyOf(row.key, end));
        walk.skipTo(backward ? equal.low() : equal.high());
      }
      return true;
    }

    /** A missing field has the key null too, and an empty array the key undefined. */
    private boolean has(Row row, FieldPath path, Value nullish) {
      stats.docsExamined++;
      row.document = context.document(row.recordId);
      return row.document != null && path.valueIn(row.document).type() == nullish.type();
    }

    @Override
    public void detach() {
      walk.closeCursor();
    }

    @Override
    public void close() {
      walk.closeCursor();
      super.close();
    }
  }
}

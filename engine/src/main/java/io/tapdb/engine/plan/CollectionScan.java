// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.batch.BatchSink;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Tables;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Reads every document of a collection in natural order and returns those that match.
 *
 * @param filter null accepts everything
 * @param tailing whether it follows a capped collection, and must not pass over a document silently
 * @param fields the top-level fields that its documents must have; null for all
 */
public record CollectionScan(
    CollectionEntry collection,
    Filter filter,
    boolean backward,
    boolean tailing,
    Set<String> fields)
    implements PlanNode {
  public CollectionScan(CollectionEntry collection, Filter filter, boolean backward) {
    this(collection, filter, backward, false, null);
  }

  /** The same scan for a reader that needs only so much of each document. */
  public CollectionScan returning(Dependencies needed) {
    return new CollectionScan(collection, filter, backward, tailing, RecordReader.fieldsOf(needed));
  }

  @Override
  public String stage() {
    return "COLLSCAN";
  }

  @Override
  public void describe(DocWriter into) {
    if (filter != null) {
      into.put("filter", Filters.describe(filter));
    }
    into.put("direction", backward ? "backward" : "forward");
  }

  @Override
  public boolean scansCollection() {
    return true;
  }

  @Override
  public PlanNode counting() {
    // the filter of a clustered collection bounds its scan
    return collection.isClustered()
        ? this
        : new CollectionScan(collection, null, backward, false, Set.of());
  }

  @Override
  public int conditions() {
    return filter == null ? 0 : Filters.conditions(filter);
  }

  @Override
  public Stage open(ScanContext context) {
    return collection.isClustered()
        ? new ClusteredScan(this, context, filter, backward)
        : new Scan(this, context);
  }

  private static final class Scan extends Stage {
    /** Stepping over so many records costs about as much as a seek. */
    private static final int STEPS_PER_SEEK = 8;

    private final CollectionScan node;
    private final ColumnScan columns;
    private final ScanContext context;
    private final Set<String> tested;
    private EntryCursor cursor;
    private RecordReader reader;
    private int number;
    private long last;

    Scan(CollectionScan node, ScanContext context) {
      super(node, List.of());
      this.node = node;
      this.context = context;
      this.columns = new ColumnScan(node, context, stats);
      this.tested =
          node.filter == null ? null : RecordReader.fieldsOf(Filters.dependencies(node.filter));
    }

    @Override
    public void feed(Supplier<BatchSink> sink) {
      columns.feed(sink);
      closeCursor();
    }

    @Override
    protected boolean advance(Row row) {
      while (true) {
        if (columns.isActive() && nextByColumns(row)) {
          return true;
        }
        context.tick();
        if (cursor == null || number != context.number()) {
          open();
        }
        if (!cursor.next()) {
          return false;
        }
        long next = Tables.recordId(cursor.key());
        if (columns.takesOver(next)) {
          closeCursor();
          continue;
        }
        if (node.tailing) {
          checkNotOvertaken(next);
        }
        last = next;
        stats.docsExamined++;
        Doc document = reader.match(cursor);
        if (document != null) {
          row.recordId = last;
          row.document = document;
          row.key = null;
          return true;
        }
      }
    }

    private boolean nextByColumns(Row row) {
      long id = columns.nextRecord();
      if (id == 0) {
        last = columns.position();
        closeCursor();
        return false;
      }
      row.recordId = id;
      row.document = node.fields != null && node.fields.isEmpty() ? Doc.EMPTY : fetch(id);
      row.key = null;
      last = id;
      return true;
    }

    /** Reads a later record that is known to exist and to match. */
    private Doc fetch(long id) {
      if (cursor == null || number != context.number()) {
        last = id - 1;
        open();
      } else if (id - last > STEPS_PER_SEEK) {
        cursor.seek(Tables.recordKey(id));
      }
      long found = 0;
      while (found < id && cursor.next()) {
        found = Tables.recordId(cursor.key());
      }
      if (found != id) {
        throw new IllegalStateException(
            "a column has the record " + id + ", which its snapshot lacks");
      }
      return reader.used(cursor);
    }

    @Override
    protected void describeRun(DocWriter into) {
      columns.use.describe(into);
    }

    /**
     * The oldest documents go first, so a gap after one that is still there is a client's delete.
     */
    private void checkNotOvertaken(long next) {
      if (last != 0 && next > last + 1 && context.document(last) == null) {
        throw new TapdbException(
            ErrorCode.CAPPED_POSITION_LOST,
            "the capped collection "
                + node.collection.namespace()
                + " has dropped documents that the tailable cursor had not read yet");
      }
    }

    private void open() {
      closeCursor();
      KeyRange left = KeyRange.ALL;
      if (last != 0) {
        left =
            node.backward
                ? new KeyRange(null, Tables.recordKey(last))
                : new KeyRange(Tables.recordKey(last + 1), null);
      }
      number = context.number();
      cursor = context.scan(node.collection.recordTable(), left, node.backward);
      cursor.deferValues();
      reader = new RecordReader(node.filter, tested, node.fields, context.operation().meter());
    }

    private void closeCursor() {
      if (cursor != null) {
        context.close(cursor);
        cursor = null;
        reader = null;
      }
    }

    @Override
    public void detach() {
      columns.detach();
      closeCursor();
    }

    @Override
    public void close() {
      detach();
    }
  }
}

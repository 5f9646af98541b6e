// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.store.Tables;
import java.util.List;
import java.util.Objects;

/**
 * Finds documents by the values of their {@code _id}: the fastest plan.
 *
 * @param ids values in ascending order without duplicates
 * @param filter a further condition, or null
 */
public record IdLookup(IndexEntry index, List<Value> ids, Filter filter) implements PlanNode {
  @Override
  public String stage() {
    return "IDHACK";
  }

  @Override
  public void describe(DocWriter into) {
    into.put("keyPattern", index.keyPattern()).put("indexName", index.name());
    if (filter != null) {
      into.put("filter", Filters.describe(filter));
    }
  }

  @Override
  public int conditions() {
    return filter == null ? 0 : Filters.conditions(filter);
  }

  @Override
  public Stage open(ScanContext context) {
    return new Lookup(this, context);
  }

  private static final class Lookup extends Stage {
    private final IdLookup node;
    private final ScanContext context;
    private final FetchWindow window;
    private int at;

    Lookup(IdLookup node, ScanContext context) {
      super(node, List.of());
      this.node = node;
      this.context = context;
      this.window = new FetchWindow(context, stats, this::readEarly);
    }

    /** First all entries of the index, and then all documents. */
    private void readEarly(int rows) {
      int table = node.index.table();
      List<byte[]> keys =
          node.ids.subList(at, Math.min(at + rows, node.ids.size())).stream()
              .map(KeyWriter::keyOf)
              .toList();
      context.readEarly(table, keys);
      context.readEarly(
          keys.stream()
              .map(key -> context.get(table, key))
              .filter(Objects::nonNull)
              .map(entry -> Tables.recordId(entry, 0))
              .toList());
    }

    @Override
    protected boolean advance(Row row) {
      while (at < node.ids.size()) {
        context.tick();
        window.step();
        byte[] key = KeyWriter.keyOf(node.ids.get(at++));
        int table = node.index.table();
        byte[] entry = context.get(table, key);
        stats.keysExamined += entry == null ? 0 : 1;
        if (entry != null && take(row, Tables.recordId(entry, 0))) {
          return true;
        }
      }
      return false;
    }

    private boolean take(Row row, long recordId) {
      stats.docsExamined++;
      Doc document =
          at < node.ids.size() ? context.document(recordId, window) : context.document(recordId);
      if (document == null || (node.filter != null && !node.filter.matches(document))) {
        return false;
      }
      row.recordId = recordId;
      row.document = document;
      row.index = node.index;
      row.key = null;
      return true;
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.Rows;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.KeyReader;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.sort.KeyedDoc;
import io.tapdb.document.sort.SortPattern;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.IndexField;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * Sorts rows by the values in their index keys, so that only the documents which the query returns
 * have to be read.
 *
 * @param filter tests a document that is read from a later snapshot than its key
 */
public record SortKeys(SortRows sort, Order order, Filter filter) implements PlanNode {
  /** Where keys have the values of a sort. */
  public static final class Order {
    /** For each index that rows come from, its field for each part of the pattern. */
    private final IdentityHashMap<IndexEntry, int[]> fields = new IdentityHashMap<>();

    /**
     * For each index, how its values are read; empty if the bytes of all keys are in the order of
     * the sort. Those cannot be compared with the sort key of a document.
     */
    private final IdentityHashMap<IndexEntry, KeyDocuments> values = new IdentityHashMap<>();

    private Order() {}

    /**
     * The order for the rows of a step; null unless some come with keys that have its values, and
     * all others with their documents.
     */
    public static Order of(PlanNode keys, SortPattern pattern, Collation collation) {
      Order order = new Order();
      boolean byValues = false;
      for (PlanNode scan : branches(keys).toList()) {
        int[] own = scan instanceof IndexScan ? fieldsOf(pattern, scan.index()) : null;
        if (own != null) {
          order.fields.put(scan.index(), own);
        } else if (!bringsDocuments(scan)) {
          return null;
        }
        byValues |= own == null || !scan.index().collation().equals(collation);
      }
      if (byValues) {
        Dependencies needed = new Dependencies();
        pattern.parts().forEach(part -> needed.add(part.path().text()));
        for (IndexEntry index : order.fields.keySet()) {
          order.values.put(index, KeyDocuments.of(index, needed, path -> false, false));
        }
      }
      return order.fields.isEmpty() ? null : order;
    }

    private static boolean bringsDocuments(PlanNode step) {
      return step instanceof Fetch || step instanceof IdLookup || step instanceof CoveredProjection;
    }

    private static Stream<PlanNode> branches(PlanNode step) {
      return step.alternatives().stream()
          .flatMap(
              way ->
                  way instanceof Union
                      ? way.inputs().stream().flatMap(Order::branches)
                      : Stream.of(way));
    }

    private static int[] fieldsOf(SortPattern pattern, IndexEntry index) {
      int[] fields = new int[pattern.parts().size()];
      for (int i = 0; i < fields.length; i++) {
        SortPattern.Part part = pattern.parts().get(i);
        fields[i] = part.metadata() == null ? IndexField.holding(part.path(), index.fields()) : -1;
        if (fields[i] < 0 || index.isMultikey(fields[i]) || pattern.isComputed()) {
          return null;
        }
      }
      return fields;
    }
  }

  @Override
  public String stage() {
    return sort.stage();
  }

  @Override
  public void describe(DocWriter into) {
    sort.describe(into);
  }

  @Override
  public List<PlanNode> inputs() {
    return sort.inputs();
  }

  @Override
  public Stage open(Reader reader) {
    return new Sorting(reader);
  }

  /** The encoded values of the sort, each in its direction. */
  private byte[] sortKey(Row row) {
    List<IndexField> all = row.index.fields();
    KeyReader values = new KeyReader(row.key, row.types);
    int[] starts = new int[all.size() + 1];
    for (int i = 0; i < all.size(); i++) {
      starts[i + 1] = values.skip(all.get(i).descending());
    }
    int[] own = order.fields.get(row.index);
    KeyWriter key = new KeyWriter();
    for (int i = 0; i < own.length; i++) {
      byte[] value = Arrays.copyOfRange(row.key, starts[own[i]], starts[own[i] + 1]);
      if (all.get(own[i]).descending() != sort.pattern().parts().get(i).descending()) {
        for (int at = 0; at < value.length; at++) {
          value[at] = (byte) ~value[at];
        }
      }
      key.raw(value);
    }
    return key.end().toByteArray();
  }

  private final class Sorting extends Stage {
    private final Reader reader;
    private final List<IndexEntry> indexes = new ArrayList<>(1);
    private final IdentityHashMap<IndexEntry, Integer> numbers = new IdentityHashMap<>();
    private Rows sorted;
    private int snapshot;

    Sorting(Reader reader) {
      super(SortKeys.this, List.of(sort.input().open(reader)));
      this.reader = reader;
    }

    @Override
    protected boolean advance(Row row) {
      if (sorted == null) {
        snapshot = reader.number();
        sorted = sort.sorted(input(), reader, (each, sorter) -> sorter.add(packed(each)));
      }
      for (Doc next = sorted.next(); next != null; next = sorted.next()) {
        if (next.has("d")) {
          row.clear();
          row.recordId = 0;
          row.document = next.get("d").doc();
          return true;
        }
        row.index = indexes.get(next.get("i").int32());
        row.recordId = next.get("r").int64();
        row.key = next.get("k").binaryData();
        row.types = null;
        row.document = null;
        // the key of a changed document says neither that it matches nor where it belongs
        if (snapshot == reader.number() || (reader.stillHas(row) && stillMatches(row))) {
          return true;
        }
        reader.operation().meter().step();
      }
      return false;
    }

    /** Equal keys stand for values that a filter may tell apart, such as 1 and 1.0. */
    private boolean stillMatches(Row row) {
      stats.docsExamined++;
      row.document = reader.document(row.recordId);
      return row.document != null && filter.matches(row.document);
    }

    /** A document that has been read is sorted itself, as by {@link SortRows}. */
    private KeyedDoc packed(Row row) {
      byte[] key;
      if (order.values.isEmpty()) {
        key = sortKey(row);
      } else {
        Doc values =
            row.document != null
                ? row.document
                : order.values.get(row.index).of(row, reader, stats);
        key = sort.pattern().keyOf(values);
      }
      if (row.document != null) {
        return new KeyedDoc(key, new DocWriter().put("d", row.document).build());
      }
      if (numbers.putIfAbsent(row.index, indexes.size()) == null) {
        indexes.add(row.index);
      }
      DocWriter packed = new DocWriter(row.key.length + 40);
      packed.put("i", numbers.get(row.index)).put("r", row.recordId);
      return new KeyedDoc(key, packed.put("k", Value.binary(0, row.key)).build());
    }

    @Override
    public void close() {
      if (sorted != null) {
        sorted.close();
      }
      super.close();
    }
  }
}

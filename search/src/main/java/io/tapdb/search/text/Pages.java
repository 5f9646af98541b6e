// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import io.tapdb.document.QueryMemory;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.text.Indexed;
import io.tapdb.document.search.text.PageToken;
import io.tapdb.document.search.text.SortKey;
import io.tapdb.document.search.text.TextRequest;
import io.tapdb.search.cost.MeteredSearcher;
import io.tapdb.search.schema.RecordField;
import io.tapdb.search.text.field.Keys;
import io.tapdb.search.text.field.LuceneField;
import io.tapdb.search.text.query.Fields;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.lucene.search.FieldDoc;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.Sort;
import org.apache.lucene.search.SortField;
import org.apache.lucene.search.TopFieldCollectorManager;
import org.apache.lucene.util.BytesRef;

/**
 * Finds the hits of a query in their order, a page at a time. Each page takes a pass over the
 * matches, so the pages grow eightfold as long as the query gets memory for them: all hits cost a
 * few passes, and the first ones little.
 */
final class Pages implements AutoCloseable {
  /** A cursor's first batch fits in. */
  private static final int USUAL_FIRST_PAGE = 128;

  private static final int MAX_FIRST_PAGE = 2048;
  private static final int GROWTH = 8;
  private static final int HIT_BYTES = 160;
  private static final int KEY_BYTES = 96;

  private final MeteredSearcher searcher;
  private final Query query;
  private final List<SortKey> keys;
  private final boolean embedded;
  private final Sort sort;
  private final QueryMemory.Part memory;
  private int size;
  private ScoreDoc[] page;
  private int at;
  private FieldDoc current;

  Pages(Search search, Query query) {
    TextRequest.Order order = search.request().order();
    this.searcher = search.searcher();
    this.query = query;
    keys = order.keys();
    embedded = !search.level().isRoot();
    memory = search.scope().operation().queryMemory().part("the hits of a search");
    sort = sort(search.fields(), order.backwards());
    long wanted = search.scope().wanted();
    size = wanted == 0 ? USUAL_FIRST_PAGE : (int) Math.min(wanted, MAX_FIRST_PAGE);
    current = order.start() == null ? null : place(order.start());
  }

  /** Ties go by record, so that the order is the same whichever segments hold the hits. */
  private Sort sort(Fields fields, boolean backwards) {
    List<SortField> all = new ArrayList<>();
    keys.forEach(key -> all.add(sortField(key, fields, backwards)));
    all.add(new SortField(RecordField.NAME, SortField.Type.LONG, backwards));
    if (embedded) {
      all.add(new SortField(LuceneField.PART, SortField.Type.LONG, backwards));
    }
    return new Sort(all.toArray(SortField[]::new));
  }

  private SortField sortField(SortKey key, Fields fields, boolean backwards) {
    boolean descending = key.descending() != backwards;
    if (key.isScore()) {
      return descending ? SortField.FIELD_SCORE : new SortField(null, SortField.Type.SCORE, true);
    }
    if (fields.types(key.path()).stream().noneMatch(Pages::isSortable)) {
      throw Fields.notIndexedAs(key.path(), "token, number, date, boolean, objectId or uuid");
    }
    return new KeySort(
        fields.name(LuceneField.Kind.SORT, key.path()), key, descending, memory::add);
  }

  private static boolean isSortable(Indexed type) {
    return type instanceof Indexed.Token
        || type instanceof Indexed.Numeric
        || type instanceof Indexed.Plain;
  }

  /** Moves to the next hit; false at the end. */
  boolean next() throws IOException {
    if (page == null || (at == page.length && page.length == size)) {
      turn();
    }
    if (at == page.length) {
      return false;
    }
    current = (FieldDoc) page[at++];
    return true;
  }

  private void turn() throws IOException {
    if (page != null) {
      long hitBytes = hitBytes(current);
      long larger = Math.min((long) size * GROWTH, searcher.getIndexReader().maxDoc() + 1L);
      while (larger > size && !memory.tryResize(larger * hitBytes)) {
        larger /= 2;
      }
      size = (int) Math.max(size, larger);
    }
    // the keys are charged as they are read
    long fields = keys.stream().filter(key -> !key.isScore()).count();
    memory.resize(size * (HIT_BYTES + fields * KEY_BYTES));
    page =
        searcher.search(query, new TopFieldCollectorManager(sort, size, current, size)).scoreDocs;
    at = 0;
    memory.resize(Stream.of(page).mapToLong(hit -> hitBytes((FieldDoc) hit)).sum());
    int scoreKey = keys.stream().map(SortKey::isScore).toList().indexOf(true);
    if (scoreKey < 0) {
      searcher.score(page, query);
    } else {
      for (ScoreDoc hit : page) {
        hit.score = (Float) ((FieldDoc) hit).fields[scoreKey];
      }
    }
  }

  private static long hitBytes(FieldDoc hit) {
    long bytes = HIT_BYTES;
    for (Object key : hit.fields) {
      bytes += key instanceof BytesRef text ? KEY_BYTES + 2L * text.length : 0;
    }
    return bytes;
  }

  int document() {
    return current.doc;
  }

  float score() {
    return current.score;
  }

  long recordId() {
    return (Long) current.fields[keys.size()];
  }

  /** Which embedded document of its record the hit is. */
  long part() {
    return embedded ? (Long) current.fields[keys.size() + 1] : 0;
  }

  PageToken token() {
    List<Value> values = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      if (current.fields[i] instanceof BytesRef key) {
        values.add(Value.binary(0, Keys.bytes(key)));
      } else {
        values.add(
            current.fields[i] instanceof Float score ? Value.of((double) score) : Value.NULL);
      }
    }
    return new PageToken(values, recordId(), part());
  }

  /** Lucene takes a hit with equal keys only if its number is higher than the one given here. */
  private FieldDoc place(PageToken token) {
    List<Object> values = new ArrayList<>();
    for (Value key : token.keys()) {
      if (key.isNumber()) {
        values.add((float) key.float64());
      } else {
        values.add(key.isNullish() ? null : new BytesRef(key.binaryData()));
      }
    }
    values.add(token.recordId());
    if (embedded) {
      values.add(token.part());
    }
    return new FieldDoc(Integer.MAX_VALUE, Float.NaN, values.toArray());
  }

  @Override
  public void close() {
    memory.close();
  }
}

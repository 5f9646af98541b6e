// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.Interval;
import io.tapdb.document.filter.Intervals;
import io.tapdb.document.filter.PathFilter;
import io.tapdb.search.schema.UnknownValues;
import io.tapdb.search.terms.KeyRange;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermInSetQuery;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;

/**
 * The values at declared paths as terms, which are their keys in an ordinary index. Each value that
 * a filter would test is a term, so a document passes a test exactly if it has a term within the
 * test's bounds. Only a missing field has none: as in MongoDB, it does not equal null here.
 */
final class FilterTerms implements FilterPaths {
  /** A longer key is cut, which keeps its order to all shorter ones. */
  private static final int MAX_BYTES = 1024;

  /** The term of any value. It comes before all keys. */
  private static final BytesRef EXISTS = new BytesRef();

  private final Map<String, FieldPath> paths = new LinkedHashMap<>();

  FilterTerms(List<String> paths) {
    paths.forEach(path -> this.paths.put(path, FieldPath.of(path)));
  }

  private static String name(FieldPath path) {
    return path.text() + "\0filter";
  }

  /** Adds the terms of a document, but none of a path that has too many. */
  void add(Document into, Doc source, ValueBudget budget) {
    for (FieldPath path : paths.values()) {
      Set<BytesRef> terms = new LinkedHashSet<>();
      Filters.forEachValueAt(
          source,
          path,
          value -> {
            terms.add(EXISTS);
            if (!value.isArray() && budget.hasRoom(terms.size() - 1)) {
              terms.add(term(value));
            }
          });
      // the term EXISTS is no value
      if (!terms.isEmpty() && budget.take(path.text(), terms.size() - 1)) {
        terms.forEach(term -> into.add(new StringField(name(path), term, Field.Store.NO)));
      } else if (!terms.isEmpty()) {
        UnknownValues.mark(into, path.text());
      }
    }
  }

  private static BytesRef term(Value value) {
    byte[] key = KeyWriter.keyOf(value);
    return new BytesRef(key.length > MAX_BYTES ? Arrays.copyOf(key, MAX_BYTES) : key);
  }

  @Override
  public Query find(PathFilter test) {
    if (!paths.containsKey(test.path().text())) {
      return null;
    }
    String name = name(test.path());
    if (test.operator().equals("$exists")) {
      return new TermQuery(new Term(name, EXISTS));
    }
    Intervals bounds = test.scalarIntervals();
    if (bounds == null || !bounds.isExact() || bounds.areOpen()) {
      return null;
    }
    if (!bounds.arePoints()) {
      return bounds.list().size() == 1 ? range(name, bounds.list().getFirst()) : null;
    }
    List<BytesRef> terms = bounds.list().stream().map(point -> term(point.low())).toList();
    if (terms.stream().anyMatch(term -> term.length == MAX_BYTES)) {
      return null;
    }
    return terms.size() == 1
        ? new TermQuery(new Term(name, terms.getFirst()))
        : new TermInSetQuery(name, terms);
  }

  private static Query range(String name, Interval range) {
    BytesRef low = term(range.low());
    BytesRef high = term(range.high());
    return Math.max(low.length, high.length) == MAX_BYTES
        ? null
        : new KeyRange(name, low, high, range.lowInclusive(), range.highInclusive());
  }
}

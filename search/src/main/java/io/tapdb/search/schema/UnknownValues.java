// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.schema;

import io.tapdb.document.search.text.SearchPath;
import io.tapdb.search.terms.KeyRange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.BytesRefBuilder;

/**
 * Marks the paths at or below which the index has left out values of a document. Like a null in
 * SQL, such a path passes neither a condition nor its negation. Taken as missing, a long list of
 * blocked users would block nobody.
 */
public final class UnknownValues {
  /** The path above all others. */
  public static final String ALL = "";

  private static final String FIELD = "unknown";

  /** Longer paths share the mark of their beginning. */
  private static final int MAX_CHARS = 1024;

  private UnknownValues() {}

  /** Stands for the grams of a path, which can be left out without its words. */
  public static String gramsOf(String path) {
    return path + "\0grams";
  }

  public static void mark(Document document, String path) {
    document.add(new StringField(FIELD, cut(path), Field.Store.NO));
  }

  private static String cut(String path) {
    return path.substring(0, Math.min(path.length(), MAX_CHARS));
  }

  /** The queries for the documents whose values at a path are unknown; usually none. */
  public static List<Query> at(SearchPath path, IndexReader index) throws IOException {
    List<Query> queries = new ArrayList<>();
    if (index.getDocCount(FIELD) == 0) {
      return queries;
    }
    int star = path.wildcard() ? path.name().indexOf('*') : -1;
    String fixed = cut(star < 0 ? path.name() : path.name().substring(0, star));
    for (int end = 0; end <= fixed.length(); end++) {
      if (end == 0 || end == fixed.length() || fixed.charAt(end) == '.') {
        Term mark = new Term(FIELD, fixed.substring(0, end));
        if (index.docFreq(mark) > 0) {
          queries.add(new TermQuery(mark));
        }
      }
    }
    if (star >= 0) {
      queries.add(beginningWith(fixed));
    }
    return queries;
  }

  private static Query beginningWith(String prefix) {
    BytesRefBuilder end = new BytesRefBuilder();
    end.copyChars(prefix);
    // no text in UTF-8 has this byte
    end.append((byte) 0xff);
    return new KeyRange(FIELD, new BytesRef(prefix), end.toBytesRef(), true, false);
  }
}

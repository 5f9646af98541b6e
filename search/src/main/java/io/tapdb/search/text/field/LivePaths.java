// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.field;

import io.tapdb.document.search.text.Level;
import io.tapdb.document.search.text.TextDefinition;
import io.tapdb.search.schema.RecordField;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.lucene.index.FieldInfo;
import org.apache.lucene.index.FieldInfos;
import org.apache.lucene.index.FilterLeafReader;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;

/**
 * Tells which paths the live documents of one segment have. Lucene's own list of fields also has
 * those of deleted documents.
 */
public final class LivePaths {
  /** Without the meter of a query, which would charge postings that are dropped at once. */
  private final LeafReader segment;

  private final Bits live;
  private final Map<String, TermsEnum> marksByField = new HashMap<>();
  private PostingsEnum postings;

  public LivePaths(LeafReader segment) {
    this.segment = FilterLeafReader.unwrap(segment);
    this.live = segment.getLiveDocs();
  }

  /** The marks of the dynamic paths that count against the bound of an index. */
  public static Set<String> dynamic(IndexReader index, TextDefinition definition)
      throws IOException {
    Set<String> marks = new HashSet<>();
    for (LeafReaderContext leaf : index.leaves()) {
      LivePaths paths = new LivePaths(leaf.reader());
      for (FieldInfo info : leaf.reader().getFieldInfos()) {
        LuceneField field = LuceneField.parse(info.name);
        if (field != null
            && !marks.contains(field.mark())
            && field.isDynamic(definition)
            && paths.has(field)) {
          marks.add(field.mark());
        }
      }
    }
    return marks;
  }

  /** Whether documents have values at a path, and the index had no room for any of them. */
  public static boolean isRefused(IndexReader index, Level level, String path) throws IOException {
    String mark = LuceneField.mark(level.path(), path);
    if (index.docFreq(new Term(LuceneField.REFUSED, mark)) == 0
        && index.docFreq(new Term(LuceneField.FORMERLY_REFUSED, mark)) == 0) {
      return false;
    }
    boolean refused = false;
    for (LeafReaderContext leaf : index.leaves()) {
      LivePaths paths = new LivePaths(leaf.reader());
      FieldInfos fields = leaf.reader().getFieldInfos();
      if (Stream.of(LuceneField.Kind.values())
              .anyMatch(kind -> fields.fieldInfo(kind.at(level, path)) != null)
          && paths.isLive(LuceneField.PRESENT, mark)) {
        return false;
      }
      refused |=
          paths.isLive(LuceneField.REFUSED, mark)
              || paths.isLive(LuceneField.FORMERLY_REFUSED, mark);
    }
    return refused;
  }

  /** Some records with a refused path that would now get in, or that 0.8.0 has refused. */
  public static Set<Long> mendable(IndexReader index, DynamicPaths bound, int most)
      throws IOException {
    Set<Long> records = new TreeSet<>();
    int room = bound.room();
    for (LeafReaderContext leaf : index.leaves()) {
      LivePaths paths = new LivePaths(leaf.reader());
      TermsEnum former = paths.marks(LuceneField.FORMERLY_REFUSED);
      while (records.size() < most && former.next() != null) {
        paths.gather(former, records, most);
      }
      if (leaf.reader().terms(LuceneField.REFUSED) == null) {
        continue;
      }
      TermsEnum refused = paths.marks(LuceneField.REFUSED);
      while (room > 0 && refused.next() != null) {
        if (paths.toFirstLive(refused)) {
          room--;
          paths.gather(refused, records, most);
        }
      }
      TermsEnum sought = leaf.reader().terms(LuceneField.REFUSED).iterator();
      for (String mark : bound.admitted()) {
        if (sought.seekExact(new BytesRef(mark))) {
          paths.gather(sought, records, most);
        }
      }
    }
    return records;
  }

  /** Whether a live document has a value at the path of a field. */
  public boolean has(LuceneField field) throws IOException {
    return isLive(LuceneField.PRESENT, field.mark());
  }

  private boolean isLive(String field, String mark) throws IOException {
    TermsEnum marks = marks(field);
    return marks.seekExact(new BytesRef(mark)) && (live == null || toFirstLive(marks));
  }

  private TermsEnum marks(String field) throws IOException {
    if (!marksByField.containsKey(field)) {
      marksByField.put(field, Terms.getTerms(segment, field).iterator());
    }
    return marksByField.get(field);
  }

  private void gather(TermsEnum mark, Set<Long> records, int most) throws IOException {
    for (boolean more = toFirstLive(mark); more && records.size() < most; more = toNextLive()) {
      records.add(RecordField.of(segment, postings.docID()));
    }
  }

  private boolean toFirstLive(TermsEnum mark) throws IOException {
    postings = mark.postings(postings, PostingsEnum.NONE);
    return toNextLive();
  }

  private boolean toNextLive() throws IOException {
    while (postings.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
      if (live == null || live.get(postings.docID())) {
        return true;
      }
    }
    return false;
  }
}

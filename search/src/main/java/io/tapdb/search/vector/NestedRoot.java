// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.PathFilter;
import io.tapdb.search.schema.RecordField;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.ReaderUtil;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.FixedBitSet;

/**
 * The path of an array whose documents have vectors of their own. Each of them is one of Lucene's
 * documents, and they come right before that of their record.
 */
record NestedRoot(FieldPath path) {
  /** The place of a nested document among the {@link #children} of its record. */
  private static final String PLACE = "nested\0place";

  private static final Term ROOT = new Term("nested\0root", "");

  /** Lucene's document for a record. */
  static Document newRoot() {
    Document root = new Document();
    root.add(new StringField(ROOT.field(), ROOT.bytes(), Field.Store.NO));
    return root;
  }

  /** Lucene's document for one of its children. */
  static Document newChild(int place) {
    Document child = new Document();
    child.add(new NumericDocValuesField(PLACE, place));
    return child;
  }

  /** The nested documents of a record. */
  List<Value> children(Doc record) {
    List<Value> children = new ArrayList<>();
    Filters.forEachValueAt(record, path, children::add);
    children.removeIf(value -> !value.isDocument());
    return children;
  }

  /** A document that has nothing but one child, so that whole paths lead into it. */
  Doc alone(Value child) {
    Value value = child;
    for (String part : path.parts().reversed()) {
      value = Value.of(new DocWriter().put(part, value).build());
    }
    return value.doc();
  }

  /** The records as the scope of a filter that selects their children. */
  static FilterScope parents(Records records) {
    return new Parents(records);
  }

  /**
   * The children as the scope of a filter.
   *
   * @param records has the paths that lead into them
   */
  FilterScope filterScope(Records records) {
    return new Children(this, records);
  }

  private record Parents(Records records) implements FilterScope {
    @Override
    public Selection indexed(PathFilter test, boolean orUnknown) throws IOException {
      Selection matching = records.indexed(test, orUnknown);
      if (matching == null) {
        return null;
      }
      Selection roots = Selection.of(new TermQuery(ROOT), records.searcher());
      return leaf -> withChildren(matching.in(leaf), roots.in(leaf));
    }

    private static FixedBitSet withChildren(FixedBitSet parents, FixedBitSet roots) {
      FixedBitSet blocks = new FixedBitSet(roots.length());
      for (int first = 0; first < roots.length(); ) {
        int root = roots.nextSetBit(first);
        if (root == DocIdSetIterator.NO_MORE_DOCS) {
          break;
        }
        if (parents.get(root)) {
          blocks.set(first, root + 1);
        }
        first = root + 1;
      }
      return blocks;
    }

    @Override
    public Selection read(Filter filter) throws IOException {
      return records.read(filter);
    }

    @Override
    public Selection readFew(Filter filter, int most) throws IOException {
      return records.readFew(filter, most);
    }

    @Override
    public boolean matches(Filter filter, Neighbor neighbor) {
      return records.matches(filter, neighbor);
    }
  }

  private static final class Children implements FilterScope {
    private final NestedRoot root;
    private final Records records;
    private long recordId;

    /** The children of that record, or null. */
    private List<Value> children;

    Children(NestedRoot root, Records records) {
      this.root = root;
      this.records = records;
    }

    @Override
    public Selection indexed(PathFilter test, boolean orUnknown) throws IOException {
      return records.indexed(test, orUnknown);
    }

    @Override
    public Selection read(Filter filter) {
      return leaf -> {
        FixedBitSet bits = new FixedBitSet(leaf.reader().maxDoc());
        Bits live = leaf.reader().getLiveDocs();
        NumericDocValues places = DocValues.getNumeric(leaf.reader(), PLACE);
        NumericDocValues ids = DocValues.getNumeric(leaf.reader(), RecordField.NAME);
        while (places.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
          int child = places.docID();
          if ((live == null || live.get(child))
              && ids.advanceExact(child)
              && matches(filter, ids.longValue(), places.longValue())) {
            bits.set(child);
          }
        }
        return bits;
      };
    }

    @Override
    public boolean matches(Filter filter, Neighbor neighbor) throws IOException {
      List<LeafReaderContext> leaves = records.searcher().getLeafContexts();
      LeafReaderContext leaf = leaves.get(ReaderUtil.subIndex(neighbor.document(), leaves));
      NumericDocValues places = DocValues.getNumeric(leaf.reader(), PLACE);
      return places.advanceExact(neighbor.document() - leaf.docBase)
          && matches(filter, neighbor.recordId(), places.longValue());
    }

    private boolean matches(Filter filter, long id, long place) {
      if (children == null || recordId != id) {
        Doc record = records.scope().record(id);
        records.scope().operation().meter().pass(record.length());
        children = root.children(record);
        recordId = id;
      }
      return filter.matches(root.alone(children.get((int) place)));
    }
  }
}

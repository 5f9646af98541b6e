// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import io.tapdb.search.cost.MeteredSearcher;
import io.tapdb.search.schema.RecordField;
import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.Weight;
import org.apache.lucene.util.Accountable;
import org.apache.lucene.util.FixedBitSet;

/** Some of Lucene's documents. Unlike a query of Lucene, it may have any number of clauses. */
@FunctionalInterface
interface Selection {
  Selection ALL = not(leaf -> new FixedBitSet(leaf.reader().maxDoc()));

  /** What a simple query and its weight take, without their states in the segments. */
  int WEIGHT_BYTES = 256;

  /** A new set of those in a segment, which may include deleted ones. */
  FixedBitSet in(LeafReaderContext leaf) throws IOException;

  static Selection of(Query query, MeteredSearcher searcher) throws IOException {
    long values = query instanceof Accountable set ? set.ramBytesUsed() : 0;
    searcher
        .cost()
        .keep(WEIGHT_BYTES + (long) Long.BYTES * searcher.getLeafContexts().size() + values);
    Weight weight = searcher.createWeight(searcher.rewrite(query), ScoreMode.COMPLETE_NO_SCORES, 1);
    return leaf -> searcher.matches(weight, leaf);
  }

  /** The documents of these records. */
  static Selection ofRecords(long[] ids, MeteredSearcher searcher) throws IOException {
    // looking up a term takes as long as reading the ids of some fifty documents
    boolean few = ids.length < searcher.getIndexReader().maxDoc() / 50;
    return of(
        few ? RecordField.anyOf(ids) : NumericDocValuesField.newSlowSetQuery(RecordField.NAME, ids),
        searcher);
  }

  static Selection not(Selection selection) {
    return leaf -> {
      FixedBitSet bits = selection.in(leaf);
      bits.flip(0, bits.length());
      return bits;
    };
  }

  static Selection allOf(List<Selection> parts) {
    return combined(parts.stream().filter(part -> part != ALL).toList(), FixedBitSet::and);
  }

  /** The union of at least one selection. */
  static Selection anyOf(List<Selection> parts) {
    return combined(parts, FixedBitSet::or);
  }

  private static Selection combined(
      List<Selection> parts, BiConsumer<FixedBitSet, FixedBitSet> operation) {
    if (parts.isEmpty()) {
      return ALL;
    }
    return leaf -> {
      FixedBitSet bits = parts.getFirst().in(leaf);
      for (Selection part : parts.subList(1, parts.size())) {
        operation.accept(bits, part.in(leaf));
      }
      return bits;
    };
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import io.tapdb.document.search.text.SortKey;
import java.io.IOException;
import java.util.function.LongConsumer;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.FilterSortedDocValues;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.SortedDocValues;
import org.apache.lucene.search.FieldComparator;
import org.apache.lucene.search.Pruning;
import org.apache.lucene.search.SortedSetSelector;
import org.apache.lucene.search.SortedSetSortField;
import org.apache.lucene.search.comparators.TermOrdValComparator;
import org.apache.lucene.util.BytesRef;

/** Sorts by the keys in a field, and charges the copies that Lucene keeps of the best ones. */
final class KeySort extends SortedSetSortField {
  private final boolean missingHighest;
  private final LongConsumer memory;

  KeySort(String field, SortKey key, boolean descending, LongConsumer memory) {
    super(
        field,
        descending,
        key.descending() ? SortedSetSelector.Type.MAX : SortedSetSelector.Type.MIN,
        key.missingHighest() ? STRING_LAST : STRING_FIRST);
    missingHighest = key.missingHighest();
    this.memory = memory;
  }

  @Override
  public FieldComparator<?> getComparator(int hits, Pruning pruning) {
    return new TermOrdValComparator(hits, getField(), missingHighest, getReverse(), pruning) {
      private long read;
      private long longest;
      private long charged;

      @Override
      protected SortedDocValues getSortedDocValues(LeafReaderContext leaf, String field)
          throws IOException {
        return new FilterSortedDocValues(
            SortedSetSelector.wrap(DocValues.getSortedSet(leaf.reader(), field), getSelector())) {
          @Override
          public BytesRef lookupOrd(int ord) throws IOException {
            BytesRef key = in.lookupOrd(ord);
            charge(key.length);
            return key;
          }
        };
      }

      // a better key takes the place of another, so there is at most one for each hit
      private void charge(int length) {
        read += length;
        longest = Math.max(longest, length);
        long more = Math.min(read, hits * longest) - charged;
        if (more > 0) {
          memory.accept(more);
          charged += more;
        }
      }
    };
  }
}

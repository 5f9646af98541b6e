// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import io.tapdb.document.QueryMemory;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.search.cost.SearchCost;
import io.tapdb.search.text.field.Keys;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.SortedSetDocValues;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.StringHelper;

/** The buckets of a facet over tokens: the most frequent first, and equal ones in their order. */
final class StringBuckets implements Buckets {
  private static final int ENTRY_BYTES = 112;
  private static final int WORK_OF_ENTRY = 64;
  private static final BytesRef STRINGS = Keys.beforeKind(Keys.of(Value.of("")));
  private static final Comparator<Map.Entry<BytesRef, Long>> BEST_FIRST =
      Map.Entry.<BytesRef, Long>comparingByValue()
          .reversed()
          .thenComparing(Map.Entry.comparingByKey());

  private final String field;
  private final int wanted;
  private final SearchCost cost;
  private final QueryMemory.Part memory;
  private final Map<BytesRef, Long> counts = new HashMap<>();
  private SortedSetDocValues values;

  /** By Lucene's numbers for the values of the segment. */
  private int[] inSegment;

  StringBuckets(String field, int wanted, SearchCost cost) {
    this.field = field;
    this.wanted = wanted;
    this.cost = cost;
    memory = cost.part("the buckets of a facet");
  }

  @Override
  public void begin(LeafReader segment) throws IOException {
    values = DocValues.getSortedSet(segment, field);
    memory.add(values.getValueCount() * Integer.BYTES);
    inSegment = new int[Math.toIntExact(values.getValueCount())];
  }

  @Override
  public int add(int document) throws IOException {
    int count = values.advanceExact(document) ? values.docValueCount() : 0;
    for (int i = count; i > 0; i--) {
      inSegment[(int) values.nextOrd()]++;
    }
    return count;
  }

  @Override
  public void end() throws IOException {
    for (int i = 0; i < inSegment.length; i++) {
      BytesRef key = inSegment[i] == 0 ? null : values.lookupOrd(i);
      cost.meter().count(key == null ? 1 : WORK_OF_ENTRY + key.length);
      if (key != null && StringHelper.startsWith(key, STRINGS)) {
        memory.add(counts.containsKey(key) ? 0 : ENTRY_BYTES + key.length);
        counts.merge(BytesRef.deepCopyOf(key), (long) inSegment[i], Long::sum);
      }
    }
    memory.add(-(long) inSegment.length * Integer.BYTES);
    inSegment = null;
  }

  @Override
  public List<Doc> result() {
    TreeSet<Map.Entry<BytesRef, Long>> best = new TreeSet<>(BEST_FIRST);
    for (Map.Entry<BytesRef, Long> bucket : counts.entrySet()) {
      cost.meter().count(WORK_OF_ENTRY + bucket.getKey().length);
      best.add(bucket);
      if (best.size() > wanted) {
        best.pollLast();
      }
    }
    return best.stream()
        .map(bucket -> Buckets.bucket(Keys.string(bucket.getKey()), bucket.getValue()))
        .toList();
  }

  @Override
  public void close() {
    counts.clear();
    memory.close();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.text.Facet;
import io.tapdb.document.search.text.Operator;
import io.tapdb.search.text.query.Fields;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.SortedNumericDocValues;

/** The buckets of a facet over numbers or dates. */
final class RangeBuckets implements Buckets {
  private final Facet.Ranges facet;
  private final String field;

  /** The lowest code of each bucket, and that after the last; without those beyond all codes. */
  private final long[] starts;

  private final long[] counts;
  private long others;
  private SortedNumericDocValues values;

  RangeBuckets(Facet.Ranges facet, Fields.Column column) {
    this.facet = facet;
    field = column.name();
    starts =
        facet.boundaries().stream()
            .map(boundary -> column.scale().from(new Operator.Bound(boundary, true)))
            .filter(Objects::nonNull)
            .mapToLong(Long::longValue)
            .toArray();
    counts = new long[facet.boundaries().size() - 1];
  }

  @Override
  public void begin(LeafReader segment) throws IOException {
    values = DocValues.getSortedNumeric(segment, field);
  }

  @Override
  public int add(int document) throws IOException {
    int last = -1;
    int count = values.advanceExact(document) ? values.docValueCount() : 0;
    for (int i = count; i > 0; i--) {
      int bucket = bucketOf(values.nextValue());
      if (bucket > last && bucket < counts.length) {
        counts[bucket]++;
        last = bucket;
      }
    }
    others += last < 0 ? 1 : 0;
    return count;
  }

  /** The last bucket that starts at or below a code. Rounding may give several the same start. */
  private int bucketOf(long code) {
    int found = Arrays.binarySearch(starts, code);
    if (found < 0) {
      return -found - 2;
    }
    while (found + 1 < starts.length && starts[found + 1] == code) {
      found++;
    }
    return found;
  }

  @Override
  public List<Doc> result() {
    List<Doc> buckets = new ArrayList<>();
    for (int i = 0; i < counts.length; i++) {
      buckets.add(Buckets.bucket(facet.boundaries().get(i), counts[i]));
    }
    if (facet.others() != null) {
      buckets.add(Buckets.bucket(Value.of(facet.others()), others));
    }
    return buckets;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import static io.tapdb.document.QueryFixture.context;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.sort.KeyTuples;
import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FilterBoundsTest {
  /** All leaves of a filter, including those in {@code $elemMatch} with their full path. */
  private static List<PathFilter> leaves(Filter filter) {
    if (filter instanceof PathFilter leaf) {
      return List.of(leaf);
    }
    List<PathFilter> leaves = new ArrayList<>();
    filter.children().forEach(child -> leaves.addAll(leaves(child)));
    return leaves;
  }

  private static List<Value> keys(FieldPath path, Doc document) {
    List<Value> keys = new ArrayList<>();
    boolean picks = FieldPath.arrayIndex(path.parts().getLast()) >= 0;
    new KeyTuples(List.of(path)).of(document, tuple -> keys.add(tuple[0]));
    // unlike a sort, an index has the elements of an array at a position
    return keys.stream()
        .flatMap(key -> picks && key.isArray() ? key.doc().values().stream() : Stream.of(key))
        .toList();
  }

  @Test
  void someKeyOfEveryMatchingDocumentLiesInside() {
    int[] checked = new int[1];
    Seeds.forEach(
        3000,
        random -> {
          RandomQuery queries = new RandomQuery(random);
          for (PathFilter leaf : leaves(Filters.parse(queries.filter(2), context()))) {
            Intervals intervals = leaf.intervals();
            for (int i = 0; i < 40 && intervals != null; i++) {
              Doc document = queries.document(3);
              if (leaf.matches(document)) {
                checked[0]++;
                List<Value> keys = keys(leaf.path(), document);
                assertThat(keys.stream().anyMatch(intervals::contains))
                    .as(
                        "%s on %s with %s and %s",
                        Filters.describe(leaf), document, intervals, keys)
                    .isTrue();
              }
            }
          }
        });
    Seeds.assertCovered(checked[0], 10_000);
  }

  @Test
  void aSingleValueInsideExactBoundsMatches() {
    int[] checked = new int[1];
    Seeds.forEach(
        3000,
        random -> {
          RandomQuery queries = new RandomQuery(random);
          for (PathFilter leaf : leaves(Filters.parse(queries.filter(2), context()))) {
            Intervals intervals = leaf.intervals();
            for (int i = 0; i < 20 && intervals != null && intervals.isExact(); i++) {
              Value value = queries.scalar();
              DocWriter writer = new DocWriter();
              for (String part : leaf.path().parts().subList(0, leaf.path().size() - 1)) {
                writer.open(part);
              }
              writer.put(leaf.path().part(leaf.path().size() - 1), value);
              for (int depth = 1; depth < leaf.path().size(); depth++) {
                writer.close();
              }
              Doc document = writer.build();
              checked[0]++;
              assertThat(leaf.matches(document))
                  .as("%s on %s with %s", Filters.describe(leaf), document, intervals)
                  .isEqualTo(intervals.contains(value));
            }
          }
        });
    Seeds.assertCovered(checked[0], 10_000);
  }

  @Test
  void intervalsAreAscendingAndApart() {
    Seeds.forEach(
        1000,
        random -> {
          RandomQuery queries = new RandomQuery(random);
          for (PathFilter leaf : leaves(Filters.parse(queries.filter(2), context()))) {
            Intervals intervals = leaf.intervals();
            for (int i = 0; intervals != null && i < intervals.list().size(); i++) {
              Interval interval = intervals.list().get(i);
              assertThat(interval.isEmpty()).as("%s", intervals).isFalse();
              if (i > 0) {
                assertThat(intervals.list().get(i - 1).touches(interval))
                    .as("%s", intervals)
                    .isFalse();
              }
            }
          }
        });
  }
}

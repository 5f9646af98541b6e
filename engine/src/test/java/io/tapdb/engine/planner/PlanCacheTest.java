// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.HeapHeld;
import io.tapdb.engine.catalog.CollectionEntry;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("measures the heap")
class PlanCacheTest {
  private static final CollectionEntry COLLECTION =
      new CollectionEntry(new Namespace("test", "c"), new UUID(1, 2), 80, Doc.EMPTY, List.of(), 1);

  private static PlanCache.Entry entry(String winner) {
    return new PlanCache.Entry(winner, List.of(winner, "b_1"), 10, 0, Doc.EMPTY, false);
  }

  @Test
  void longQueriesTakeNoMoreMemoryThanShortOnes() {
    long held =
        HeapHeld.by(
            () -> {
              PlanCache cache = new PlanCache();
              for (int i = 0; i < 3000; i++) {
                cache.put(COLLECTION, "and(eq(a))".repeat(1000) + i, entry("a_1"));
              }
              return cache;
            });

    assertThat(held).isLessThan(6 << 20);
  }

  @Test
  void aChoiceIsKeptForItsShape() {
    PlanCache cache = new PlanCache();
    for (int i = 0; i < 5000; i++) {
      cache.put(COLLECTION, "eq(a" + i + ")", entry("a_" + i));
    }

    assertThat(cache.get(COLLECTION, "eq(a4999)").name()).isEqualTo("a_4999");
    assertThat(cache.get(COLLECTION, "eq(b)")).isNull();
  }
}

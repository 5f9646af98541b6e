// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.HeapHeld;
import io.tapdb.engine.catalog.CollectionEntry;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("measures the heap")
class PlanCacheTest {
  private static final CollectionEntry COLLECTION =
      new CollectionEntry(new Namespace("test", "c"), new UUID(1, 2), 80, Doc.EMPTY, List.of(), 1);

  private static PlanCache.Key key(String shape) {
    return PlanCache.Key.of(COLLECTION, shape, List.of("a_1", "b_1"));
  }

  private static UnaryOperator<PlanCache.Entry> entry(long works) {
    return old ->
        new PlanCache.Entry(0, List.of(), old.trials() + 1, old.runs(), 0, works, Doc.EMPTY, false);
  }

  @Test
  void longQueriesTakeNoMoreMemoryThanShortOnes() {
    long held =
        HeapHeld.by(
            () -> {
              PlanCache cache = new PlanCache();
              for (int i = 0; i < 3000; i++) {
                cache.update(key("and(eq(a))".repeat(1000) + i), entry(i));
              }
              return cache;
            });

    assertThat(held).isLessThan(6 << 20);
  }

  @Test
  void aChoiceIsKeptForItsShape() {
    PlanCache cache = new PlanCache();
    for (int i = 0; i < 5000; i++) {
      cache.update(key("eq(a" + i + ")"), entry(i));
    }

    assertThat(cache.get(key("eq(a4999)")).works()).isEqualTo(4999);
    assertThat(cache.get(key("eq(b)"))).isNull();
  }
}

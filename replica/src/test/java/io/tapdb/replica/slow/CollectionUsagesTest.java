// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.slow;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.DocWriter;
import org.junit.jupiter.api.Test;

class CollectionUsagesTest {
  private final CollectionUsages uses = new CollectionUsages();

  private static Namespace name(int i) {
    return new Namespace("test", "c" + i);
  }

  @Test
  void ofVeryManyCollectionsOnlyThoseUsedLatelyAreRemembered() {
    CollectionUsage used = uses.of(name(0));
    for (int i = 1; i < 10 * CollectionUsages.MAX; i++) {
      uses.of(name(i));
      assertThat(uses.of(name(0))).isSameAs(used);
    }
    assertThat(uses.all().size()).isBetween(CollectionUsages.MAX / 2, CollectionUsages.MAX);
    uses.forget(name(0)::equals);
    assertThat(uses.of(name(0))).isNotSameAs(used);
  }

  @Test
  void durationsFallIntoRangesThatGrow() {
    Histogram histogram = new Histogram();
    for (long micros : new long[] {0, 1, 2, 1023, 2047, 2048, 3071, 3072, 1L << 21, 1L << 50}) {
      histogram.add(micros * 1000);
    }
    DocWriter shown = new DocWriter();
    histogram.write("x", true, shown);
    assertThat(shown.build().get("x").doc().get("histogram").toString())
        .isEqualTo(
            "[{\"micros\": 0, \"count\": 2}, {\"micros\": 2, \"count\": 1},"
                + " {\"micros\": 512, \"count\": 1}, {\"micros\": 1024, \"count\": 1},"
                + " {\"micros\": 2048, \"count\": 2}, {\"micros\": 3072, \"count\": 1},"
                + " {\"micros\": 2097152, \"count\": 1}, {\"micros\": 1099511627776, \"count\": 1}]");
    assertThat(histogram.count()).isEqualTo(10);
  }
}

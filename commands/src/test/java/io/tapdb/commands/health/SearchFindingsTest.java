// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.SearchIndexEntry;
import io.tapdb.engine.searchindex.IndexSummary;
import io.tapdb.engine.searchindex.LeftOut;
import io.tapdb.engine.searchindex.Recall;
import io.tapdb.engine.searchindex.SearchSummary;
import io.tapdb.engine.searchindex.VersionStatus;
import io.tapdb.replica.health.Finding;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Goal: collections whose search indexes lag are named, but not without bound. */
class SearchFindingsTest {
  private static List<Finding> ofOverloaded(int collections) {
    Map<Namespace, Long> lags =
        IntStream.range(0, collections)
            .boxed()
            .collect(Collectors.toMap(each -> new Namespace("shop", "c" + each), each -> 75L));
    return SearchFindings.of(new SearchSummary(collections, 0, 0, 75, List.of(), lags, List.of()));
  }

  @Test
  void anOverloadedCollectionIsNamedWithItsLag() {
    Finding only = ofOverloaded(1).getFirst();

    assertThat(only.problem()).isEqualTo("searchIndexLagging");
    assertThat(only.text()).contains("shop.c0", "75 s");
    assertThat(only.numbers().get("seconds").int64()).isEqualTo(75);
  }

  private static List<Finding> ofRecall(double value) {
    SearchIndexEntry entry =
        new SearchIndexEntry("id", "similar", "vectorSearch", Doc.EMPTY, 0, 0, 0, 0);
    VersionStatus status =
        new VersionStatus(
            entry,
            true,
            null,
            1,
            0,
            0,
            LeftOut.NONE,
            0,
            1,
            false,
            false,
            new Recall("v", value, 100));
    IndexSummary index = new IndexSummary(new Namespace("shop", "c"), List.of(status));
    return SearchFindings.of(new SearchSummary(1, 0, 0, 0, List.of(), Map.of(), List.of(index)));
  }

  @Test
  void anIndexThatMissesVectorsIsNamedWithItsRecall() {
    Finding only = ofRecall(0.75).getFirst();

    assertThat(only.problem()).isEqualTo("searchRecallLow");
    assertThat(only.text()).contains("'similar' of shop.c", "75 %");
    assertThat(ofRecall(0.9)).isEmpty();
  }

  @Test
  void lagAloneIsNoWarningAndAtMostTenAreNamed() {
    assertThat(ofOverloaded(0)).isEmpty();
    assertThat(ofOverloaded(11)).hasSize(10);
  }
}

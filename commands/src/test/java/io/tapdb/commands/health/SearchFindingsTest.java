// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Namespace;
import io.tapdb.engine.searchindex.SearchSummary;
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

  @Test
  void lagAloneIsNoWarningAndAtMostTenAreNamed() {
    assertThat(ofOverloaded(0)).isEmpty();
    assertThat(ofOverloaded(11)).hasSize(10);
  }
}

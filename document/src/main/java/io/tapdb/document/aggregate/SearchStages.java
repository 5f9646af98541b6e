// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.filter.Always;
import io.tapdb.document.filter.SearchFilters;
import java.util.List;

/** The rule that only the first stage of a pipeline over a collection can search its indexes. */
final class SearchStages {
  private SearchStages() {}

  /** Refuses {@code $text} and {@code $geoNear} after the first stage, before any is moved. */
  static void checkFirst(List<Stage> stages) {
    for (int i = 1; i < stages.size(); i++) {
      if (stages.get(i) instanceof Match match) {
        SearchFilters search = SearchFilters.of(match.filter());
        if (search.text() != null) {
          throw new TapdbException(
              QueryErrorCode.TEXT_NOT_FIRST,
              "$match with $text is only allowed as the first pipeline stage");
        }
        if (search.near() != null
            && !stages.subList(0, i).stream().allMatch(SearchStages::passesAll)) {
          throw new TapdbException(
              QueryErrorCode.GEO_NEAR_NOT_FIRST,
              "$geoNear is only valid as the first stage in a pipeline");
        }
      }
    }
  }

  /** Programs that assemble pipelines often begin with an empty {@code $match}. */
  private static boolean passesAll(Stage stage) {
    return stage instanceof Match match && match.filter() == Always.TRUE;
  }

  /** Refuses both in a pipeline of {@code $facet}, whose input is not a collection. */
  static void checkInFacet(List<Stage> stages) {
    if (!stages.isEmpty() && stages.getFirst() instanceof Fusion fusion) {
      fusion.inputs().forEach(input -> checkInFacet(input.pipeline().stages()));
    }
    if (!stages.isEmpty() && stages.getFirst() instanceof Match match) {
      SearchFilters search = SearchFilters.of(match.filter());
      if (!search.isEmpty()) {
        throw new TapdbException(
            QueryErrorCode.FACET_STAGE,
            (search.near() == null ? "$text" : GeoNear.NAME)
                + " is not allowed to be used within a $facet stage");
      }
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.filter.SearchFilters;
import java.util.List;

/**
 * Moves a filter into both sides of a {@code $unionWith}; also a projection, with which index keys
 * may be enough.
 */
final class MatchIntoUnion implements RewriteRule {
  /** Keeps many unions with many stages after them from growing with the product. */
  private static final int MAX_APPENDED = 32;

  @Override
  public List<Stage> apply(Stage first, Stage second, WorkMeter meter) {
    if (!(first instanceof UnionWith union)) {
      return null;
    }
    // a search is refused after a union, and must not become valid for one side
    boolean filters = second instanceof Match match && SearchFilters.of(match.filter()).isEmpty();
    boolean narrows = second instanceof ProjectionStage stage && stage.projection().isInclusion();
    if (union.appended().size() >= MAX_APPENDED || !(filters || narrows)) {
      return null;
    }
    Stage moved = second instanceof Match match ? new Match(match.filter()) : second;
    return List.of(moved, union.followedBy(moved));
  }
}

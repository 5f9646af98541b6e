// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.search.SearchQuery;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The argument of {@code $search} or {@code $searchMeta}.
 *
 * @param scope the path of the embedded documents that are its hits; empty for the collection's own
 * @param highlight null if none are wanted
 */
public record TextRequest(
    String index,
    Operator operator,
    String scope,
    Counting counting,
    Order order,
    Highlight highlight,
    boolean scoreDetails,
    boolean returnStoredSource)
    implements SearchQuery {
  /**
   * What {@code $$SEARCH_META} holds.
   *
   * @param asked whether the request itself speaks of counts or facets
   * @param total whether the count is exact, or only up to the threshold
   * @param unaffected the facets that ignore some operators
   */
  public record Counting(
      boolean asked,
      boolean total,
      int threshold,
      Map<String, Facet> facets,
      Set<String> unaffected) {}

  /**
   * The order of the hits, and where they begin.
   *
   * @param start the hit after which they begin, or null
   * @param backwards whether they go from there to the first
   */
  public record Order(List<SortKey> keys, PageToken start, boolean backwards) {}

  /** The fields whose matching passages are returned. */
  public record Highlight(List<SearchPath> paths, int maxPassages, int maxChars) {}

  public static TextRequest parse(Doc argument, boolean onlyMeta) {
    return new Spec(argument, "").whole(spec -> new RequestParser(spec, onlyMeta).request());
  }

  @Override
  public Doc metaWithoutIndex() {
    return new DocWriter().open("count").put("total", 0L).close().build();
  }

  @Override
  public boolean asksForMeta() {
    return counting.asked;
  }
}

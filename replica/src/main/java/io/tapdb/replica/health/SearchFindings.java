// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.health;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.searchindex.SearchSummary;
import java.util.List;
import java.util.stream.Stream;

/** Names the search indexes that need an operator. */
public final class SearchFindings {
  private static final int MAX_NAMED = 10;

  private SearchFindings() {}

  /** One warning for each index that cannot be written, and each collection that is overloaded. */
  public static List<Finding> of(SearchSummary summary) {
    return Stream.concat(
            summary.failed().stream().limit(MAX_NAMED).map(SearchFindings::failed),
            summary.overloaded().entrySet().stream()
                .limit(MAX_NAMED)
                .map(each -> lagging(each.getKey(), each.getValue())))
        .toList();
  }

  private static Finding failed(SearchSummary.Failure failure) {
    return new Finding(
        "searchIndexFailing",
        "the search index '"
            + failure.index()
            + "' of "
            + failure.collection()
            + " cannot be written: "
            + failure.reason()
            + ". Its searches get slower, and then fail",
        new DocWriter()
            .put("ns", failure.collection().toString())
            .put("index", failure.index())
            .build());
  }

  private static Finding lagging(Namespace collection, long seconds) {
    return new Finding(
        "searchIndexLagging",
        collection
            + " is written faster than its search indexes follow, which are "
            + seconds
            + " s behind. Its searches wait for them, and a primary slows its writers down",
        new DocWriter().put("ns", collection.toString()).put("seconds", seconds).build());
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stages that report on the node or on a collection. The node replaces them by their results
 * before a pipeline is parsed.
 */
public enum ReportStage {
  COLL_STATS("$collStats"),
  CURRENT_OP("$currentOp"),
  INDEX_STATS("$indexStats"),
  CLUSTER_CATALOG("$listClusterCatalog"),
  LOCAL_SESSIONS("$listLocalSessions"),
  SEARCH_INDEXES("$listSearchIndexes"),
  SESSIONS("$listSessions"),
  PLAN_CACHE_STATS("$planCacheStats"),
  QUERY_SETTINGS("$querySettings"),
  QUERY_STATS("$queryStats");

  private static final Map<String, ReportStage> BY_NAME =
      Stream.of(values()).collect(Collectors.toUnmodifiableMap(each -> each.text, each -> each));

  private final String text;

  ReportStage(String text) {
    this.text = text;
  }

  /** The stage of that name, or null. */
  public static ReportStage named(String name) {
    return BY_NAME.get(name);
  }

  public static boolean isOne(String name) {
    return BY_NAME.containsKey(name);
  }
}

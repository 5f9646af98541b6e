// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.searchindex.SearchEvents;
import io.tapdb.replica.port.NodeLog;

/** Logs what happens to search indexes. */
record SearchLog(NodeLog log) implements SearchEvents {
  private static final int LOG_BUILT = 7316700;
  private static final int LOG_REBUILDING = 7316701;
  private static final int LOG_FAILED = 7316702;
  private static final int LOG_OUTDATED = 7316730;
  private static final int LOG_SKIPPED = 7316703;
  private static final int LOG_MISSING = 7316720;

  @Override
  public void happened(Kind kind, Namespace collection, String index, String detail) {
    DocWriter facts = new DocWriter().put("namespace", collection.toString()).put("index", index);
    switch (kind) {
      case BUILT -> log.info(NodeLog.Component.INDEX, LOG_BUILT, "Built a search index", facts);
      case MISSING ->
          log.warn(
              NodeLog.Component.INDEX,
              LOG_MISSING,
              "A search finds nothing, because its index does not exist",
              facts.put("reason", detail));
      case REBUILDING ->
          log.warn(
              NodeLog.Component.INDEX,
              LOG_REBUILDING,
              "The files of a search index cannot be used; it is built again",
              facts.put("reason", detail));
      case OUTDATED ->
          log.info(
              NodeLog.Component.INDEX,
              LOG_OUTDATED,
              "A search index of an earlier release serves until it is built anew",
              facts);
      case FAILED ->
          log.error(
              NodeLog.Component.INDEX,
              LOG_FAILED,
              "A search index cannot be written; it will be tried again",
              facts.put("reason", detail));
      case SKIPPED ->
          log.warn(
              NodeLog.Component.INDEX,
              LOG_SKIPPED,
              "A field of a document is left out of a search index, because it cannot be indexed",
              facts.put("error", detail));
    }
  }
}

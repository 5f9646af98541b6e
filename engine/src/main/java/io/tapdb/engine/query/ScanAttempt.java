// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.WouldBlock;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.plan.CoveredProjection;
import io.tapdb.engine.plan.DeduplicatingStage;
import io.tapdb.engine.plan.Fetch;
import io.tapdb.engine.plan.IdLookup;
import io.tapdb.engine.plan.IndexScan;
import io.tapdb.engine.plan.LimitRows;
import io.tapdb.engine.plan.NewestVersions;
import io.tapdb.engine.plan.NoRows;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.ProjectRows;
import io.tapdb.engine.plan.SeriesScan;
import io.tapdb.engine.plan.SkipRows;
import io.tapdb.engine.planner.QueryPlan;
import java.util.Set;

/**
 * The first batch of a query by an index, on a thread that others need soon. It may end with {@link
 * WouldBlock} at any time and leaves no trace then, so its indexes count as used only at its end.
 */
final class ScanAttempt {
  static final int MAX_RESULT_BYTES = 256 << 10;

  /** They keep no documents, so they never spill. */
  private static final Set<Class<?>> STREAMING =
      Set.of(
          IndexScan.class,
          SeriesScan.class,
          IdLookup.class,
          NoRows.class,
          Fetch.class,
          DeduplicatingStage.class,
          NewestVersions.class,
          SkipRows.class,
          LimitRows.class,
          ProjectRows.class,
          CoveredProjection.class);

  private final QueryPlan plan;
  private final Runnable countUses;
  private long bytes;

  ScanAttempt(QueryPlan plan, boolean mayScan, Runnable countUses) {
    requireStreaming(plan.root(), mayScan);
    this.plan = plan;
    this.countUses = countUses;
  }

  private static void requireStreaming(PlanNode node, boolean mayScan) {
    if (!STREAMING.contains(node.getClass()) && !(mayScan && node.scansCollection())) {
      throw WouldBlock.INSTANCE;
    }
    node.inputs().forEach(input -> requireStreaming(input, mayScan));
  }

  QueryPlan plan() {
    return plan;
  }

  /** Called for each document before it is projected or copied. */
  void found(Doc document) {
    bytes += document.length();
    if (bytes > MAX_RESULT_BYTES) {
      throw WouldBlock.INSTANCE;
    }
  }

  void succeeded() {
    countUses.run();
  }
}

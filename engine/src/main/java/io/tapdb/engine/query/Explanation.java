// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.filter.Filters;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.Reader;
import io.tapdb.engine.plan.Row;
import io.tapdb.engine.plan.Stage;
import io.tapdb.engine.planner.QueryPlan;
import java.time.InstantSource;

/** Explains a plan and, if it was executed, its statistics: the sections of {@code explain}. */
final class Explanation {
  private final ParsedQuery query;
  private final QueryPlan plan;
  private final PlanNode shown;
  private Doc execution;

  /**
   * Creates an explanation.
   *
   * @param shown the plan including the steps applied to its rows afterwards
   */
  Explanation(ParsedQuery query, QueryPlan plan, PlanNode shown) {
    this.query = query;
    this.plan = plan;
    this.shown = shown;
  }

  /** Executes the plan to the end and keeps the statistics. */
  void run(Reader reader, InstantSource clock) {
    long start = clock.millis();
    try (Stage stage = shown.open(reader)) {
      Row row = new Row();
      long rows = 0;
      while (stage.next(row)) {
        rows++;
      }
      ran(stage, rows, clock.millis() - start);
    }
  }

  /** Keeps the statistics of an executed plan. */
  void ran(Stage stage, long rows, long millis) {
    DocWriter writer =
        new DocWriter()
            .put("executionSuccess", true)
            .putCount("nReturned", rows)
            .putCount("executionTimeMillis", millis)
            .putCount("totalKeysExamined", stage.keysExamined())
            .putCount("totalDocsExamined", stage.docsExamined())
            .open("executionStages");
    stage.describe(writer);
    execution = writer.close().build();
  }

  Doc toDoc() {
    DocWriter winning = new DocWriter().put("isCached", plan.cached());
    shown.explain(winning);
    DocWriter writer =
        new DocWriter()
            .put("explainVersion", "1")
            .open("queryPlanner")
            .put("namespace", query.request().namespace().toString())
            .put("parsedQuery", Filters.describe(query.filter()))
            .put("indexFilterSet", false)
            .put("queryHash", ParsedQuery.hash(query.shape()))
            .put("winningPlan", winning.build())
            .openArray("rejectedPlans");
    for (PlanNode rejected : plan.rejected()) {
      writer.addOpen();
      rejected.explain(writer);
      writer.close();
    }
    writer.close().close();
    if (execution != null) {
      writer.put("executionStats", execution);
    }
    return writer.build();
  }
}

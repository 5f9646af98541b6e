// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.aggregate.Pipeline;
import io.tapdb.document.aggregate.PushedDownFind;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.search.SearchScope;
import io.tapdb.engine.plan.CollectionScan;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.Row;
import io.tapdb.engine.plan.ScanContext;
import io.tapdb.engine.plan.Stage;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.invariant.io.LargeBuffers;
import java.util.Arrays;

/** Finds the records that pass the filter of a search, with the plan that a find would have. */
final class MatchingRecords {
  private MatchingRecords() {}

  /** See {@link SearchScope#matching}; it closes the context. */
  static long[] of(SearchRows.Setting setting, Filter filter, ScanContext context, int most) {
    context.operation(setting.operation());
    ParsedQuery query = query(setting, filter);
    long[] found = {};
    int count = 0;
    Row row = new Row();
    try (context;
        Stage stage = setting.queries().plans().toRun(query, context).root().open(context)) {
      while (CostlyQueryReporter.nextOrReport(query, stage, row, context.operation())) {
        if (count == most) {
          return null;
        }
        if (count == found.length) {
          found = LargeBuffers.copyOf(found, Math.max(64, 2 * count));
          context.hold((long) Long.BYTES * (found.length - count));
        }
        found[count++] = row.recordId;
      }
      CostlyQueryReporter.report(query, stage, context.operation());
    }
    Arrays.sort(found, 0, count);
    return LargeBuffers.copyOf(found, count);
  }

  /** See {@link SearchScope#isIndexed}; it closes the context. */
  static boolean useIndex(SearchRows.Setting setting, Filter filter, ScanContext context) {
    context.operation(setting.operation());
    try (context) {
      PlanNode plan = setting.queries().plans().toRun(query(setting, filter), context).root();
      while (plan.inputs().size() == 1) {
        plan = plan.inputs().getFirst();
      }
      return !(plan instanceof CollectionScan);
    }
  }

  private static ParsedQuery query(SearchRows.Setting setting, Filter filter) {
    FindRequest request =
        FindRequest.of(setting.request().namespace(), Doc.EMPTY, setting.request().options());
    return ParsedQuery.of(
        request, new PushedDownFind(filter, null, 0, 0, new Dependencies(), Pipeline.EMPTY));
  }
}

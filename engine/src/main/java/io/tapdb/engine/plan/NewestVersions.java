// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.sort.SortPattern;
import java.util.Arrays;
import java.util.List;

/**
 * Brings sorted rows up to date while they come from a state {@linkplain SnapshotPinningStage
 * before moves}. A document that is gone or no longer matches is left out. One whose sort key has
 * changed keeps its earlier version, since only that fits its place.
 */
public record NewestVersions(PlanNode input, Filter filter, SortPattern sort) implements PlanNode {
  @Override
  public String stage() {
    return "NEWEST_VERSIONS";
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(input);
  }

  @Override
  public boolean passesRowsOn() {
    return true;
  }

  @Override
  public Stage open(ScanContext context) {
    return new Stage(this, List.of(input.open(context))) {
      @Override
      protected boolean advance(Row row) {
        while (input().next(row)) {
          if (row.recordId == 0 || !context.isBehind() || update(row, context, stats)) {
            return true;
          }
        }
        return false;
      }
    };
  }

  /** False if the document is left out. */
  private boolean update(Row row, ScanContext context, StageStats stats) {
    stats.docsExamined++;
    Doc newest = context.newestDocument(row.recordId);
    if (newest == null || !filter.matches(newest)) {
      return false;
    }
    stats.docsExamined++;
    Doc earlier = context.document(row.recordId);
    row.document = Arrays.equals(sort.keyOf(earlier), sort.keyOf(newest)) ? newest : earlier;
    return true;
  }
}

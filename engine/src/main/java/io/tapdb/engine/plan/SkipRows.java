// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.bson.DocWriter;
import java.util.List;

/** Skips the first rows. */
public record SkipRows(PlanNode input, long count) implements PlanNode {
  @Override
  public String stage() {
    return "SKIP";
  }

  @Override
  public void describe(DocWriter into) {
    into.put("skipAmount", count);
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
      private long left = count;

      @Override
      protected boolean advance(Row row) {
        for (; left > 0; left--) {
          if (!input().next(row)) {
            return false;
          }
        }
        return input().next(row);
      }
    };
  }
}

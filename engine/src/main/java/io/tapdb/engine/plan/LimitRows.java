// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.bson.DocWriter;
import java.util.List;

/** Ends after that many rows. */
public record LimitRows(PlanNode input, long count) implements PlanNode {
  @Override
  public String stage() {
    return "LIMIT";
  }

  @Override
  public void describe(DocWriter into) {
    into.put("limitAmount", count);
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(input);
  }

  @Override
  public Stage open(ScanContext context) {
    return new Stage(this, List.of(input.open(context))) {
      private long left = count;

      @Override
      protected boolean advance(Row row) {
        context.wantRows(left);
        if (left == 0 || !input().next(row)) {
          return false;
        }
        left--;
        return true;
      }
    };
  }
}

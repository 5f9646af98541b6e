// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.batch.BatchSink;
import io.tapdb.document.batch.Selections;
import java.util.List;
import java.util.Set;

/** Counts rows without returning them; as a step, only for explaining a count. */
public record CountRows(PlanNode input) implements PlanNode {
  /** Takes every batch, so that the stage which feeds it only counts them. */
  public static BatchSink counter() {
    return BatchSink.of(List.of("count"), Set.of(), batch -> Selections::none);
  }

  @Override
  public String stage() {
    return "COUNT";
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(input);
  }

  @Override
  public Stage open(ScanContext context) {
    return new Stage(this, List.of(input.open(context))) {
      @Override
      protected boolean advance(Row row) {
        input().feed(CountRows::counter);
        while (input().next(row)) {
          // counted by the stage below
        }
        return false;
      }
    };
  }
}

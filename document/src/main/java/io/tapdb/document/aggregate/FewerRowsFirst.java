// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.expression.Dependencies;
import java.util.List;

/**
 * Moves a stage that drops rows before one that makes one row of each. A sort without a limit
 * passes only joins: their rows are larger than their input, those of projections often smaller.
 */
final class FewerRowsFirst implements RewriteRule {
  @Override
  public List<Stage> apply(Stage first, Stage second, WorkMeter meter) {
    boolean joins = first instanceof Lookup || first instanceof GraphLookup;
    if (!joins && !(first instanceof ProjectionStage) && !(first instanceof ReplaceRoot)) {
      return null;
    }
    boolean passes =
        switch (second) {
          case Sort sort -> (joins || sort.limit() > 0) && sort.isSameBefore(first);
          case Sample sample -> !readsRandomValue(first, meter);
          default -> second instanceof Limit || second instanceof Skip;
        };
    if (!passes) {
      return null;
    }
    return List.of(second instanceof Sort sort ? sort.rearranged() : second, first);
  }

  private static boolean readsRandomValue(Stage stage, WorkMeter meter) {
    Dependencies needed = new Dependencies(meter);
    stage.addDependencies(needed);
    return needed.metadata().contains(Metadata.RAND_VAL);
  }
}

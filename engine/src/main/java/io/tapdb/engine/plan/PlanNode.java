// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.IndexEntry;
import java.util.List;

/**
 * One step of a query plan that has not been started; immutable, so that a plan can be executed
 * many times.
 */
public interface PlanNode {
  /** Its stage name in {@code explain}. */
  String stage();

  /** Writes its own fields for {@code explain}. */
  default void describe(DocWriter into) {}

  /** The steps that provide its rows. */
  default List<PlanNode> inputs() {
    return List.of();
  }

  /** The index that the step itself reads, or null. */
  default IndexEntry index() {
    return null;
  }

  /** Opens the step for execution. */
  Stage open(Reader reader);

  /** Writes the step and those below it, as shown in {@code winningPlan}. */
  default void explain(DocWriter into) {
    into.put("stage", stage());
    describe(into);
    List<PlanNode> inputs = inputs();
    if (inputs.size() == 1) {
      into.open("inputStage");
      inputs.getFirst().explain(into);
      into.close();
    } else if (inputs.size() > 1) {
      into.openArray("inputStages");
      for (PlanNode input : inputs) {
        into.addOpen();
        input.explain(into);
        into.close();
      }
      into.close();
    }
  }

  /** The plan summary for log lines. */
  default String summary() {
    return inputs().isEmpty() ? stage() : inputs().getFirst().summary();
  }
}

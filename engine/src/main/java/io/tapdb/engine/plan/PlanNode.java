// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.IndexEntry;
import java.util.List;

/**
 * One step of a query plan that has not been started; immutable, so that a plan can be executed
 * many times.
 */
public interface PlanNode {
  int MAX_EXPLAINED_BYTES = 16 << 20;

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

  /** The conditions of the filter that the step itself tests on each row; 0 without one. */
  default int conditions() {
    return 0;
  }

  /** Whether the step itself counts as a collection scan. */
  default boolean scansCollection() {
    return false;
  }

  /**
   * A step that examines as much up to its end, and is quicker if it can be: it may only count the
   * documents that this one reads. Its rows mean nothing.
   */
  default PlanNode counting() {
    return this;
  }

  /** The steps of which one will run as this one; asking does not decide between them. */
  default List<PlanNode> alternatives() {
    return List.of(this);
  }

  /** Which of the {@link #alternatives} runs. */
  default PlanNode running() {
    return this;
  }

  /**
   * Whether a document stays at its place among the rows, however it is updated. The step then
   * meets it once, also if it continues in a newer snapshot.
   */
  default boolean keepsPlaces() {
    List<PlanNode> inputs = inputs();
    return inputs.isEmpty() || (inputs.size() == 1 && inputs.getFirst().keepsPlaces());
  }

  /** Whether it returns the rows of its one input as they come, perhaps without some of them. */
  default boolean passesRowsOn() {
    return false;
  }

  /** Opens the step for execution. */
  Stage open(ScanContext context);

  /** Writes the step and those below it, as shown in {@code winningPlan}. */
  default void explain(DocWriter into) {
    into.put("stage", stage());
    describe(into);
    // each branch of a union repeats the conditions around it
    if (into.size() > MAX_EXPLAINED_BYTES) {
      throw new TapdbException(
          ErrorCode.BSON_OBJECT_TOO_LARGE, "the explanation of the plan would exceed 16 MiB");
    }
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

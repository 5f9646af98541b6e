// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.sort.SortPattern;
import java.util.ArrayList;
import java.util.List;

/** Adapts the beginning of a pipeline to a collection that is stored by series and time. */
public final class SeriesPipeline {
  private SeriesPipeline() {}

  /**
   * An equivalent find that can make more use of the stored order.
   *
   * @param sameCollation whether the pipeline compares strings as the collection does
   */
  public static PushedDownFind adapt(
      PushedDownFind find, SeriesFields fields, boolean sameCollation, Operation operation) {
    List<Stage> stages = new ArrayList<>(find.rest().stages());
    if (find.limit() > 0 || stages.isEmpty()) {
      return find;
    }
    SortPattern sort = find.sort();
    if (stages.getFirst() instanceof Group group) {
      stages.set(0, SeriesGroup.of(group, sort, fields, sameCollation));
    } else if (sort == null
        && stages.size() > 1
        && stages.get(0) instanceof ProjectionStage key
        && stages.get(1) instanceof Sort byKey
        && byKey.limit() == 0
        && isPartitionOfSeries(key, fields)) {
      Variables variables = new Variables(operation);
      sort = byKey.pattern().after(row -> key.projection().apply(row, variables));
      stages.remove(1);
    }
    return new PushedDownFind(find.filter(), sort, 0, find.needed(), Pipeline.of(stages));
  }

  /** Whether a stage computes the partition of a window as an object of paths in the meta field. */
  private static boolean isPartitionOfSeries(ProjectionStage stage, SeriesFields fields) {
    Value key = SetWindowFields.keyComputedBy(stage);
    return key.isDocument()
        && SeriesGroup.partsOf(key).stream().allMatch(part -> SeriesGroup.isInMeta(part, fields));
  }
}

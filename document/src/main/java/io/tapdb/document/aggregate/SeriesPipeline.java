// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.Operation;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.NearFilter;
import io.tapdb.document.filter.SearchFilters;
import io.tapdb.document.sort.SortPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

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
    if (!find.takesAll() || stages.isEmpty()) {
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
    return new PushedDownFind(find.filter(), sort, 0, 0, find.needed(), Pipeline.of(stages));
  }

  /** Turns a {@code $geoNear} with a key for which there is no index into a scan and a sort. */
  public static PushedDownFind nearWithoutIndex(
      PushedDownFind find, Predicate<NearFilter> hasIndex, WorkMeter meter) {
    List<Stage> stages = new ArrayList<>(find.rest().stages());
    NearFilter near = SearchFilters.of(find.filter()).near();
    if (near == null
        || near.path() == null
        || !(stages.getFirst() instanceof GeoNear stage)
        || hasIndex.test(near)) {
      return find;
    }
    FieldPath field = stage.arguments().distanceField();
    if (field == null) {
      throw new TapdbException(
          QueryErrorCode.GEO_NEAR_WITHOUT_FIELD,
          "$geoNear without an index requires a 'distanceField' argument");
    }
    Doc byDistance = new DocWriter().put(field.text(), 1).build();
    stages.add(1, new Sort(SortPattern.parse(byDistance), 0));
    stages.addFirst(new MeasuredDistance(near));
    List<Filter> others = find.filter().children().stream().filter(each -> each != near).toList();
    Dependencies needed = new Dependencies();
    needed.addWhole();
    return new PushedDownFind(
        Filters.and(others),
        null,
        0,
        0,
        needed,
        Pipeline.of(PipelineOptimizer.arrange(stages, meter)));
  }

  /** Whether a stage computes the partition of a window as an object of paths in the meta field. */
  private static boolean isPartitionOfSeries(ProjectionStage stage, SeriesFields fields) {
    Value key = SetWindowFields.keyComputedBy(stage);
    return key.isDocument()
        && SeriesGroup.partsOf(key).stream().allMatch(part -> SeriesGroup.isInMeta(part, fields));
  }
}

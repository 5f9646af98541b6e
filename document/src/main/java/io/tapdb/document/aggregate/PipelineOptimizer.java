// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.And;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import java.util.ArrayList;
import java.util.List;

/**
 * The pipeline optimizer: moves filters towards the start, also through renamed fields; moves
 * skips, limits and limited sorts before projections and joins; merges adjacent stages, limits into
 * sorts, and {@code $unwind} into {@code $lookup}. The result of the pipeline does not change.
 */
final class PipelineOptimizer {
  private static final int WORK_PER_CONDITION = 128;

  private final List<Stage> stages;
  private final WorkMeter meter;

  private PipelineOptimizer(List<Stage> stages, WorkMeter meter) {
    this.meter = meter;
    this.stages = new ArrayList<>(stages);
  }

  static List<Stage> arrange(List<Stage> stages, WorkMeter meter) {
    PipelineOptimizer order = new PipelineOptimizer(stages, meter);
    boolean changed = true;
    while (changed) {
      changed = false;
      for (int i = 0; i + 1 < order.stages.size(); i++) {
        changed |= order.improve(i);
      }
    }
    return order.stages;
  }

  /** Optimizes two adjacent stages; returns whether it changed anything. */
  private boolean improve(int i) {
    meter.count(1);
    Stage first = stages.get(i);
    Stage second = stages.get(i + 1);
    if (second instanceof Match match) {
      return first instanceof Match before
          ? merge(i, new Match(Filters.and(List.of(before.filter(), match.filter()))))
          : forward(i, first, match);
    }
    if (first instanceof Lookup lookup && second instanceof Unwind unwind && lookup.fills(unwind)) {
      return merge(i, new UnwoundLookup(lookup, unwind));
    }
    if ((first instanceof ProjectionStage || first instanceof Lookup)
        && dropsRowsBefore(second, first)) {
      stages.set(i, second);
      stages.set(i + 1, first);
      return true;
    }
    if (second instanceof Limit limit) {
      return limited(i, first, limit);
    }
    if (first instanceof Skip skip && second instanceof Skip next) {
      return merge(i, new Skip(saturated(skip.count(), next.count())));
    }
    return false;
  }

  /** Whether a stage drops rows, and can do so before another that changes each row by itself. */
  private static boolean dropsRowsBefore(Stage stage, Stage changing) {
    if (stage instanceof Sort sort && sort.limit() > 0) {
      Dependencies needed = new Dependencies();
      sort.addDependencies(needed);
      // a projection of a.b drops the scalars from an array in a, which count as null in a sort
      return keepsAll(changing, needed)
          && needed.paths().stream().allMatch(path -> changing.keeps(FieldPath.of(path).first()));
    }
    return stage instanceof Limit || stage instanceof Skip;
  }

  private boolean merge(int i, Stage merged) {
    stages.set(i, merged);
    stages.remove(i + 1);
    return true;
  }

  private boolean limited(int i, Stage first, Limit limit) {
    if (first instanceof Limit before) {
      return merge(i, new Limit(Math.min(before.count(), limit.count())));
    }
    if (first instanceof Sort sort) {
      return merge(i, sort.limited(limit.count()));
    }
    if (first instanceof Skip skip && i > 0 && stages.get(i - 1) instanceof Sort sort) {
      long wanted = saturated(skip.count(), limit.count());
      if (sort.limit() == 0 || sort.limit() > wanted) {
        stages.set(i - 1, sort.limited(wanted));
        return true;
      }
    }
    return false;
  }

  private static long saturated(long a, long b) {
    return a > Long.MAX_VALUE - b ? Long.MAX_VALUE : a + b;
  }

  /** Moves as much of a filter as possible before the preceding stage. */
  private boolean forward(int i, Stage before, Match match) {
    List<Filter> movable = new ArrayList<>();
    List<Filter> staying = new ArrayList<>();
    List<Filter> parts =
        match.filter() instanceof And and ? and.children() : List.of(match.filter());
    for (Filter part : parts) {
      meter.count((long) WORK_PER_CONDITION * (1 + part.children().size()));
      Filter earlier = isIndependent(part, before) ? part : throughRenames(part, before);
      if (earlier == null) {
        staying.add(part);
      } else {
        movable.add(earlier);
      }
    }
    if (movable.isEmpty()) {
      return false;
    }
    stages.set(i, new Match(Filters.and(movable)));
    stages.set(i + 1, before);
    if (!staying.isEmpty()) {
      stages.add(i + 2, new Match(Filters.and(staying)));
    }
    return true;
  }

  private static Filter throughRenames(Filter filter, Stage before) {
    return Filters.moved(
        filter, leaf -> isIndependent(leaf, before) ? leaf.path() : before.sourceOf(leaf));
  }

  private static boolean isIndependent(Filter filter, Stage before) {
    if (before instanceof Sort sort) {
      return sort.limit() == 0;
    }
    return keepsAll(before, Filters.dependencies(filter));
  }

  private static boolean keepsAll(Stage before, Dependencies needed) {
    return !needed.isWhole()
        && !needed.paths().isEmpty()
        && needed.paths().stream().allMatch(before::keeps);
  }
}

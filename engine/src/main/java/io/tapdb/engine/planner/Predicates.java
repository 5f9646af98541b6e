// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.filter.And;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Intervals;
import io.tapdb.document.filter.PathFilter;
import java.util.ArrayList;
import java.util.List;

/**
 * The conditions on single paths that every matching document meets: those that indexes can use.
 */
public final class Predicates {
  /**
   * One condition.
   *
   * @param path its path
   * @param intervals the allowed keys
   * @param leaf the part of the filter that a key within the intervals proves, or null if the
   *     document has to be tested in any case
   */
  public record Predicate(FieldPath path, Intervals intervals, Filter leaf) {}

  private final List<Predicate> all = new ArrayList<>();
  private final List<Filter> conditions = new ArrayList<>();

  public Predicates(Filter filter) {
    collect(filter);
  }

  private void collect(Filter filter) {
    if (filter instanceof And and) {
      and.children().forEach(this::collect);
      return;
    }
    conditions.add(filter);
    if (filter instanceof PathFilter leaf) {
      Intervals intervals = leaf.intervals();
      if (intervals != null) {
        all.add(new Predicate(leaf.path(), intervals, intervals.isExact() ? leaf : null));
      }
      if (leaf.elementFilter() != null) {
        collectElements(leaf, leaf.elementFilter());
      }
    }
  }

  /** Conditions inside {@code $elemMatch} hold for some element, and so for some key. */
  private void collectElements(PathFilter outer, Filter inner) {
    if (inner instanceof And and) {
      and.children().forEach(child -> collectElements(outer, child));
    } else if (inner instanceof PathFilter leaf && leaf.intervals() != null) {
      FieldPath path = FieldPath.of(outer.path().text() + "." + leaf.path().text());
      all.add(new Predicate(path, leaf.intervals(), null));
    }
  }

  /** The conditions at one path. */
  public List<Predicate> on(FieldPath path) {
    List<Predicate> found = new ArrayList<>();
    for (Predicate predicate : all) {
      if (predicate.path().text().equals(path.text())) {
        found.add(predicate);
      }
    }
    return found;
  }

  /** All conjuncts of the filter. */
  public List<Filter> conditions() {
    return conditions;
  }
}

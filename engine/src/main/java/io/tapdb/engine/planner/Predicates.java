// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.filter.Always;
import io.tapdb.document.filter.And;
import io.tapdb.document.filter.FieldComparison;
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
   * One condition on one path.
   *
   * @param path its path
   * @param intervals the allowed keys
   * @param source the conjunct of the filter that it comes from
   */
  public record Predicate(FieldPath path, Intervals intervals, Filter source, Origin origin) {
    /**
     * The conjunct if a key within the intervals proves it; null if the document must be tested.
     */
    public Filter leaf() {
      return origin == Origin.PATH && intervals.isExact() ? source : null;
    }
  }

  /** How a condition follows from its conjunct. */
  public enum Origin {
    /** It is the conjunct. */
    PATH,
    /** The conjunct only says that there is a value. */
    EXISTS,
    /** It holds for the array element that meets an {@code $elemMatch}. */
    ELEMENT,
    /** It is part of an expression, and holds for an index with arrays too. */
    EXPRESSION,
    /** It is part of an expression, and holds only for an index without arrays on the path. */
    SCALAR_EXPRESSION
  }

  private final List<Predicate> all = new ArrayList<>();
  private final List<Filter> conditions = new ArrayList<>();
  private final long weight;

  public Predicates(Filter filter) {
    collect(filter);
    weight = weigh();
  }

  /** The conditions of a branch, followed by those next to it. */
  Predicates(Predicates branch, Predicates around, Filter choice) {
    all.addAll(branch.all);
    all.addAll(around.all);
    conditions.addAll(branch.conditions);
    around.conditions.stream().filter(each -> each != choice).forEach(conditions::add);
    weight = weigh();
  }

  private void collect(Filter filter) {
    if (filter instanceof And and) {
      and.children().forEach(this::collect);
      return;
    }
    if (filter != Always.TRUE) {
      conditions.add(filter);
    }
    if (filter instanceof PathFilter leaf) {
      collectPath(leaf);
    }
    for (FieldComparison each : FieldComparison.in(filter)) {
      Origin origin = each.withArrays() ? Origin.EXPRESSION : Origin.SCALAR_EXPRESSION;
      all.add(new Predicate(each.path(), each.intervals(), filter, origin));
    }
  }

  private void collectPath(PathFilter leaf) {
    Intervals intervals = leaf.intervals();
    if (intervals != null) {
      all.add(new Predicate(leaf.path(), intervals, leaf, Origin.PATH));
    } else if (!leaf.isNegated() && leaf.operator().equals("$exists")) {
      all.add(new Predicate(leaf.path(), Intervals.ALL, leaf, Origin.EXISTS));
    }
    if (leaf.elementFilter() != null) {
      collectElements(leaf, leaf.elementFilter());
    }
  }

  /** Conditions inside {@code $elemMatch} hold for some element, and so for some key. */
  private void collectElements(PathFilter outer, Filter inner) {
    if (inner instanceof And and) {
      and.children().forEach(child -> collectElements(outer, child));
    } else if (inner instanceof PathFilter leaf && leaf.intervals() != null) {
      FieldPath path = FieldPath.of(outer.path().text() + "." + leaf.path().text());
      // in the index a number would be a position in the outer array
      if (FieldPath.arrayIndex(leaf.path().first()) < 0) {
        all.add(new Predicate(path, leaf.intervals(), outer, Origin.ELEMENT));
      }
    }
  }

  /** The conditions at all paths. */
  public List<Predicate> all() {
    return all;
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

  /** The work of planning with them: the conjuncts and the intervals of their conditions. */
  long weight() {
    return weight;
  }

  private long weigh() {
    long sum = conditions.size();
    for (Predicate each : all) {
      sum += each.intervals().list().size();
    }
    return sum;
  }
}

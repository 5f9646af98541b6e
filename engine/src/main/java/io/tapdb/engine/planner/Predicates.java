// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.filter.Always;
import io.tapdb.document.filter.And;
import io.tapdb.document.filter.FieldComparison;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Intervals;
import io.tapdb.document.filter.Or;
import io.tapdb.document.filter.PathFilter;
import io.tapdb.document.filter.TypeBracket;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The conditions on single paths that every matching document meets: those that indexes can use.
 * The filter is in {@linkplain NormalForm normal form}.
 */
public final class Predicates {
  /** Of the paths that the first branch of an {@code $or} bounds, so many are looked for in all. */
  private static final int MAX_SHARED_PATHS = 8;

  /** All arrays, as keys that prove nothing. */
  static final Intervals ARRAYS = Intervals.of(List.of(TypeBracket.of(BsonTypes.ARRAY)), false);

  /**
   * One condition on one path. Where its intervals are exact, a key within them proves the source.
   *
   * @param intervals the allowed keys if there is no array on the path, apart from that of an
   *     {@code $elemMatch}
   * @param withArrays one of these is a key of every matching document; null if that may be any
   * @param source the conjunct of the filter that it comes from
   * @param ofPattern whether it is for the case that exactly one of index and query has a collation
   */
  public record Predicate(
      FieldPath path,
      Intervals intervals,
      Intervals withArrays,
      Filter source,
      Origin origin,
      boolean ofPattern) {
    Predicate(
        FieldPath path, Intervals intervals, Intervals withArrays, Filter source, Origin origin) {
      this(path, intervals, withArrays, source, origin, false);
    }

    /** The allowed keys, or null. */
    public Intervals keys(boolean arrays) {
      return arrays ? withArrays : intervals;
    }

    /** Whether a document without a value at the path may meet it, given its allowed keys. */
    boolean admitsMissing(Intervals keys) {
      if (origin == Origin.EXISTS) {
        return FieldBounds.firstNumber(path) >= 0;
      }
      if (source instanceof FieldComparison comparison) {
        return comparison.admitsMissing();
      }
      return keys.contains(Value.NULL)
          && !(origin == Origin.VALUE
              && source instanceof PathFilter leaf
              && !leaf.isNegated()
              && FieldBounds.firstNumber(path) < 0
              && !leaf.matches(Doc.EMPTY));
    }
  }

  /** How a condition follows from its conjunct. */
  public enum Origin {
    /** It holds for the value at the path. */
    VALUE,
    /** The conjunct only says that there is a value. */
    EXISTS,
    /** It holds for the array element that meets an {@code $elemMatch}. */
    ELEMENT
  }

  private final List<Predicate> all = new ArrayList<>();

  /** Further conditions, those {@linkplain Predicate#ofPattern of patterns}. */
  private final List<Predicate> patterns = new ArrayList<>(0);

  private final List<Filter> conditions = new ArrayList<>();
  private final WorkMeter meter;
  private final long weight;

  Predicates(Filter filter, WorkMeter meter) {
    this.meter = meter;
    collect(filter);
    weight = weigh();
  }

  /** The conditions of a branch, followed by those next to it. */
  Predicates(Predicates branch, Predicates around, Filter choice) {
    meter = branch.meter;
    all.addAll(branch.all);
    around.all.stream().filter(each -> each.source() != choice).forEach(all::add);
    patterns.addAll(branch.patterns);
    patterns.addAll(around.patterns);
    conditions.addAll(branch.conditions);
    around.conditions.stream().filter(each -> each != choice).forEach(conditions::add);
    weight = weigh();
  }

  private void collect(Filter filter) {
    meter.pass(0);
    if (filter instanceof And and) {
      and.children().forEach(this::collect);
      return;
    }
    if (filter != Always.TRUE) {
      conditions.add(filter);
    }
    if (filter instanceof PathFilter leaf) {
      collectPath(leaf);
    } else if (filter instanceof FieldComparison comparison) {
      Intervals keys = comparison.scalarIntervals();
      Intervals withArrays = comparison.admitsArrays() ? null : keys.inexact();
      all.add(new Predicate(comparison.path(), keys, withArrays, filter, Origin.VALUE));
    } else if (filter instanceof Or) {
      collectShared(filter);
    }
  }

  private static Predicate of(PathFilter leaf, Intervals keys, boolean ofPattern) {
    Intervals withArrays = leaf.withArrays(keys);
    // arrays bring keys of null and undefined that stand for no value
    if (withArrays != null
        && (leaf.isNegated()
            || (keys.contains(Value.NULL) && leaf.path().size() > 1)
            || keys.contains(Value.UNDEFINED)
            || FieldBounds.firstNumber(leaf.path()) >= 0)) {
      withArrays = withArrays.inexact();
    }
    // an array is found by its first element, but not in an index without arrays
    boolean isArray = leaf.equality() != null && leaf.equality().isArray();
    Intervals scalar = isArray ? keys.intersect(ARRAYS) : keys;
    return new Predicate(leaf.path(), scalar, withArrays, leaf, Origin.VALUE, ofPattern);
  }

  /** The conditions at a path if exactly one of index and query has a collation. */
  List<Predicate> patternsOn(FieldPath path) {
    return on(patterns, path.text());
  }

  private void collectPath(PathFilter leaf) {
    Intervals keys = leaf.scalarIntervals();
    if (keys != null) {
      all.add(of(leaf, keys, false));
    } else if (!leaf.isNegated() && leaf.operator().equals("$exists")) {
      all.add(new Predicate(leaf.path(), Intervals.ALL, Intervals.ALL, leaf, Origin.EXISTS));
    }
    Intervals other = leaf.patternIntervals();
    if (other != null
        && (keys == null || keys.dependsOnCollation() || other.dependsOnCollation())) {
      patterns.add(of(leaf, other, true));
    }
    if (leaf.elementFilter() != null) {
      Predicates inner = new Predicates(leaf.elementFilter(), meter);
      inner.all.forEach(each -> collectElement(leaf, each, all));
      inner.patterns.forEach(each -> collectElement(leaf, each, patterns));
    }
  }

  /** A condition inside {@code $elemMatch} holds for some element, and so for some key. */
  private void collectElement(PathFilter outer, Predicate inner, List<Predicate> into) {
    // in the index a number would be a position in the outer array
    if (inner.origin() != Origin.EXISTS && FieldPath.arrayIndex(inner.path().first()) < 0) {
      FieldPath path = FieldPath.of(outer.path().text() + "." + inner.path().text());
      meter.pass(path.text().length());
      Intervals withArrays = inner.withArrays() == null ? null : inner.withArrays().inexact();
      into.add(
          new Predicate(
              path,
              inner.intervals().inexact(),
              withArrays,
              outer,
              Origin.ELEMENT,
              inner.ofPattern()));
    }
  }

  /** All conditions, for a caller that cannot take them all: those that list values come first. */
  List<Predicate> valuesFirst() {
    List<Predicate> ranked = new ArrayList<>(all);
    ranked.sort(Comparator.comparing(each -> !each.intervals().arePoints()));
    return ranked;
  }

  /** A path that every branch bounds is bounded by the union. */
  private void collectShared(Filter or) {
    Map<String, List<Predicate>> shared = new LinkedHashMap<>();
    boolean first = true;
    for (Filter filter : or.children()) {
      Predicates branch = new Predicates(filter, meter);
      for (Predicate each : first ? branch.valuesFirst() : List.<Predicate>of()) {
        if (shared.size() < MAX_SHARED_PATHS) {
          shared.putIfAbsent(each.path().text(), new ArrayList<>());
        }
      }
      first = false;
      shared.entrySet().removeIf(each -> !branch.addTo(each.getValue(), each.getKey()));
      if (shared.isEmpty()) {
        return;
      }
    }
    for (List<Predicate> branches : shared.values()) {
      Intervals keys = union(branches.stream().map(Predicate::intervals).toList());
      Intervals withArrays = union(branches.stream().map(Predicate::withArrays).toList());
      all.add(new Predicate(branches.getFirst().path(), keys, withArrays, or, Origin.VALUE));
    }
  }

  /** Adds what this branch says of a path, as one condition; false if it says nothing. */
  private boolean addTo(List<Predicate> branches, String path) {
    List<Predicate> on = on(all, path);
    on.removeIf(each -> each.origin() == Origin.EXISTS);
    if (on.isEmpty()) {
      return false;
    }
    Intervals keys = Intervals.sharedBy(on.stream().map(Predicate::intervals).toList());
    Intervals withArrays =
        on.stream().map(Predicate::withArrays).filter(Objects::nonNull).findFirst().orElse(null);
    boolean isAll = on.stream().map(Predicate::source).distinct().count() == conditions.size();
    branches.add(
        new Predicate(
            on.getFirst().path(),
            isAll ? keys : keys.inexact(),
            withArrays == null || conditions.size() == 1 ? withArrays : withArrays.inexact(),
            null,
            Origin.VALUE));
    return true;
  }

  /** Null if one of them is. Exact if those that are exact leave nothing to the others. */
  private Intervals union(List<Intervals> each) {
    if (each.stream().anyMatch(Objects::isNull)) {
      return null;
    }
    each.forEach(one -> meter.count((long) Planner.INTERVAL_BYTES * one.list().size()));
    Intervals any = Intervals.ofAny(each);
    if (any.isExact()) {
      return any;
    }
    Intervals proving = Intervals.ofAny(each.stream().filter(Intervals::isExact).toList());
    return proving.cover(any) ? proving : any;
  }

  /** The conditions at all paths. */
  public List<Predicate> all() {
    return all;
  }

  /** The conditions at one path. */
  public List<Predicate> on(FieldPath path) {
    return on(all, path.text());
  }

  private static List<Predicate> on(List<Predicate> some, String path) {
    List<Predicate> found = new ArrayList<>();
    for (Predicate predicate : some) {
      if (predicate.path().text().equals(path)) {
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

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.Dependencies;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Many equalities at one path, as those of a long {@code $all}. They are tested in one walk, which
 * looks up each value of the document, where each would take a walk of its own. This only stands in
 * for them in a test without a position: planners see the equalities.
 */
final class ManyEqualities implements Filter {
  /** Up to this many are tested one by one. */
  static final int FEW = 32;

  /** An element of a list, and of the lists in which it is grouped and sorted. */
  static final int BYTES_PER_VALUE = 24;

  /** The first equality, which decides about most documents without a lookup. */
  private final PathFilter first;

  private final Filter combined;
  private final boolean isConjunction;
  private final Collation collation;
  private final List<Value> sorted;
  private final PathWalk walk;
  private final WorkMeter meter;

  private record Kind(String path, boolean negated, Collation collation) {
    /** The kind of an equality; null for another filter. */
    static Kind of(Filter filter) {
      return filter instanceof PathFilter leaf
              && leaf.test() instanceof Equality equality
              && !equality.argument().isNullish()
          ? new Kind(leaf.path().text(), leaf.isNegated(), equality.collation())
          : null;
    }
  }

  private ManyEqualities(List<Filter> equalities, boolean isConjunction, WorkMeter meter) {
    this.first = (PathFilter) equalities.getFirst();
    this.combined = isConjunction ? new And(equalities, meter) : new Or(equalities, meter);
    this.isConjunction = isConjunction;
    this.collation = Kind.of(first).collation();
    List<Value> values = new ArrayList<>(equalities.size());
    equalities.forEach(each -> values.add(((Equality) ((PathFilter) each).test()).comparable()));
    this.sorted = ListedValues.of(values, meter.counting(BsonOrder.COMPARATOR));
    this.walk = new PathWalk(first.path(), meter);
    this.meter = meter;
  }

  /**
   * The same filters, with each large group of equalities in the place of its first.
   *
   * @param isConjunction whether all of the filters have to match, or any
   */
  static List<Filter> grouped(List<Filter> filters, boolean isConjunction, WorkMeter meter) {
    Map<Kind, List<Filter>> kinds = new HashMap<>();
    List<List<Filter>> groups = new ArrayList<>();
    for (Filter filter : filters) {
      meter.pass(0);
      Kind kind = Kind.of(filter);
      List<Filter> group =
          kind == null
              ? new ArrayList<>(1)
              : kinds.computeIfAbsent(kind, any -> new ArrayList<>(1));
      if (group.isEmpty()) {
        groups.add(group);
      }
      group.add(filter);
    }
    List<Filter> tests = new ArrayList<>();
    for (List<Filter> group : groups) {
      if (group.size() > FEW) {
        tests.add(new ManyEqualities(group, isConjunction, meter));
      } else {
        tests.addAll(group);
      }
    }
    return List.copyOf(tests);
  }

  @Override
  public boolean matches(Doc document, ArrayPosition position) {
    if (first.matches(document, null) != isConjunction) {
      return !isConjunction;
    }
    // negations swap the two questions: none is found, or not all are
    boolean needsAll = isConjunction != first.isNegated();
    return walk.any(document, new Search(needsAll ? sorted.size() : 1), null) != first.isNegated();
  }

  /** Accepts the value with which enough different ones have been found in one document. */
  private final class Search implements ValueMatcher {
    private final BitSet found = new BitSet();
    private int missing;

    Search(int enough) {
      this.missing = enough;
    }

    @Override
    public boolean accepts(Value value, ArrayPosition position) {
      if (value.isMissing()) {
        return false;
      }
      meter.pass(value.length());
      int at = Collections.binarySearch(sorted, collation.comparable(value), BsonOrder.COMPARATOR);
      if (at >= 0 && !found.get(at)) {
        found.set(at);
        missing--;
      }
      return missing == 0;
    }

    @Override
    public String operator() {
      return first.operator();
    }

    @Override
    public Value argument() {
      return first.argument();
    }
  }

  @Override
  public void addDependencies(Dependencies needed) {
    first.addDependencies(needed);
  }

  @Override
  public void describe(DocWriter into) {
    combined.describe(into);
  }

  @Override
  public void shape(StringBuilder into) {
    combined.shape(into);
  }
}

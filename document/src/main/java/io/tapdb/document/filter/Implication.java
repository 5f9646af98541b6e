// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.collation.Collation;
import java.util.ArrayList;
import java.util.List;

/**
 * Proves that every document which matches one filter also matches another. It knows only the
 * evident cases, so a denial means nothing.
 *
 * <p>A condition on a path holds if any value there passes, and two conditions may be met by
 * different elements of an array. So each conclusion is drawn from a single condition.
 *
 * @param sameCollation whether the filters compare strings alike; if not, nothing follows from them
 * @param meter counts the work, which is the product of the filters' sizes
 */
public record Implication(boolean sameCollation, WorkMeter meter) {
  /** Whether the conclusion certainly matches wherever the premise does. */
  public boolean holds(Filter premise, Filter conclusion) {
    meter.pass(0);
    if (conclusion == Always.TRUE) {
      return true;
    }
    if (conclusion instanceof And) {
      return conclusion.children().stream().allMatch(part -> holds(premise, part));
    }
    if (premise instanceof Or) {
      return premise.children().stream().allMatch(branch -> holds(branch, conclusion));
    }
    if (conclusion instanceof Or
        && conclusion.children().stream().anyMatch(branch -> holds(premise, branch))) {
      return true;
    }
    if (premise instanceof And) {
      return premise.children().stream().anyMatch(part -> holds(part, conclusion));
    }
    return premise instanceof PathFilter leaf && ofLeaf(leaf, conclusion);
  }

  private boolean ofLeaf(PathFilter premise, Filter conclusion) {
    meter.pass(premise.argument().length());
    if (conclusion instanceof PathFilter leaf && !leaf.isNegated()) {
      if (leaf.operator().equals("$exists")) {
        return needs(premise, leaf.path());
      }
      if (!leaf.path().text().equals(premise.path().text())) {
        return false;
      }
      meter.pass(leaf.argument().length());
      if ((sameCollation || !Collation.hasString(leaf.argument()))
          && Filters.describe(leaf).sameBytes(Filters.describe(premise))) {
        return true;
      }
    }
    Intervals passed = exactIntervals(premise, premise.path());
    List<Interval> enough = new ArrayList<>();
    for (Filter branch : conclusion instanceof Or ? conclusion.children() : List.of(conclusion)) {
      Intervals intervals = exactIntervals(branch, premise.path());
      if (intervals != null) {
        enough.addAll(intervals.list());
      }
    }
    return passed != null && Intervals.of(enough, true).cover(passed);
  }

  /** The values that pass a condition on that path; null if it is none, or they are not known. */
  private Intervals exactIntervals(Filter filter, FieldPath path) {
    if (filter instanceof PathFilter leaf
        && !leaf.isNegated()
        && leaf.path().text().equals(path.text())) {
      meter.step();
      meter.count(leaf.argument().length());
      Intervals intervals = leaf.intervals();
      boolean exact = intervals != null && intervals.isExact();
      return exact && (sameCollation || !intervals.dependsOnCollation()) ? intervals : null;
    }
    return null;
  }

  /** Whether the condition fails for every document without a value at that path. */
  private static boolean needs(PathFilter premise, FieldPath path) {
    String tested = premise.path().text();
    boolean within = tested.equals(path.text()) || tested.startsWith(path.text() + ".");
    // a path into an array may lead to no value at all, which passes any negation
    return within && (path.size() == 1 || !premise.isNegated()) && !premise.matches(Doc.EMPTY);
  }
}

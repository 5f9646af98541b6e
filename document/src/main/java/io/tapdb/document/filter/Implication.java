// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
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
    if (premise instanceof FieldComparison comparison) {
      return ofComparison(comparison, conclusion);
    }
    return premise instanceof PathFilter leaf && ofLeaf(leaf, conclusion);
  }

  /** Without arrays, an expression sees the one value that a condition on the path tests. */
  private boolean ofComparison(FieldComparison premise, Filter conclusion) {
    if (conclusion instanceof PathFilter leaf
        && !leaf.isNegated()
        && leaf.operator().equals("$exists")) {
      // a path through an array gives an array, also if no element has the field
      return isWithin(premise.path(), leaf.path())
          && !premise.admitsMissing()
          && (leaf.path().size() == 1 || !premise.admitsArrays());
    }
    Intervals passed = premise.scalarIntervals();
    meter.step();
    meter.count(passed.list().size());
    return !premise.admitsArrays()
        && (sameCollation || !passed.dependsOnCollation())
        && enough(conclusion, premise.path()).cover(passed);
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
          && (leaf.test().accepts(Value.UNDEFINED, null)
              || !premise.test().accepts(Value.UNDEFINED, null))
          && Filters.describe(leaf).sameBytes(Filters.describe(premise))) {
        return true;
      }
      // the normal form of a query has these parts in place of the list
      if (leaf.byKindOfIndex().stream().anyMatch(part -> ofLeaf(premise, part))) {
        return true;
      }
    }
    Intervals passed = exactIntervals(premise, premise.path());
    return passed != null && enough(conclusion, premise.path()).cover(passed);
  }

  /** Values at a path each of which meets the conclusion. */
  private Intervals enough(Filter conclusion, FieldPath path) {
    List<Interval> enough = new ArrayList<>();
    for (Filter branch : conclusion instanceof Or ? conclusion.children() : List.of(conclusion)) {
      Intervals intervals = exactIntervals(branch, path);
      if (intervals != null) {
        enough.addAll(intervals.list());
      }
    }
    return Intervals.of(enough, true);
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
    // a path into an array may lead to no value at all, which passes any negation
    return isWithin(premise.path(), path)
        && (path.size() == 1 || !premise.isNegated())
        && !premise.matches(Doc.EMPTY);
  }

  private static boolean isWithin(FieldPath tested, FieldPath path) {
    return tested.text().equals(path.text()) || tested.text().startsWith(path.text() + ".");
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Intervals;
import io.tapdb.document.filter.PathFilter;
import io.tapdb.document.sort.SortPattern;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.IndexField;
import io.tapdb.engine.plan.IndexBounds;
import java.util.ArrayList;
import java.util.List;

/**
 * What one index can do for one query: which of its keys must be read, which conditions that
 * covers, and whether it provides the sort order.
 *
 * <p>In an array, different elements may meet different conditions, but each element has its own
 * key. So only one condition bounds a multikey field, and only the first multikey field is bounded.
 */
final class IndexChoice {
  private final IndexEntry index;
  private final IndexBounds bounds;
  private final List<Filter> settled = new ArrayList<>();

  IndexChoice(IndexEntry index, Predicates predicates) {
    this.index = index;
    List<Intervals> fields = new ArrayList<>();
    boolean arrayBounded = false;
    for (int i = 0; i < index.fields().size(); i++) {
      FieldPath path = index.fields().get(i).path();
      List<Predicates.Predicate> on = predicates.on(path);
      if (on.isEmpty() || (index.isMultikey(i) && arrayBounded)) {
        fields.add(null);
      } else if (index.isMultikey(i)) {
        fields.add(tightest(on));
        arrayBounded = true;
      } else {
        fields.add(intersection(on));
      }
    }
    this.bounds = new IndexBounds(index, fields);
  }

  /** The part of an index between given keys; all conditions remain to be tested. */
  IndexChoice(IndexEntry index, IndexBounds bounds) {
    this.index = index;
    this.bounds = bounds;
  }

  private Intervals intersection(List<Predicates.Predicate> predicates) {
    Intervals all = null;
    for (Predicates.Predicate predicate : predicates) {
      all = all == null ? predicate.intervals() : all.intersect(predicate.intervals());
      if (predicate.leaf() != null) {
        settled.add(predicate.leaf());
      }
    }
    return all;
  }

  private static Intervals tightest(List<Predicates.Predicate> predicates) {
    Intervals best = null;
    for (Predicates.Predicate predicate : predicates) {
      boolean points = predicate.intervals().list().stream().allMatch(i -> i.isPoint());
      if (best == null || points) {
        best = predicate.intervals();
      }
    }
    return best;
  }

  IndexEntry index() {
    return index;
  }

  IndexBounds bounds() {
    return bounds;
  }

  /** Whether the query reads less than the whole index. */
  boolean isBounded() {
    return bounds.fields().getFirst() != null;
  }

  /** The number of leading fields with a single value. */
  int constants() {
    int count = 0;
    while (count < index.fields().size() && bounds.isConstant(count)) {
      count++;
    }
    return count;
  }

  /** Whether the index has a key for every matching document, which a sparse one may not have. */
  boolean hasAllMatches() {
    if (!index.sparse()) {
      return true;
    }
    for (Intervals intervals : bounds.fields()) {
      if (intervals != null
          && !intervals.contains(Value.NULL)
          && !intervals.contains(Value.UNDEFINED)) {
        return true;
      }
    }
    return false;
  }

  /** The conditions that remain to be tested on documents. */
  List<Filter> residualFilters(List<Filter> conditions) {
    List<Filter> left = new ArrayList<>();
    for (Filter condition : conditions) {
      boolean done = false;
      for (Filter leaf : settled) {
        done |= leaf == condition && isCoveredByRanges((PathFilter) leaf);
      }
      if (!done) {
        left.add(condition);
      }
    }
    return left;
  }

  /** Whether the ranges alone ensure that the condition is met. */
  private boolean isCoveredByRanges(PathFilter leaf) {
    for (int i = 0; i < bounds.bounded(); i++) {
      if (index.fields().get(i).path().text().equals(leaf.path().text())) {
        return !index.isMultikey(i);
      }
    }
    return false;
  }

  /**
   * Whether the index provides the sort order.
   *
   * @return 1 forward, -1 backward, 0 not at all
   */
  int orderFor(SortPattern sort) {
    List<SortPattern.Part> parts = sort.parts();
    int direction = 0;
    int at = 0;
    for (int i = 0; i < index.fields().size() && at < parts.size(); i++) {
      IndexField field = index.fields().get(i);
      boolean same = field.path().text().equals(parts.get(at).path().text());
      if (same && !index.isMultikey(i)) {
        int here = field.descending() == parts.get(at).descending() ? 1 : -1;
        if (!bounds.isConstant(i)) {
          if (direction != 0 && direction != here) {
            return 0;
          }
          direction = here;
        }
        at++;
      } else if (!bounds.isConstant(i) || index.isMultikey(i)) {
        return 0;
      }
    }
    return at < parts.size() ? 0 : direction == 0 ? 1 : direction;
  }
}

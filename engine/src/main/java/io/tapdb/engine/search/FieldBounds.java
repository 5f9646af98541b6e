// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.search;

import io.tapdb.document.bson.Value;
import io.tapdb.document.filter.Interval;
import io.tapdb.document.filter.Intervals;
import io.tapdb.document.geo.KeySpan;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.IndexField;
import io.tapdb.engine.plan.IndexBounds;
import io.tapdb.engine.plan.IndexScan;
import io.tapdb.engine.planner.PlanningScope;
import io.tapdb.engine.planner.Predicates;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/** The allowed values of each field of a text or geospatial index, null for any. Immutable. */
record FieldBounds(IndexEntry index, List<Intervals> fields) {
  /**
   * The bounds of the ordinary fields. They only spare fetches, as the conditions are tested on the
   * documents too.
   */
  static FieldBounds of(IndexEntry index, PlanningScope scope) {
    List<Intervals> fields = new ArrayList<>();
    boolean arrayBounded = false;
    for (int i = 0; i < index.fields().size(); i++) {
      IndexField field = index.fields().get(i);
      List<Intervals> allowed = new ArrayList<>();
      if (field.form() == IndexField.Form.VALUE) {
        for (Predicates.Predicate predicate : scope.predicates().on(field.path())) {
          // different elements of an array may meet different conditions
          Intervals keys = predicate.keys(index.isMultikey(i));
          if (holdFor(index, keys, scope) && !(index.isMultikey(i) && arrayBounded)) {
            allowed.add(keys);
            arrayBounded |= index.isMultikey(i);
          }
        }
      }
      fields.add(Intervals.sharedBy(allowed));
    }
    return new FieldBounds(index, fields);
  }

  private static boolean holdFor(IndexEntry index, Intervals keys, PlanningScope scope) {
    return keys != null
        && (index.collation().equals(scope.spec().collation()) || !keys.dependsOnCollation());
  }

  /** The same bounds, except for one field. */
  private FieldBounds with(int field, Intervals allowed) {
    List<Intervals> changed = new ArrayList<>(fields);
    changed.set(field, allowed);
    return new FieldBounds(index, changed);
  }

  /** The same bounds, with the keys of some cells for one field. */
  FieldBounds withCells(int field, List<KeySpan> spans) {
    List<Interval> intervals = new ArrayList<>();
    for (KeySpan span : spans) {
      intervals.add(new Interval(Value.of(span.first()), true, Value.of(span.last()), true));
    }
    return with(field, Intervals.of(intervals, false));
  }

  /** The same bounds, with some terms for one field. */
  FieldBounds withTerms(int field, Collection<String> terms) {
    List<Interval> points =
        terms.stream().map(Value::of).map(term -> new Interval(term, true, term, true)).toList();
    return with(field, Intervals.of(points, false));
  }

  /** The same bounds without those of the fields after this one. */
  FieldBounds upTo(int field) {
    List<Intervals> leading = new ArrayList<>(fields);
    Collections.fill(leading.subList(field + 1, leading.size()), null);
    return new FieldBounds(index, leading);
  }

  /** Whether equalities fix the fields before this one, so that its values can be sought. */
  boolean canSeek(int field) {
    return fields.subList(0, field).stream()
        .allMatch(allowed -> allowed != null && allowed.arePoints());
  }

  long boundedFields() {
    return fields.stream().filter(Objects::nonNull).count();
  }

  IndexBounds ranges() {
    return new IndexBounds(index, fields);
  }

  IndexScan scan() {
    return new IndexScan(index, ranges());
  }
}

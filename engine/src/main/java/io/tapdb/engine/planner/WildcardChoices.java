// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Interval;
import io.tapdb.document.filter.Intervals;
import io.tapdb.document.filter.PathFilter;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.IndexField;
import io.tapdb.engine.index.WildcardKeys;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The ways to use a wildcard index. For each path with a suitable condition it serves as a compound
 * index on {@code $_path} and that path. It has no keys for missing fields, so conditions that
 * admit those cannot use it; and for a document as a value only the keys of the paths below.
 */
record WildcardChoices(IndexEntry index, WildcardKeys keys, PlanningScope scope) {
  List<IndexChoice> all() {
    List<IndexChoice> choices = new ArrayList<>();
    Set<String> tried = new HashSet<>();
    for (Predicates.Predicate predicate : scope.predicates().all()) {
      FieldPath path = predicate.path();
      if (choices.size() < scope.maxChoices() && isUsable(predicate) && tried.add(path.text())) {
        List<Predicates.Predicate> on = scope.conditionsFor(index, path);
        on.removeIf(each -> !isUsable(each) || admitsDocuments(each));
        choices.addAll(on.isEmpty() ? atOrBelow(path, predicate.source()) : at(path, on));
      }
    }
    if (keys.position() > 0) {
      choices.addAll(anyValue("", null, null));
    }
    return choices;
  }

  /**
   * Reads all keys of a path at which every matching document has a value; null if there is none.
   */
  IndexChoice byPresence() {
    for (Filter condition : scope.conditions()) {
      if (condition instanceof PathFilter leaf && keys.covers(leaf.path()) && needsValue(leaf)) {
        return atOrBelow(leaf.path(), leaf).getFirst();
      }
    }
    return null;
  }

  private boolean needsValue(PathFilter leaf) {
    FieldPath path = leaf.path();
    // an empty array on the way meets any negation
    boolean belowArray = WildcardKeys.mayHaveArray(index.multikey(), path, path.size() - 1);
    return !leaf.matches(Doc.EMPTY) && !mayHavePosition(path) && !(leaf.isNegated() && belowArray);
  }

  private boolean isUsable(Predicates.Predicate predicate) {
    FieldPath path = predicate.path();
    if (!keys.covers(path) || mayHavePosition(path)) {
      return false;
    }
    Intervals allowed = predicate.keys(mayHaveArray(path));
    return allowed != null
        && (predicate.origin() == Predicates.Origin.EXISTS || !predicate.admitsMissing(allowed));
  }

  private boolean admitsDocuments(Predicates.Predicate predicate) {
    return predicate.keys(mayHaveArray(predicate.path())).overlap(BsonTypes.DOCUMENT);
  }

  private boolean mayHaveArray(FieldPath path) {
    return WildcardKeys.mayHaveArray(index.multikey(), path, path.size());
  }

  /** Whether a number in the path may be a position in an array, which the keys do not have. */
  private boolean mayHavePosition(FieldPath path) {
    for (int i = 1; i < path.size(); i++) {
      if (FieldPath.arrayIndex(path.part(i)) >= 0
          && WildcardKeys.mayHaveArray(index.multikey(), path, i)) {
        return true;
      }
    }
    return false;
  }

  private List<IndexChoice> at(FieldPath path, List<Predicates.Predicate> conditions) {
    int value = keys.position() + 1;
    List<IndexField> fields = new ArrayList<>(index.fields());
    fields.set(value, new IndexField(path, fields.get(value).descending(), IndexField.Form.VALUE));
    Intervals paths = Intervals.of(List.of(Interval.point(Value.of(path.text()))), false);
    IndexEntry seen = index.seenAs(fields, mayHaveArray(path) ? 1L << value : 0);
    return choices(path.text(), seen, paths, conditions, null);
  }

  private List<IndexChoice> atOrBelow(FieldPath path, Filter reason) {
    String text = path.text();
    // the slash is the next character after the dot
    Interval below = new Interval(Value.of(text + "."), true, Value.of(text + "/"), false);
    return anyValue(
        text, Intervals.of(List.of(Interval.point(Value.of(text)), below), false), reason);
  }

  /** Reads the keys of several paths, or of all, so that a document may have many. */
  private List<IndexChoice> anyValue(String name, Intervals paths, Filter reason) {
    return choices(
        name, index.seenAs(index.fields(), 3L << keys.position()), paths, List.of(), reason);
  }

  private List<IndexChoice> choices(
      String name,
      IndexEntry seen,
      Intervals paths,
      List<Predicates.Predicate> onValue,
      Filter reason) {
    List<FieldBounds> all = List.of(new FieldBounds(seen, scope.spec().collation()));
    for (int i = 0; i < seen.fields().size(); i++) {
      FieldPath path = seen.fields().get(i).path();
      if (i == keys.position()) {
        all = all.stream().map(each -> each.withGiven(paths, reason)).toList();
      } else if (i == keys.position() + 1) {
        boolean flat = !WildcardKeys.mayNestArrays(index.multikey(), path);
        all = FieldBounds.extend(all, onValue, flat, scope.maxChoices());
      } else {
        all = FieldBounds.extend(all, scope.conditionsFor(index, path), true, scope.maxChoices());
      }
    }
    List<IndexChoice> choices = new ArrayList<>();
    for (FieldBounds each : all) {
      choices.add(new IndexChoice(index.name() + " " + name + " " + choices.size(), seen, each));
    }
    return choices;
  }
}

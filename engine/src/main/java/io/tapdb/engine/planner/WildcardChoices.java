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
import java.util.stream.Stream;

/**
 * The ways to use a wildcard index. For each path with a suitable condition it serves as a compound
 * index on {@code $_path} and that path. It has no keys for missing fields, so conditions that
 * admit those cannot use it; and for a document as a value only the keys of the paths below.
 */
record WildcardChoices(IndexEntry index, WildcardKeys keys, PlanningScope scope) {
  /** Each number in a path doubles the paths that its keys may have. */
  private static final int MAX_PATHS = 16;

  /**
   * Bounds that prove no condition but {@code $exists}.
   *
   * @param values null if conditions bound them, or nothing does
   * @param reason the conjunct that asks for these keys, or null
   */
  private record Given(Intervals paths, Intervals values, Filter reason) {}

  List<IndexChoice> all() {
    List<IndexChoice> choices = new ArrayList<>();
    Set<String> tried = new HashSet<>();
    for (Predicates.Predicate predicate : scope.predicates().valuesFirst()) {
      FieldPath path = predicate.path();
      if (choices.size() >= scope.maxChoices()) {
        break;
      }
      if (mayHavePosition(path)) {
        choices.addAll(byPosition(predicate, choices.size()));
      } else if (isUsable(predicate) && tried.add(path.text())) {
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
    if (!keys.covers(path)) {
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

  private boolean mayBeArray(String path) {
    return WildcardKeys.mayBeArray(index.multikey(), path);
  }

  /** Whether a number in the path may be a position in an array, which the keys do not have. */
  private boolean mayHavePosition(FieldPath path) {
    for (int i = 1; i < path.size(); i++) {
      if (FieldPath.arrayIndex(path.part(i)) >= 0
          && mayBeArray(String.join(".", path.parts().subList(0, i)))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Each number in the path is a position, which the paths of keys leave out, or a name. If the
   * element at a position is an array, that is the key, whatever follows in the path.
   */
  private List<IndexChoice> byPosition(Predicates.Predicate predicate, int number) {
    Intervals values = predicate.keys(true);
    if (values == null
        || predicate.admitsMissing(values)
        || values.overlap(BsonTypes.DOCUMENT)
        || (values.dependsOnCollation() && !index.collation().equals(scope.spec().collation()))) {
      return List.of();
    }
    FieldPath path = predicate.path();
    List<String> ends = List.of(path.first());
    List<String> all = new ArrayList<>();
    for (String part : path.parts().subList(1, path.size())) {
      List<String> shorter =
          FieldPath.arrayIndex(part) < 0
              ? List.of()
              : ends.stream().filter(this::mayBeArray).toList();
      all.addAll(shorter);
      ends = Stream.concat(shorter.stream(), ends.stream().map(end -> end + "." + part)).toList();
      scope.meter().pass((long) ends.size() * ends.getLast().length());
      if (ends.size() > MAX_PATHS) {
        return List.of();
      }
    }
    all.addAll(ends);
    if (!all.stream().map(FieldPath::of).allMatch(keys::covers)) {
      return List.of();
    }
    Intervals paths =
        Intervals.of(all.stream().map(Value::of).map(Interval::point).toList(), false);
    return choices(
        path.text() + " " + number,
        ofManyPaths(),
        new Given(paths, Intervals.ofAny(List.of(values, Predicates.ARRAYS)), predicate.source()),
        List.of());
  }

  private List<IndexChoice> at(FieldPath path, List<Predicates.Predicate> conditions) {
    int value = keys.position() + 1;
    List<IndexField> fields = new ArrayList<>(index.fields());
    fields.set(value, new IndexField(path, fields.get(value).descending(), IndexField.Form.VALUE));
    Intervals paths = Intervals.of(List.of(Interval.point(Value.of(path.text()))), false);
    IndexEntry seen = index.seenAs(fields, mayHaveArray(path) ? 1L << value : 0);
    return choices(path.text(), seen, new Given(paths, null, null), conditions);
  }

  private List<IndexChoice> atOrBelow(FieldPath path, Filter reason) {
    String text = path.text();
    // the slash is the next character after the dot
    Interval below = new Interval(Value.of(text + "."), true, Value.of(text + "/"), false);
    return anyValue(
        text, Intervals.of(List.of(Interval.point(Value.of(text)), below), false), reason);
  }

  private List<IndexChoice> anyValue(String name, Intervals paths, Filter reason) {
    return choices(name, ofManyPaths(), new Given(paths, null, reason), List.of());
  }

  /** The index for a scan of several paths, or of all, in which a document may have many keys. */
  private IndexEntry ofManyPaths() {
    return index.seenAs(index.fields(), 3L << keys.position());
  }

  private List<IndexChoice> choices(
      String name, IndexEntry seen, Given given, List<Predicates.Predicate> onValue) {
    List<FieldBounds> all = List.of(new FieldBounds(seen, scope.spec().collation()));
    for (int i = 0; i < seen.fields().size(); i++) {
      FieldPath path = seen.fields().get(i).path();
      if (i == keys.position()) {
        all = all.stream().map(each -> each.withGiven(given.paths(), given.reason())).toList();
      } else if (i == keys.position() + 1 && given.values() != null) {
        all = all.stream().map(each -> each.withGiven(given.values(), null)).toList();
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

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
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
 * index on {@code $_path} and that path. It has no keys for missing fields nor for documents as
 * values, so conditions that admit those cannot use it.
 */
record WildcardChoices(
    IndexEntry index, WildcardKeys keys, Predicates predicates, Collation collation) {
  /** Each choice is one more plan to try. */
  private static final int MAX_PATHS = 16;

  /** Each plan tests all conditions, so a wide filter gets fewer: this many tests in all. */
  private static final int MAX_TESTS = 2048;

  List<IndexChoice> all() {
    List<IndexChoice> choices = new ArrayList<>();
    Set<String> tried = new HashSet<>();
    int max = Math.clamp(MAX_TESTS / (predicates.conditions().size() + 1), 1, MAX_PATHS);
    for (Predicates.Predicate predicate : predicates.all()) {
      FieldPath path = predicate.path();
      if (choices.size() < max && isUsable(predicate) && tried.add(path.text())) {
        List<Predicates.Predicate> on = predicates.on(path);
        on.removeIf(each -> !isUsable(each) || each.origin() == Predicates.Origin.EXISTS);
        choices.add(on.isEmpty() ? atOrBelow(path) : at(path, on));
      }
    }
    if (keys.position() > 0) {
      choices.add(anyValue("", null));
    }
    return choices;
  }

  /**
   * Reads all keys of a path at which every matching document has a value; null if there is none.
   */
  IndexChoice byPresence() {
    for (Filter condition : predicates.conditions()) {
      if (condition instanceof PathFilter leaf && keys.covers(leaf.path()) && needsValue(leaf)) {
        return atOrBelow(leaf.path());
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
    Intervals intervals = predicate.intervals();
    return switch (predicate.origin()) {
      case EXISTS -> true;
      case SCALAR_EXPRESSION -> false;
      default -> !intervals.contains(Value.NULL) && !intervals.overlap(BsonTypes.DOCUMENT);
    };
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

  private IndexChoice at(FieldPath path, List<Predicates.Predicate> conditions) {
    int value = keys.position() + 1;
    List<IndexField> fields = new ArrayList<>(index.fields());
    fields.set(value, new IndexField(path, fields.get(value).descending(), IndexField.Form.VALUE));
    boolean arrays = WildcardKeys.mayHaveArray(index.multikey(), path, path.size());
    Intervals paths = Intervals.of(List.of(Interval.point(Value.of(path.text()))), false);
    long bits = arrays ? 1L << value : 0;
    IndexChoice choice = choice(path.text(), index.seenAs(fields, bits), paths, conditions);
    if (choice.bounds().bounded() > keys.position()) {
      return choice;
    }
    // behind a range, the scan also meets the keys of other paths
    return choice(
        path.text(), index.seenAs(fields, bits | 1L << keys.position()), paths, conditions);
  }

  private IndexChoice atOrBelow(FieldPath path) {
    String text = path.text();
    // the slash is the next character after the dot
    Interval below = new Interval(Value.of(text + "."), true, Value.of(text + "/"), false);
    return anyValue(text, Intervals.of(List.of(Interval.point(Value.of(text)), below), false));
  }

  /** Reads the keys of several paths, or of all, so that a document may have many. */
  private IndexChoice anyValue(String name, Intervals paths) {
    return choice(name, index.seenAs(index.fields(), 3L << keys.position()), paths, List.of());
  }

  private IndexChoice choice(
      String name, IndexEntry seen, Intervals paths, List<Predicates.Predicate> onValue) {
    FieldBounds bounds = new FieldBounds(seen, collation);
    for (int i = 0; i < seen.fields().size(); i++) {
      if (i == keys.position()) {
        bounds.addGiven(paths);
      } else {
        bounds.add(i == keys.position() + 1 ? onValue : predicates.on(seen.fields().get(i).path()));
      }
    }
    return new IndexChoice(index.name() + " " + name, seen, bounds);
  }
}

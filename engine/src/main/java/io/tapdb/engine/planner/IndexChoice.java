// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Intervals;
import io.tapdb.document.filter.Or;
import io.tapdb.document.sort.SortPattern;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.HashedKind;
import io.tapdb.engine.index.IndexField;
import io.tapdb.engine.index.IndexKind;
import io.tapdb.engine.index.OrdinaryKind;
import io.tapdb.engine.index.WildcardKeys;
import io.tapdb.engine.plan.IndexBounds;
import io.tapdb.engine.request.KeyRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * What one index can do for one query: which of its keys must be read, which conditions that
 * covers, and whether it provides the sort order.
 */
final class IndexChoice {
  private final String name;
  private final IndexEntry index;
  private final FieldBounds fields;
  private final IndexBounds bounds;

  /**
   * Creates a choice.
   *
   * @param name tells it from the other choices for the query
   */
  IndexChoice(String name, IndexEntry index, FieldBounds fields) {
    this(name, index, fields, new IndexBounds(index, fields.intervals()));
  }

  private IndexChoice(String name, IndexEntry index, FieldBounds fields, IndexBounds bounds) {
    this.name = name;
    this.index = index;
    this.fields = fields;
    this.bounds = bounds;
  }

  /** The ways to use an index, bounded or not; none for the kinds that have their own planners. */
  static List<IndexChoice> of(IndexEntry index, PlanningScope scope) {
    if (index.definition().keys() instanceof WildcardKeys keys) {
      return new WildcardChoices(index, keys, scope).all();
    }
    if (!hasOneKeyPerValue(index)) {
      return List.of();
    }
    List<IndexChoice> choices = new ArrayList<>(1);
    for (FieldBounds each : boundsOf(index, scope, field -> true)) {
      String name = choices.isEmpty() ? index.name() : index.name() + " " + choices.size();
      choices.add(new IndexChoice(name, index, each));
    }
    SortPattern sort = scope.spec().sort();
    if (sort != null && index.isMultikey() && choices.getFirst().orderFor(sort, 0) == 0) {
      // only with all its keys does a document come at the place of its least element
      FieldBounds open = boundsOf(index, scope, field -> !index.isMultikey(field)).getFirst();
      IndexChoice sorting = new IndexChoice(index.name() + " sorting", index, open);
      if (sorting.orderFor(sort, 0) != 0) {
        choices.add(sorting);
      }
    }
    return choices;
  }

  private static List<FieldBounds> boundsOf(
      IndexEntry index, PlanningScope scope, IntPredicate bounded) {
    List<FieldBounds> all = List.of(new FieldBounds(index, scope.spec().collation()));
    for (int i = 0; i < index.fields().size(); i++) {
      List<Predicates.Predicate> on =
          bounded.test(i) ? scope.conditionsFor(index, index.fields().get(i).path()) : List.of();
      all = FieldBounds.extend(all, on, !index.mayNestArrays(i), scope.maxChoices());
    }
    return all;
  }

  /** A way to use an index however much it reads; null if a wildcard index has none. */
  static IndexChoice hinted(IndexEntry index, PlanningScope scope) {
    List<IndexChoice> usual = of(index, scope);
    if (!usual.isEmpty()) {
      return usual.getFirst();
    }
    Collation collation = scope.spec().collation();
    if (index.definition().keys() instanceof WildcardKeys keys) {
      return new WildcardChoices(index, keys, scope).byPresence();
    }
    // as with arrays, a document may have many keys, which give neither its values nor an order
    IndexEntry seen = index.seenAs(index.fields(), -1L);
    return new IndexChoice(index.name(), seen, unbounded(seen, collation));
  }

  private static boolean hasOneKeyPerValue(IndexEntry index) {
    IndexKind kind = index.definition().kind();
    return kind instanceof OrdinaryKind || kind instanceof HashedKind;
  }

  /** The part of an index between given keys; all conditions remain to be tested. */
  static IndexChoice between(
      IndexEntry index, KeyRequest keys, Collation collation, WorkMeter meter) {
    if (!hasOneKeyPerValue(index)) {
      throw new TapdbException(
          ErrorCode.KEY_BOUNDS_OF_OTHER_INDEX, "min and max need an ordinary or a hashed index");
    }
    return new IndexChoice(
        index.name(), index, unbounded(index, collation), new IndexBounds(index, keys, meter));
  }

  private static FieldBounds unbounded(IndexEntry index, Collation collation) {
    FieldBounds open = new FieldBounds(index, collation);
    for (int i = 0; i < index.fields().size(); i++) {
      open = open.withGiven(null, null);
    }
    return open;
  }

  String name() {
    return name;
  }

  IndexEntry index() {
    return index;
  }

  IndexBounds bounds() {
    return bounds;
  }

  /** The memory of the bounds that it shares with no other choice. */
  long ownBoundsBytes() {
    return 3L * Planner.INTERVAL_BYTES * fields.computedIntervals();
  }

  /** Whether the query reads less than the whole index, or than the whole collection. */
  boolean isBounded() {
    return bounds.fields().getFirst() != null;
  }

  /** Whether a condition bounds any field, so that a scan can seek. */
  boolean hasConditions() {
    return bounds.fields().stream().anyMatch(Objects::nonNull);
  }

  /**
   * Whether it can be expected to beat a scan of the collection. A negation only leaves some values
   * out, and all but a single value in arrays may have many keys of each document. The ranges of
   * the branches of an {@code $or} may add up to all values.
   */
  boolean isNarrow() {
    if (bounds.mayRepeatDocuments()) {
      return false;
    }
    for (int i = 0; i < index.fields().size() && bounds.fields().get(i) != null; i++) {
      if (!fields.of(i).isEmpty()) {
        Intervals keys = bounds.fields().get(i);
        // a pattern neither narrows nor tests the keys of a collation
        boolean blind = !index.collation().isSimple() && !keys.isExact();
        boolean ofBranches = fields.of(i).stream().allMatch(each -> each.source() instanceof Or);
        return (blind || ofBranches)
            ? keys.arePoints()
            : !keys.areOpen() || ((index.sparse() || index.isPartial()) && !index.isMultikey());
      }
    }
    return false;
  }

  /** Whether one of these conjuncts narrows down the keys that are read. */
  boolean isBoundedBy(List<Filter> conditions) {
    Set<Filter> wanted = new HashSet<>(conditions);
    return wanted.contains(fields.reason())
        || IntStream.range(0, index.fields().size())
            .anyMatch(i -> fields.of(i).stream().anyMatch(each -> wanted.contains(each.source())));
  }

  /** The number of leading fields with a single value. */
  int constants() {
    int count = 0;
    while (count < index.fields().size() && bounds.isConstant(count)) {
      count++;
    }
    return count;
  }

  /** The number of leading fields that are bounded by lists of values. */
  int listed() {
    int count = 0;
    for (Intervals field : bounds.fields()) {
      if (field == null || !field.arePoints()) {
        break;
      }
      count++;
    }
    return count;
  }

  /** A guess at how little is read: the lower, the better. */
  int rank() {
    boolean wholeKey = index.unique() && constants() == index.fields().size();
    int rank = wholeKey ? -1000 : 0;
    int listed = listed();
    for (int i = 0; i < index.fields().size(); i++) {
      if (!fields.of(i).isEmpty()) {
        boolean seeks = i <= listed && !bounds.fields().get(i).areOpen();
        rank -= i < constants() ? 15 : seeks ? 10 : 2;
      }
    }
    return rank;
  }

  /** Whether the index has a key for every matching document, which a sparse one may not have. */
  boolean hasAllMatches() {
    return !index.sparse() || !fields.admitMissing();
  }

  /** The conjuncts that neither the bounds nor the index prove. */
  List<Filter> residual(PlanningScope scope) {
    Set<Filter> proven = Collections.newSetFromMap(new IdentityHashMap<>(4));
    fields.addProven(proven);
    List<Filter> left = new ArrayList<>(scope.conditions());
    WorkMeter meter = scope.meter();
    left.removeIf(each -> proven.contains(each) || fields.isImplied(each, meter));
    return left;
  }

  /** Whether a document meets the conjuncts that the bounds prove. */
  boolean meetsProven(Doc document) {
    Set<Filter> proven = Collections.newSetFromMap(new IdentityHashMap<>(4));
    fields.addProven(proven);
    return proven.stream().allMatch(each -> each.matches(document));
  }

  /**
   * Whether the index provides the sort order.
   *
   * @param sort null for any order
   * @param split the number of leading fields for each of whose values there is a separate scan
   * @return 1 forward, -1 backward, 0 not at all
   */
  int orderFor(SortPattern sort, int split) {
    if (sort == null) {
      return 1;
    }
    int direction = 0;
    int at = split;
    for (SortPattern.Part part : sort.parts()) {
      int field = sortable(part.path());
      if (field >= 0 ? bounds.isConstant(field) : fields.hashOneValue(part.path())) {
        continue;
      }
      while (at < field && bounds.isConstant(at)) {
        at++;
      }
      if (field != at++) {
        return 0;
      }
      int here = index.fields().get(field).descending() == part.descending() ? 1 : -1;
      if (direction == -here) {
        return 0;
      }
      direction = here;
    }
    return direction == 0 ? 1 : direction;
  }

  /** The field whose keys are the sort keys of that path, or -1. */
  int sortable(FieldPath path) {
    int field = fieldOf(path);
    if (field < 0 || !index.isMultikey(field)) {
      return field;
    }
    // a sparse index has no key for an element that lacks the field, which sorts as null
    boolean lacksElements = index.sparse() && path.size() > 1;
    return hasOneKeyPerValue(index) && !lacksElements && hasAllElements(field) ? field : -1;
  }

  /** Whether the bounds leave out no element of the arrays of a matching document. */
  boolean hasAllElements(int field) {
    for (int i = 0; i < index.fields().size(); i++) {
      Intervals keys = bounds.fields().get(i);
      if (index.isMultikey(i) && keys != null && keys != Intervals.ALL) {
        return false;
      }
    }
    return bounds.given() == null && FieldBounds.firstNumber(index.fields().get(field).path()) < 0;
  }

  /** Whether strings with equal keys are equal for the query. */
  boolean tellsStringsApart() {
    return index.collation().isSimple() || fields.hasSameCollation();
  }

  /** The field that holds the values at that path, and compares them as the query does; or -1. */
  int fieldOf(FieldPath path) {
    int field = IndexField.holding(path, index.fields());
    return field >= 0 && fields.compareAlike(field) ? field : -1;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.Interval;
import io.tapdb.document.filter.Or;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.OrdinaryKind;
import io.tapdb.engine.plan.CollectionScan;
import io.tapdb.engine.plan.CoveredProjection;
import io.tapdb.engine.plan.Fetch;
import io.tapdb.engine.plan.IdLookup;
import io.tapdb.engine.plan.IndexBounds;
import io.tapdb.engine.plan.IndexScan;
import io.tapdb.engine.plan.LimitRows;
import io.tapdb.engine.plan.MatchMetadata;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.SkipRows;
import io.tapdb.engine.plan.SortMemory;
import io.tapdb.engine.plan.SortRows;
import io.tapdb.engine.plan.Union;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.KeyRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Finds the candidate plans of a query: by {@code _id}, by an index that bounds the keys or
 * provides the order, by one index for each branch of an {@code $or}, or by a collection scan.
 *
 * <p>If several indexes are suitable, a cheap heuristic puts the most promising first; {@link
 * PlanTrial} decides by trying them. Used for one query.
 */
public final class Planner {
  /** The name of the plan that scans the collection. */
  static final String NATURAL = "$natural";

  private static final FieldPath ID = FieldPath.of("_id");

  private final CollectionEntry collection;
  private final QuerySpec spec;
  private final SortMemory memory;
  private final Predicates predicates;
  private final List<SpecialAccess> special;
  private boolean showsHow;

  public Planner(
      CollectionEntry collection, QuerySpec spec, SortMemory memory, List<SpecialAccess> special) {
    this.special = special;
    this.collection = collection;
    this.spec = spec;
    this.memory = memory;
    this.predicates = new Predicates(spec.filter());
  }

  /**
   * A candidate plan.
   *
   * @param name its main index, used as its name in the plan cache
   * @param root the whole plan
   * @param rows the part below any sort, which can be tried for a short time
   * @param ordered whether it returns rows without waiting for a sort
   */
  public record Candidate(String name, PlanNode root, PlanNode rows, boolean ordered) {}

  /**
   * All plans worth trying, the most promising first; at least one.
   *
   * @param options whether a collection scan is allowed, and the options about index keys
   */
  public List<Candidate> candidates(FindRequest.Options options) {
    showsHow = options.keys().isShown();
    if (options.keys().isBounded()) {
      return List.of(between(options.keys()));
    }
    List<Access> required = special(SpecialAccess::required);
    if (!required.isEmpty()) {
      return required.stream().map(this::candidate).toList();
    }
    if (!spec.hint().isMissing()) {
      return List.of(hinted());
    }
    Candidate byId = byId();
    if (byId != null) {
      return List.of(byId);
    }
    List<Candidate> found = new ArrayList<>();
    for (IndexChoice choice : usable()) {
      found.add(byIndex(choice));
    }
    special(SpecialAccess::optional).forEach(access -> found.add(candidate(access)));
    if (found.isEmpty()) {
      Candidate union = byBranches();
      if (union != null) {
        return List.of(union);
      }
    }
    if (found.isEmpty()) {
      found.add(byScan(false));
    }
    if (!options.allowScan() && found.size() == 1 && found.getFirst().name().equals(NATURAL)) {
      throw new TapdbException(
          ErrorCode.NO_QUERY_EXECUTION_PLANS,
          "error processing query: no index can be used and 'notablescan' is set");
    }
    return found;
  }

  private List<Access> special(BiFunction<SpecialAccess, PlanningScope, List<Access>> question) {
    List<IndexEntry> indexes =
        spec.hint().isMissing()
            ? collection.indexes().stream().filter(i -> !i.building() && !i.hidden()).toList()
            : isNatural(spec.hint()) ? List.of() : List.of(hintedIndex());
    PlanningScope scope = new PlanningScope(collection, spec, predicates, indexes);
    List<Access> found = new ArrayList<>();
    special.forEach(each -> found.addAll(question.apply(each, scope)));
    return found;
  }

  private Candidate candidate(Access access) {
    return candidate(access.name(), access.rows(), access.ordered());
  }

  /** Suitable indexes, those that bound the most fields first. */
  private List<IndexChoice> usable() {
    List<IndexChoice> usable = new ArrayList<>();
    for (IndexEntry index : collection.indexes()) {
      if (!index.building()
          && !index.hidden()
          && index.definition().kind() instanceof OrdinaryKind) {
        IndexChoice choice = new IndexChoice(index, predicates);
        boolean ordered = spec.sort() != null && choice.orderFor(spec.sort()) != 0;
        if ((choice.isBounded() || ordered) && choice.hasAllMatches()) {
          usable.add(choice);
        }
      }
    }
    usable.sort(Comparator.comparingInt(this::rank));
    if (usable.stream().anyMatch(IndexChoice::isBounded)) {
      usable.removeIf(choice -> !choice.isBounded() && !isOrdered(choice));
    }
    return usable;
  }

  private boolean isOrdered(IndexChoice choice) {
    return spec.sort() != null && choice.orderFor(spec.sort()) != 0;
  }

  private int rank(IndexChoice choice) {
    int fields = choice.index().fields().size();
    boolean wholeKey = choice.index().unique() && choice.constants() == fields;
    return (wholeKey ? -1000 : 0)
        - choice.bounds().bounded() * 10
        - choice.constants() * 5
        - (isOrdered(choice) ? 3 : 0);
  }

  private Candidate byId() {
    List<Predicates.Predicate> on = predicates.on(ID);
    if (on.size() != 1 || on.getFirst().leaf() == null) {
      return null;
    }
    List<Value> ids = new ArrayList<>();
    for (Interval interval : on.getFirst().intervals().list()) {
      if (!interval.isPoint()) {
        return null;
      }
      ids.add(interval.low());
    }
    if (spec.sort() != null && ids.size() > 1) {
      return null;
    }
    List<Filter> left = new ArrayList<>(predicates.conditions());
    left.remove(on.getFirst().leaf());
    PlanNode lookup = new IdLookup(collection.idIndex(), ids, all(left));
    return candidate(IndexEntry.ID_NAME, lookup, true);
  }

  private Candidate byIndex(IndexChoice choice) {
    int order = spec.sort() == null ? 1 : choice.orderFor(spec.sort());
    IndexScan scan = new IndexScan(choice.index(), choice.bounds(), order < 0);
    Filter left = all(choice.residualFilters(predicates.conditions()));
    PlanNode rows = rows(scan, left);
    return candidate(choice.index().name(), rows, order != 0);
  }

  private PlanNode rows(IndexScan scan, Filter left) {
    boolean nothingNeeded = !spec.needed().isWhole() && spec.needed().paths().isEmpty();
    if (nothingNeeded && left == null) {
      return scan;
    }
    PlanNode covered = CoveredProjection.over(scan, left, spec.needed());
    return covered == null ? new Fetch(scan, left) : covered;
  }

  private Candidate byScan(boolean backward) {
    Filter filter = all(predicates.conditions());
    PlanNode scan = new CollectionScan(collection, filter, backward);
    return candidate(NATURAL, scan, spec.sort() == null);
  }

  /** A plan for each branch of an {@code $or}, if every branch has one that bounds an index. */
  private Candidate byBranches() {
    for (Filter condition : predicates.conditions()) {
      if (condition instanceof Or or) {
        List<PlanNode> branches = new ArrayList<>();
        for (Filter branch : or.children()) {
          PlanNode plan = branch(branch);
          if (plan != null) {
            branches.add(plan);
          }
        }
        if (branches.size() == or.children().size()) {
          List<Filter> left = new ArrayList<>(predicates.conditions());
          left.remove(condition);
          PlanNode union = new Union(branches);
          PlanNode rows = left.isEmpty() ? union : new Fetch(union, all(left));
          return candidate("$or", rows, spec.sort() == null);
        }
      }
    }
    return null;
  }

  private PlanNode branch(Filter filter) {
    QuerySpec one = new QuerySpec(filter, null, 0, 0, Value.MISSING, spec.needed());
    Planner planner = new Planner(collection, one, memory, special);
    List<Access> own = planner.special(SpecialAccess::required);
    own = own.isEmpty() ? planner.special(SpecialAccess::optional) : own;
    if (!own.isEmpty()) {
      return own.getFirst().rows();
    }
    Candidate byId = planner.byId();
    if (byId != null) {
      return byId.root();
    }
    for (IndexChoice choice : planner.usable()) {
      if (choice.isBounded()) {
        IndexScan scan = new IndexScan(choice.index(), choice.bounds(), false);
        return new Fetch(scan, all(choice.residualFilters(planner.predicates.conditions())));
      }
    }
    return null;
  }

  private Candidate candidate(String name, PlanNode found, boolean ordered) {
    PlanNode rows = showsHow ? new MatchMetadata(found) : found;
    PlanNode root = ordered ? rows : new SortRows(rows, spec.sort(), spec.wanted(), memory);
    if (spec.skip() > 0) {
      root = new SkipRows(root, spec.skip());
    }
    if (spec.limit() > 0) {
      root = new LimitRows(root, spec.limit());
    }
    return new Candidate(name, root, rows, ordered);
  }

  private static Filter all(List<Filter> filters) {
    return filters.isEmpty() ? null : Filters.and(filters);
  }

  private Candidate hinted() {
    Value hint = spec.hint();
    if (isNatural(hint)) {
      Value direction = hint.doc().get(NATURAL);
      if (!direction.isNumber() || Math.abs(Numbers.toDouble(direction)) != 1) {
        throw new TapdbException(ErrorCode.BAD_VALUE, "$natural must be 1 or -1, not " + direction);
      }
      return byScan(Numbers.toDouble(direction) < 0);
    }
    List<Access> own = special(SpecialAccess::optional);
    if (own.isEmpty() && !(hintedIndex().definition().kind() instanceof OrdinaryKind)) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "error processing query: the hinted index cannot answer it");
    }
    return own.isEmpty()
        ? byIndex(new IndexChoice(hintedIndex(), predicates))
        : candidate(own.getFirst());
  }

  private static boolean isNatural(Value hint) {
    return hint.isDocument() && NATURAL.equals(hint.doc().firstName());
  }

  private IndexEntry hintedIndex() {
    Value hint = spec.hint();
    List<IndexEntry> hinted =
        hint.isDocument()
            ? collection.indexesOn(hint.doc())
            : collection.indexes().stream()
                .filter(index -> hint.isString() && index == collection.index(hint.string()))
                .toList();
    List<IndexEntry> usable =
        hinted.stream().filter(index -> !index.building() && !index.hidden()).toList();
    if (usable.isEmpty()) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "error processing query: planner returned error: hint provided does not correspond to an"
              + " existing index: "
              + hint);
    }
    if (usable.size() > 1) {
      throw new TapdbException(
          ErrorCode.INDEX_NOT_FOUND,
          "error processing query: planner returned error: Hint matched multiple indexes, must hint"
              + " by index name. Matched: "
              + usable.get(0).name()
              + " and "
              + usable.get(1).name());
    }
    return usable.getFirst();
  }

  private Candidate between(KeyRequest keys) {
    if (spec.hint().isMissing() || isNatural(spec.hint())) {
      throw new TapdbException(
          ErrorCode.KEY_BOUNDS_WITHOUT_HINT,
          "When using min()/max() a hint of which index to use must be provided");
    }
    IndexEntry index = hintedIndex();
    return byIndex(new IndexChoice(index, new IndexBounds(index, keys)));
  }
}

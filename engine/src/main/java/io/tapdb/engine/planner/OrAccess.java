// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.Or;
import io.tapdb.document.sort.SortPattern;
import io.tapdb.engine.index.IndexField;
import io.tapdb.engine.plan.Fetch;
import io.tapdb.engine.plan.KeyOrder;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.SortMerge;
import io.tapdb.engine.plan.Union;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Function;

/**
 * Plans an {@code $or} with an index for each branch. The conditions next to it are pushed into
 * every branch, so that a compound index can be bounded by both; if that takes too many copies,
 * they are tested on the result instead.
 */
final class OrAccess {
  /** How many {@code $or} of one conjunction are planned; the most promising if it has more. */
  private static final int MAX_ORS = 16;

  /** The branches of an {@code $or} share so many ways through ordinary indexes, best first. */
  private static final int MAX_WAYS = 2048;

  /** Each branch gets so many, however many branches there are. */
  private static final int MIN_WAYS = 6;

  /** A merge keeps a cursor open for each scan below it. */
  private static final int MAX_MERGED = 200;

  /** What the copies of conditions in all branches of a query may weigh, at any depth. */
  private static final class Allowance {
    private long left = 500_000;

    boolean take(long weight) {
      boolean fits = weight <= left;
      left -= fits ? weight : 0;
      return fits;
    }
  }

  private final AccessPaths paths;
  private final Allowance copies;
  private final List<Access> found = new ArrayList<>();
  private boolean required;

  /**
   * Plans those of some conjuncts that are an {@code $or}.
   *
   * @throws TapdbException when a branch needs its own index, and another has none
   */
  OrAccess(AccessPaths paths, List<Filter> conditions) {
    this(paths, conditions, new Allowance());
  }

  private OrAccess(AccessPaths paths, List<Filter> conditions, Allowance copies) {
    this.paths = paths;
    this.copies = copies;
    List<Filter> ors = new ArrayList<>(0);
    for (Filter condition : conditions) {
      if (condition instanceof Or) {
        ors.add(condition);
      }
    }
    if (ors.size() > MAX_ORS) {
      IdentityHashMap<Filter, Integer> ranks = new IdentityHashMap<>();
      ors.forEach(or -> ranks.put(or, rank(or)));
      ors.sort(Comparator.comparing(ranks::get));
    }
    for (int i = 0; i < Math.min(ors.size(), MAX_ORS) && !required; i++) {
      plan(ors.get(i), "$or" + (i + 1));
    }
  }

  /** A guess at how much its widest branch reads: the lower, the better. */
  private int rank(Filter or) {
    if (needsIndex(or)) {
      return -1;
    }
    int widest = 0;
    for (Filter branch : or.children()) {
      List<Predicates.Predicate> own = new Predicates(branch, paths.scope().meter()).all();
      widest = Math.max(widest, own.stream().mapToInt(this::rank).min().orElse(2));
    }
    return widest;
  }

  /** 0 for values of an indexed field, 1 for a range of one, and 2 for any other condition. */
  private int rank(Predicates.Predicate condition) {
    boolean indexed =
        paths.scope().indexes().stream()
            .anyMatch(index -> IndexField.holding(condition.path(), index.fields()) >= 0);
    return !indexed ? 2 : condition.intervals().arePoints() ? 0 : 1;
  }

  /** Whether a branch has an operator that no other plan can answer. */
  boolean isRequired() {
    return required;
  }

  List<Access> all() {
    return found;
  }

  private boolean needsIndex(Filter filter) {
    return paths.needsOwnIndex(filter);
  }

  private void plan(Filter or, String name) {
    required = needsIndex(or);
    if (required) {
      found.clear();
    }
    boolean pushed = copies.take(or.children().size() * paths.scope().predicates().weight());
    List<Filter> beside =
        pushed
            ? List.of()
            : paths.scope().conditions().stream().filter(each -> each != or).toList();
    SortPattern sort = paths.scope().spec().sort();
    if (sort != null && or.children().size() <= MAX_MERGED) {
      addMerge(name + " merged", branches(or, pushed, sort), beside);
    }
    List<List<Access>> branches = branches(or, pushed, null);
    addUnion(name, branches, OrAccess::withoutNeedlessFetch, beside);
    if (sort != null && !paths.scope().spec().skipLimit().isAll() && beside.isEmpty()) {
      addUnion(name + " of keys", withSortKeys(branches), this::sortable, beside);
    }
    if (required && found.isEmpty()) {
      throw new TapdbException(
          ErrorCode.NO_QUERY_EXECUTION_PLANS,
          "error processing query: if a branch of $or needs its own index, all must have an index");
    }
  }

  /** The ways of each branch that give its rows in that order; empty if one has none. */
  private List<List<Access>> branches(Filter or, boolean pushed, SortPattern sort) {
    List<List<Access>> branches = new ArrayList<>();
    int most = Math.max(MIN_WAYS, MAX_WAYS / Math.max(1, or.children().size()));
    for (Filter branch : or.children()) {
      Predicates own = new Predicates(branch, paths.scope().meter());
      Predicates all = pushed ? new Predicates(own, paths.scope().predicates(), or) : own;
      List<Access> ways =
          new ArrayList<>(ways(paths.branch(all, sort, !pushed), own.conditions(), most));
      ways.removeIf(way -> !way.ordered());
      if (ways.isEmpty()) {
        return List.of();
      }
      branches.add(ways);
    }
    return branches;
  }

  /** Only what the branch's own conditions narrow down is worth a scan for that branch. */
  private List<Access> ways(AccessPaths branch, List<Filter> own, int most) {
    List<Access> ways = branch.required();
    if (!ways.isEmpty()) {
      return ways;
    }
    OrAccess nested = new OrAccess(branch, own, copies);
    if (nested.required) {
      return nested.found;
    }
    Access byId = branch.byId();
    if (byId != null) {
      branch.scope().holdSteps(1);
      if (AccessPaths.needsNoRival(byId, false)) {
        return List.of(byId);
      }
    }
    for (IndexAccess access : branch.complete()) {
      IndexChoice choice = access.choice();
      boolean narrows =
          choice.isBounded() && (choice.isBoundedBy(own) || choice.index().isPartial());
      if (narrows && ways.size() < most && access.isOrdered()) {
        ways.add(access.access());
      }
    }
    ways.addAll(branch.optional());
    ways.addAll(nested.found);
    return ways;
  }

  private void addMerge(String name, List<List<Access>> branches, List<Filter> beside) {
    int scans = 0;
    for (List<Access> ways : branches) {
      scans += ways.stream().mapToInt(way -> scans(way.rows())).max().orElseThrow();
    }
    if (!branches.isEmpty() && scans <= MAX_MERGED) {
      QuerySpec spec = paths.scope().spec();
      List<PlanNode> inputs =
          branches.stream().map(ways -> best(ways, this::sortable, true)).toList();
      KeyOrder order = KeyOrder.of(new Union(inputs), spec.sort(), spec.collation());
      PlanNode merge =
          order == null
              ? SortMerge.ofDocuments(inputs, spec.sort(), spec.filter())
              : SortMerge.ofKeys(inputs, spec.sort(), order, spec.filter());
      PlanNode rows =
          order != null && beside.isEmpty() ? new Fetch(merge, null) : tested(merge, beside);
      found.add(over(branches, name, rows, true));
    }
  }

  private static int scans(PlanNode step) {
    return step instanceof OrBranch
        ? 1
        : Math.max(1, step.inputs().stream().mapToInt(OrAccess::scans).sum());
  }

  /** Where the keys of a branch suffice, duplicates are dropped before documents are read. */
  private void addUnion(
      String name,
      List<List<Access>> branches,
      Function<Access, PlanNode> step,
      List<Filter> beside) {
    if (branches.isEmpty()) {
      return;
    }
    QuerySpec spec = paths.scope().spec();
    List<PlanNode> inputs = new ArrayList<>();
    branches.forEach(ways -> inputs.add(best(ways, step, false)));
    PlanNode union = new Union(SharedScans.of(inputs, paths.scope().meter()));
    boolean lacksDocuments =
        !spec.needsNoFields()
            && branches.stream()
                .flatMap(List::stream)
                .anyMatch(way -> step.apply(way) != way.rows());
    PlanNode rows =
        lacksDocuments && beside.isEmpty() ? new Fetch(union, null) : tested(union, beside);
    found.add(over(branches, name, rows, spec.sort() == null));
  }

  /**
   * For each branch the ways whose keys can be sorted, or all if it has none. Empty if no branch
   * has one, or if the plain union has just these steps.
   */
  private List<List<Access>> withSortKeys(List<List<Access>> branches) {
    List<List<Access>> fewer = new ArrayList<>();
    boolean differs = false;
    boolean sortsKeys = false;
    for (List<Access> ways : branches) {
      List<Access> kept = ways.stream().filter(this::hasSortKeys).toList();
      sortsKeys |= !kept.isEmpty();
      differs |=
          kept.isEmpty()
              ? ways.stream().anyMatch(way -> withoutNeedlessFetch(way) != way.rows())
              : kept.size() < ways.size();
      fewer.add(kept.isEmpty() ? ways : kept);
    }
    return differs && sortsKeys ? fewer : List.of();
  }

  private boolean hasSortKeys(Access way) {
    QuerySpec spec = paths.scope().spec();
    return KeyOrder.of(withoutNeedlessFetch(way), spec.sort(), spec.collation()) != null;
  }

  /** The keys of a way if they can be sorted, and otherwise its documents. */
  private PlanNode sortable(Access way) {
    return hasSortKeys(way) ? withoutNeedlessFetch(way) : way.rows();
  }

  private static PlanNode withoutNeedlessFetch(Access way) {
    return way.rows() instanceof Fetch fetch ? fetch.withoutNeedless() : way.rows();
  }

  /** The step for one branch of a merge or of a union. */
  private PlanNode best(List<Access> ways, Function<Access, PlanNode> step, boolean merged) {
    QuerySpec spec = paths.scope().spec();
    // the rows of a union are all sorted, however few are returned
    SkipLimit skipLimit =
        merged || spec.sort() == null
            ? new SkipLimit(spec.skipLimit().skip(), spec.skipLimit().limit())
            : SkipLimit.ALL;
    List<Candidate> rivals = new ArrayList<>();
    for (Access way : ways) {
      PlanNode rows = step.apply(way);
      rivals.add(
          new Candidate(way.name(), rows, null, rows != way.rows(), skipLimit, MoveGuard.NONE));
    }
    return rivals.size() == 1
        ? rivals.getFirst().rows()
        : new OrBranch(rivals, paths.scope().context());
  }

  /** The way that reads all branches, each by the best of its ways. */
  private static Access over(
      List<List<Access>> branches, String name, PlanNode rows, boolean ordered) {
    boolean narrow = branches.stream().allMatch(ways -> ways.stream().anyMatch(Access::narrow));
    return new Access(name, rows, ordered, narrow);
  }

  private static PlanNode tested(PlanNode rows, List<Filter> conditions) {
    return conditions.isEmpty() ? rows : new Fetch(rows, Filters.and(conditions));
  }
}

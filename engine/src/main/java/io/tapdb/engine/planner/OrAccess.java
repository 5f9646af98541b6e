// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.Or;
import io.tapdb.document.sort.SortPattern;
import io.tapdb.engine.plan.Fetch;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.SortMerge;
import io.tapdb.engine.plan.Union;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Plans an {@code $or} with an index for each branch. The conditions next to it are pushed into
 * every branch, so that a compound index can be bounded by both; if that takes too many copies,
 * they are tested on the result instead.
 */
final class OrAccess {
  /** How many {@code $or} of one conjunction are planned. */
  private static final int MAX_ORS = 3;

  /** How many plans one gets: the first takes the best way of each branch, the next the second. */
  private static final int MAX_VARIANTS = 3;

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
    int ors = 0;
    for (Filter condition : conditions) {
      if (condition instanceof Or && !required && (ors++ < MAX_ORS || needsIndex(condition))) {
        plan(condition, "$or" + ors);
      }
    }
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
      addVariants(
          name + " merged", branches(or, pushed, sort), rows -> tested(merge(rows), beside), true);
    }
    addVariants(
        name, branches(or, pushed, null), rows -> tested(union(rows), beside), sort == null);
    if (required && found.isEmpty()) {
      throw new TapdbException(
          ErrorCode.NO_QUERY_EXECUTION_PLANS,
          "error processing query: if a branch of $or needs its own index, all must have an index");
    }
  }

  /** The ways of each branch that give its rows in that order; empty if one has none. */
  private List<List<Access>> branches(Filter or, boolean pushed, SortPattern sort) {
    List<List<Access>> branches = new ArrayList<>();
    for (Filter branch : or.children()) {
      Predicates own = new Predicates(branch);
      Predicates all = pushed ? new Predicates(own, paths.scope().predicates(), or) : own;
      List<Access> ways = new ArrayList<>(ways(paths.branch(all, sort), own.conditions()));
      ways.removeIf(way -> !way.ordered());
      if (ways.isEmpty()) {
        return List.of();
      }
      branches.add(ways);
    }
    return branches;
  }

  /** Only what the branch's own conditions narrow down is worth a scan for that branch. */
  private List<Access> ways(AccessPaths branch, List<Filter> own) {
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
      return List.of(byId);
    }
    for (IndexAccess access : branch.complete()) {
      IndexChoice choice = access.choice();
      boolean narrows =
          choice.isBoundedBy(own) || (choice.isBounded() && choice.index().isPartial());
      // further ways would be part of no plan
      if (narrows && ways.size() < MAX_VARIANTS && access.isOrdered()) {
        ways.add(access.access());
      }
    }
    ways.addAll(branch.optional());
    ways.addAll(nested.found);
    return ways;
  }

  private void addVariants(
      String name,
      List<List<Access>> branches,
      Function<List<PlanNode>, PlanNode> join,
      boolean ordered) {
    int variants = Math.min(MAX_VARIANTS, branches.stream().mapToInt(List::size).max().orElse(0));
    for (int variant = 0; variant < variants; variant++) {
      List<PlanNode> rows = new ArrayList<>();
      for (List<Access> ways : branches) {
        rows.add(ways.get(Math.min(variant, ways.size() - 1)).rows());
      }
      boolean merged = ordered && paths.scope().spec().sort() != null;
      if (!merged || scans(rows) <= MAX_MERGED) {
        found.add(new Access(name + " " + variant, join.apply(rows), ordered));
      }
    }
  }

  private static int scans(List<PlanNode> steps) {
    return steps.stream().mapToInt(each -> Math.max(1, scans(each.inputs()))).sum();
  }

  private static PlanNode tested(PlanNode rows, List<Filter> conditions) {
    return conditions.isEmpty() ? rows : new Fetch(rows, Filters.and(conditions));
  }

  private PlanNode merge(List<PlanNode> branches) {
    QuerySpec spec = paths.scope().spec();
    return SortMerge.ofDocuments(branches, spec.sort(), spec.filter());
  }

  /** Where the keys of a branch suffice, duplicates are dropped before documents are read. */
  private PlanNode union(List<PlanNode> branches) {
    List<PlanNode> inputs =
        branches.stream()
            .map(each -> each instanceof Fetch fetch ? fetch.withoutNeedless() : each)
            .toList();
    boolean fetched = inputs.equals(branches) || paths.scope().spec().needsNoFields();
    return fetched ? new Union(inputs) : new Fetch(new Union(inputs), null);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.filter.Filter;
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
 * every branch, so that a compound index can be bounded by both.
 */
final class OrAccess {
  /** How many {@code $or} of one conjunction are planned. */
  private static final int MAX_ORS = 3;

  /** How many plans one gets: the first takes the best way of each branch, the next the second. */
  private static final int MAX_VARIANTS = 3;

  /** A merge keeps a cursor open for each branch. */
  private static final int MAX_MERGED = 200;

  /**
   * Every branch gets a copy of the conditions next to it; beyond so many copies, none is planned.
   */
  private static final int MAX_COPIES = 500_000;

  private final AccessPaths paths;
  private final List<Access> found = new ArrayList<>();
  private boolean required;

  /**
   * Plans those of some conjuncts that are an {@code $or}.
   *
   * @throws TapdbException when a branch needs its own index, and another has none
   */
  OrAccess(AccessPaths paths, List<Filter> conditions) {
    this.paths = paths;
    int ors = 0;
    for (Filter condition : conditions) {
      if (condition instanceof Or
          && !required
          && ((ors++ < MAX_ORS && isAffordable(condition)) || needsIndex(condition))) {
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

  private boolean isAffordable(Filter or) {
    return (long) or.children().size() * paths.scope().conditions().size() <= MAX_COPIES;
  }

  private boolean needsIndex(Filter filter) {
    return paths.needsOwnIndex(filter);
  }

  private void plan(Filter or, String name) {
    required = needsIndex(or);
    if (required) {
      found.clear();
    }
    SortPattern sort = paths.scope().spec().sort();
    if (sort != null && or.children().size() <= MAX_MERGED) {
      addVariants(
          name + " merged", branches(or, sort), rows -> SortMerge.ofDocuments(rows, sort), true);
    }
    addVariants(name, branches(or, null), this::union, sort == null);
    if (required && found.isEmpty()) {
      throw new TapdbException(
          ErrorCode.NO_QUERY_EXECUTION_PLANS,
          "error processing query: if a branch of $or needs its own index, all must have an index");
    }
  }

  /** The ways of each branch that give its rows in that order; empty if one has none. */
  private List<List<Access>> branches(Filter or, SortPattern sort) {
    List<List<Access>> branches = new ArrayList<>();
    for (Filter branch : or.children()) {
      Predicates own = new Predicates(branch);
      List<Access> ways = new ArrayList<>(ways(paths.branch(or, own, sort), own.conditions()));
      ways.removeIf(way -> !way.ordered());
      if (ways.isEmpty()) {
        return List.of();
      }
      branches.add(ways);
    }
    return branches;
  }

  /** Only what the branch's own conditions narrow down is worth a scan for that branch. */
  private static List<Access> ways(AccessPaths branch, List<Filter> own) {
    List<Access> ways = branch.required();
    if (!ways.isEmpty()) {
      return ways;
    }
    OrAccess nested = new OrAccess(branch, own);
    if (nested.required) {
      return nested.found;
    }
    Access byId = branch.byId();
    if (byId != null) {
      return List.of(byId);
    }
    for (IndexAccess access : branch.complete()) {
      IndexChoice choice = access.choice();
      if (choice.isBoundedBy(own) || (choice.isBounded() && choice.index().isPartial())) {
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
      found.add(new Access(name + " " + variant, join.apply(rows), ordered));
    }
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

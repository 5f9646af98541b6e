// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.MovedFilters;
import io.tapdb.document.filter.PathFilter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Puts a weaker copy of a condition before a stage that the condition itself cannot pass, such as
 * {@code $redact}. The copy drops only rows that the condition would drop later.
 */
final class ImpliedMatchFirst implements RewriteRule {
  /** Each stage that is passed keeps a copy, so a filter gives only that many nodes. */
  private static final int MAX_NODES = 256;

  @Override
  public List<Stage> apply(Stage first, Stage second, WorkMeter meter) {
    if (!(second instanceof Match match) || !implies(first)) {
      return null;
    }
    List<Filter> copies = new ArrayList<>();
    Set<Filter> copied = new HashSet<>(match.copied());
    long nodes = copied.stream().mapToLong(each -> nodes(each, meter)).sum();
    for (Filter part : MovedFilters.conjuncts(match.filter())) {
      long more = copied.contains(part) ? MAX_NODES + 1 : nodes(part, meter);
      Filter copy =
          nodes + more > MAX_NODES
              ? null
              : MovedFilters.weakened(part, leaf -> source(leaf, first, meter));
      if (copy != null) {
        copies.add(copy);
        copied.add(part);
        nodes += more;
      }
    }
    return copies.isEmpty()
        ? null
        : List.of(new Match(Filters.and(copies)), first, new Match(match.filter(), copied));
  }

  private static boolean implies(Stage stage) {
    return stage instanceof Redact
        || stage instanceof ProjectionStage
        || stage instanceof Lookup
        || stage instanceof UnwoundLookup
        || stage instanceof GraphLookup;
  }

  private static FieldPath source(PathFilter leaf, Stage stage, WorkMeter meter) {
    meter.pass(leaf.argument().length());
    return MatchFirst.keepsAll(stage, Filters.dependencies(leaf))
        ? leaf.path()
        : stage.impliedAt(leaf);
  }

  private static long nodes(Filter filter, WorkMeter meter) {
    meter.pass(0);
    return 1 + filter.children().stream().mapToLong(child -> nodes(child, meter)).sum();
  }
}

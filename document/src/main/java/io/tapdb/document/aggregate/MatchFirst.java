// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.ExpressionText;
import io.tapdb.document.filter.Always;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.NormalForm;
import java.util.List;

/**
 * Moves conditions before a stage that keeps their fields, or only gives them other names. A filter
 * that every row passes goes, since it would hold later stages back.
 */
final class MatchFirst implements RewriteRule {
  @Override
  public List<Stage> apply(Stage first, Stage second, WorkMeter meter) {
    if (!(second instanceof Match match)) {
      return null;
    }
    Filter normal = NormalForm.of(match.filter(), meter);
    // with a variable it stays, so that a join has the same stages for all of its rows
    if (normal == Always.TRUE && !ExpressionText.mentions(Value.of(match.describe()), "$$")) {
      return List.of(first);
    }
    if (first instanceof Sort sort) {
      return sort.limit() == 0 ? List.of(new Match(match.filter()), sort.rearranged()) : null;
    }
    if (onlyChangesRows(first) && normal == Always.FALSE) {
      return List.of(match, first);
    }
    MatchParts parts =
        MatchParts.of(
            match,
            part -> keepsAll(first, Filters.dependencies(part)) ? part : first.before(part, meter),
            meter);
    return parts == null ? null : parts.after(new Match(parts.moved()), first);
  }

  /**
   * Whether a stage returns nothing without input, so that a filter of all rows can go before it.
   */
  private static boolean onlyChangesRows(Stage stage) {
    return stage instanceof Lookup
        || stage instanceof UnwoundLookup
        || stage instanceof Unwind
        || stage instanceof ProjectionStage;
  }

  static boolean keepsAll(Stage stage, Dependencies needed) {
    return !needed.isWhole()
        && !needed.paths().isEmpty()
        && needed.paths().stream().allMatch(stage::keeps);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.MovedFilters;
import io.tapdb.document.filter.NormalForm;
import io.tapdb.document.filter.Or;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The conditions of a {@code $match} that can go to another place, and those that stay.
 *
 * @param moved as they are needed at that place
 * @param staying no stage, or one
 */
record MatchParts(Filter moved, List<Stage> staying) {
  private static final int WORK_PER_CONDITION = 128;

  /**
   * Divides the conditions; null if none can go.
   *
   * @param move gives a condition as it is needed at the other place, or null
   */
  static MatchParts of(Match match, UnaryOperator<Filter> move, WorkMeter meter) {
    List<Filter> moved = new ArrayList<>();
    List<Filter> staying = new ArrayList<>();
    Set<Filter> copied = new HashSet<>(match.copied());
    for (Filter part : MovedFilters.conjuncts(match.filter())) {
      if (tried(part, move, moved, meter)) {
        continue;
      }
      int before = moved.size();
      List<Filter> left =
          new ArrayList<>(copied.contains(part) ? List.of() : MovedFilters.operands(part, meter));
      left.removeIf(operand -> tried(operand, move, moved, meter));
      if (moved.size() == before) {
        staying.add(part);
      } else if (MovedFilters.neverFails(part)) {
        staying.addAll(left);
      } else {
        // an operand that may fail must stay behind those that guard it
        staying.add(part);
        copied.add(part);
      }
    }
    if (moved.isEmpty()) {
      return null;
    }
    return new MatchParts(
        Filters.and(moved),
        staying.isEmpty() ? List.of() : List.of(new Match(Filters.and(staying), copied)));
  }

  private static boolean tried(
      Filter part, UnaryOperator<Filter> move, List<Filter> moved, WorkMeter meter) {
    meter.count((long) WORK_PER_CONDITION * (1 + part.children().size()));
    Filter there = move.apply(part);
    if (there == null && part instanceof Or) {
      // a branch that can never match may be all that holds it back
      Filter normal = NormalForm.of(part, meter);
      there = normal == part ? null : move.apply(normal);
    }
    return there != null && moved.add(there);
  }

  /** These stages, followed by the conditions that stay. */
  List<Stage> after(Stage... stages) {
    List<Stage> all = new ArrayList<>(List.of(stages));
    all.addAll(staying);
    return all;
  }
}

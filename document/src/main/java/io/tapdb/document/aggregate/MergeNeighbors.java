// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.filter.Always;
import java.util.List;

/**
 * Makes one stage of two: of filters, limits or skips, of a sort and its limit, and of a {@code
 * $lookup} and the {@code $unwind} of its result. A limit goes before a skip, to reach a sort.
 */
final class MergeNeighbors implements RewriteRule {
  @Override
  public List<Stage> apply(Stage first, Stage second, WorkMeter meter) {
    if (first instanceof Match match && second instanceof Match next) {
      return List.of(match.and(next, meter));
    }
    if (first instanceof Lookup lookup && second instanceof Unwind unwind && lookup.fills(unwind)) {
      return List.of(new UnwoundLookup(lookup, unwind, Always.TRUE));
    }
    if (first instanceof Skip skip && second instanceof Skip next) {
      return List.of(new Skip(saturated(skip.count(), next.count())));
    }
    if (!(second instanceof Limit limit)) {
      return null;
    }
    return switch (first) {
      case Limit before -> List.of(new Limit(Math.min(before.count(), limit.count())));
      case Sort sort -> List.of(sort.limited(limit.count()));
      case Skip skip -> List.of(new Limit(saturated(skip.count(), limit.count())), skip);
      default -> null;
    };
  }

  private static long saturated(long a, long b) {
    return a > Long.MAX_VALUE - b ? Long.MAX_VALUE : a + b;
  }
}

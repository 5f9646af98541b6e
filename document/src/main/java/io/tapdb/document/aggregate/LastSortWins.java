// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.WorkMeter;
import java.util.List;

/**
 * Drops a sort that another follows, unless it has a limit and another pattern. As in MongoDB, it
 * does not decide between rows that the second finds equal.
 */
final class LastSortWins implements RewriteRule {
  @Override
  public List<Stage> apply(Stage first, Stage second, WorkMeter meter) {
    if (!(first instanceof Sort sort) || !(second instanceof Sort next)) {
      return null;
    }
    if (sort.limit() == 0) {
      return List.of(next);
    }
    return sort.hasPattern(next.pattern()) ? List.of(next.limited(sort.limit())) : null;
  }
}

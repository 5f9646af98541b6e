// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.WorkMeter;
import java.util.List;

/** Drops a sort, but for its limit, after a stage that leaves that order. */
final class AlreadySorted implements RewriteRule {
  @Override
  public List<Stage> apply(Stage first, Stage second, WorkMeter meter) {
    if (!(second instanceof Sort sort) || !first.leavesOrder(sort.pattern(), meter)) {
      return null;
    }
    return sort.limit() == 0 ? List.of(first) : List.of(first, new Limit(sort.limit()));
  }
}

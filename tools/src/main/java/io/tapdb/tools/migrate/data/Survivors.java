// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.data;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides which measurements of some buckets are inserted again before those buckets are deleted.
 * It is given the measurements of the origin, then those of the target, and then asked once for
 * each.
 */
final class Survivors {
  private final Set<Long> unwanted;

  /** Those of the buckets that the read of the target has not met yet. */
  private final Tally unmet = new Tally();

  /** What the target would lack without the buckets. */
  private final Tally needed = new Tally();

  /** How often the target has each content of the buckets. */
  private final Map<Long, Integer> copies = new HashMap<>();

  /**
   * Starts with the measurements that the buckets hold.
   *
   * @param unwanted the contents of the measurements to delete
   */
  Survivors(List<Tally.Print> held, Set<Long> unwanted) {
    this.unwanted = unwanted;
    for (Tally.Print each : held) {
      unmet.add(each);
      copies.merge(each.content(), 1, Integer::sum);
    }
  }

  void atOrigin(Tally.Print print) {
    if (copies.containsKey(print.content())) {
      needed.add(print);
    }
  }

  void atTarget(Tally.Print print) {
    if (copies.containsKey(print.content()) && !unmet.strikeExactly(print)) {
      needed.strike(print);
      copies.merge(print.content(), 1, Integer::sum);
    }
  }

  /** One copy also stays of what the origin has changed since, until that change arrives. */
  boolean keeps(Tally.Print held) {
    if (needed.strike(held)) {
      return true;
    }
    int others = copies.merge(held.content(), -1, Integer::sum);
    return others == 0 && !unwanted.contains(held.content());
  }
}

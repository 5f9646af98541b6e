// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import java.util.function.Consumer;

/** The repair that can also replace the data of a member that has some: an initial sync. */
public interface Recopying extends SyncRepair {
  /** Like {@link #begin}, for a copy that replaces damaged data. It never gives up for good. */
  void heal(HealingSurvey.Plan plan, Consumer<Outcome> done);

  /** Replaces the damaged data of an arbiter by none. */
  void discard(Consumer<Outcome> done);
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.replica.fitness.Repair;
import java.util.function.Consumer;

/** The repair that can also replace the data of a member that has some: an initial sync. */
public interface Recopying extends SyncRepair {
  /** Like {@link #begin}, for a copy that replaces damaged data. It never gives up for good. */
  void heal(Repair repair, Consumer<Outcome> done);

  /** Ends such a copy as failed, unless it has arrived. The next one continues it. */
  void interrupt(String why);

  /** Deletes what such copies have left, because no further one follows. None is in progress. */
  void dropUnfinished();

  /** Replaces the damaged data of an arbiter by none. */
  void discard(Consumer<Outcome> done);
}

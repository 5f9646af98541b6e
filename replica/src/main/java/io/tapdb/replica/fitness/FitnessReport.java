// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.fitness;

import io.tapdb.oplog.OpTime;
import java.util.List;

/**
 * The health that a member reports to its peers. They use it to choose a source for a repair, and
 * to decide whether the set can spare one of them.
 *
 * @param divergent the members that comparisons have found to differ, as far as this one knows
 * @param announced whether it is about to leave service, so that nobody may count on it
 * @param unreachable the members that do not answer its heartbeats; none from earlier releases
 */
public record FitnessReport(
    Store store,
    Log log,
    Service service,
    boolean announced,
    List<String> divergent,
    List<String> unreachable) {
  /**
   * Its stable store.
   *
   * @param at its last entry; earlier releases tell that only when their oplog is lost
   * @param bytes the size of a copy; {@link #UNKNOWN} from earlier releases
   */
  public record Store(boolean isDamaged, OpTime at, long bytes) {
    public static final long UNKNOWN = -1;
  }

  /**
   * The state of its oplog.
   *
   * @param isDamaged whether entries after its stable store may be unreadable
   * @param intactFrom no damage is known from this entry on
   * @param mayLackAcknowledged whether it may lack entries that the member has acknowledged
   */
  public record Log(boolean isDamaged, OpTime intactFrom, boolean mayLackAcknowledged) {}

  /** What a member currently contributes to its set. */
  public enum Service {
    /** It acknowledges writes, and can be primary if the configuration allows. */
    FULL,
    /** It acknowledges writes, but is no good successor for a primary. */
    ACKNOWLEDGES,
    /** It only votes, for the time being. */
    NONE,
    /** Damage keeps its data from changing, until they are replaced. */
    STUCK
  }
}

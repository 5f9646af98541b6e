// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.config;

/**
 * The settings of a member that decide its role in the set.
 *
 * @param priority 0 to 1000; a higher one is preferred as primary, and 0 never becomes primary
 * @param votes 0 or 1
 * @param arbiterOnly whether it votes without holding data
 * @param hidden whether clients do not see it in {@code hello}
 * @param secondaryDelaySecs by how much it delays replication
 * @param spare whether it waits to replace a voter; see {@link Spares}
 */
public record MemberOptions(
    double priority,
    int votes,
    boolean arbiterOnly,
    boolean hidden,
    int secondaryDelaySecs,
    boolean spare) {
  /** Holds data, votes and may become primary. */
  public static final MemberOptions ORDINARY = new MemberOptions(1, 1, false, false, 0);

  /** Votes, but holds no data. */
  public static final MemberOptions ARBITER = new MemberOptions(0, 1, true, false, 0);

  /** Holds data, but neither votes nor becomes primary. */
  public static final MemberOptions NON_VOTING = new MemberOptions(0, 0, false, false, 0);

  /** Holds data unseen, until the set lacks a voter. */
  public static final MemberOptions SPARE = new MemberOptions(0, 0, false, true, 0, true);

  /** The options of a member that is no spare. */
  public MemberOptions(
      double priority, int votes, boolean arbiterOnly, boolean hidden, int secondaryDelaySecs) {
    this(priority, votes, arbiterOnly, hidden, secondaryDelaySecs, false);
  }

  public MemberOptions withPriority(double newPriority) {
    return new MemberOptions(newPriority, votes, arbiterOnly, hidden, secondaryDelaySecs, spare);
  }

  public MemberOptions withVotes(int newVotes) {
    return new MemberOptions(priority, newVotes, arbiterOnly, hidden, secondaryDelaySecs, spare);
  }

  public MemberOptions withHidden(boolean newHidden) {
    return new MemberOptions(priority, votes, arbiterOnly, newHidden, secondaryDelaySecs, spare);
  }

  public MemberOptions withDelay(int newDelaySecs) {
    return new MemberOptions(priority, votes, arbiterOnly, hidden, newDelaySecs, spare);
  }
}

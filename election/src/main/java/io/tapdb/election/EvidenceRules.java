// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election;

/**
 * Decides whether a voter agrees that the primary's process is gone. It never takes the candidate's
 * word, so a member with a broken line cannot have a living primary replaced.
 */
public final class EvidenceRules {
  /** What a voter does with a dry run that {@link VoteRules} would grant. */
  public enum Verdict {
    GRANT,
    /** It connects to the primary, and then asks {@link #confirms}. */
    PROBE,
    /** It refuses, because evidence is turned off. */
    WAIT
  }

  private EvidenceRules() {}

  /**
   * The verdict of a voter that does not lead.
   *
   * @param knowsLeader whether it knows of a leader of this term other than the candidate
   * @param misses whether its own election timeout is over, or it has evidence itself
   */
  public static Verdict judge(boolean knowsLeader, boolean misses, boolean usesEvidence) {
    if (!knowsLeader || misses) {
      return Verdict.GRANT;
    }
    return usesEvidence ? Verdict.PROBE : Verdict.WAIT;
  }

  /** Whether the voter's own probe shows that the process is gone. */
  public static boolean confirms(boolean wasRefused, boolean hasHeardSince) {
    return wasRefused && !hasHeardSince;
  }
}

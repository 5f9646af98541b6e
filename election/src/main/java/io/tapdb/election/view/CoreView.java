// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.view;

import io.tapdb.election.config.SetConfig;
import io.tapdb.election.message.Amnesia;
import io.tapdb.election.message.MemberState;
import java.util.List;
import java.util.Optional;

/**
 * A snapshot of what a member knows about its set.
 *
 * @param config empty before the set is initiated
 * @param selfId this member's id in the configuration, -1 if it is not listed
 * @param role the role of this member
 * @param members all members in the order of the configuration, including this one
 * @param metrics about elections since the process began
 */
public record CoreView(
    Optional<SetConfig> config,
    int selfId,
    Role role,
    List<MemberView> members,
    ElectionMetrics metrics) {

  /**
   * The role of a member.
   *
   * @param primaryId the primary it knows, -1 for none
   * @param leaderId who was last known to lead in this term, even if it is down; -1 for none
   * @param phase its phase as primary
   * @param electionTime the timestamp of its first entry as primary, 0 if it has none
   * @param frozenUntil until when it may not run for election, 0 if it may
   * @param maintenance how often maintenance was started and not ended
   */
  public record Role(
      MemberState state,
      long term,
      int primaryId,
      int leaderId,
      LeaderPhase phase,
      long electionTime,
      long frozenUntil,
      int maintenance,
      boolean tooStale) {}

  /** The phases of a primary. */
  public enum LeaderPhase {
    /** It is not the primary. */
    NONE,
    /** It fetches entries that others have. */
    CATCH_UP,
    /** It applies the fetched entries. */
    DRAIN,
    /** It accepts writes. */
    WRITABLE,
    /** It holds writes while it waits for a secondary that can take over. */
    STEPPING_DOWN
  }

  /** Whether users may write here. */
  public boolean isWritable() {
    return role.phase() == LeaderPhase.WRITABLE;
  }

  /** What this member may have forgotten. */
  public Amnesia amnesia() {
    return member(selfId).map(MemberView::amnesia).orElse(Amnesia.NONE);
  }

  /** The member with this id. */
  public Optional<MemberView> member(int id) {
    return members.stream().filter(member -> member.id() == id).findFirst();
  }
}

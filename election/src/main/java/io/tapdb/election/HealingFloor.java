// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election;

import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.oplog.OpTime;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Bounds the entries of a lost oplog that are or may become committed, for a member that has kept
 * its vote. See "Protocol-Aware Recovery for Consensus-Based Storage" (Alagappan et al., 2018).
 *
 * @param term the member's term, after the answers
 * @param primaryId the primary of that term, or -1
 * @param inTouch the members that answer and know their terms
 * @param witnesses the members that have told their last entry, and lack none that they have
 *     acknowledged
 * @param newest the newest last entry that any member has told
 */
public record HealingFloor(
    SetConfig config,
    int selfId,
    long term,
    int primaryId,
    Set<Integer> inTouch,
    Set<Integer> witnesses,
    OpTime newest) {

  /**
   * The bound, if there is one yet. The primary has all those entries, if a majority knows of no
   * later term. Otherwise each is on one of the other voters, unless this member was a majority by
   * itself.
   */
  public Optional<OpTime> bound() {
    // an operator who forces a configuration accepts that writes may be lost
    boolean isForced = config.version().term() == ConfigVersion.NO_TERM;
    boolean hasPrimary = witnesses.contains(primaryId) && newest.term() == term && seesMajority();
    return isForced || hasPrimary || hasAllVoters() ? Optional.of(newest) : Optional.empty();
  }

  private boolean seesMajority() {
    return config.voters().stream()
            .filter(voter -> voter.id() == selfId || inTouch.contains(voter.id()))
            .count()
        >= config.voteMajority();
  }

  private boolean hasAllVoters() {
    List<Integer> voters =
        config.dataVoters().stream().map(Member::id).filter(id -> id != selfId).toList();
    boolean wasAlone = config.writeMajority() == 1 && voters.size() < config.dataVoters().size();
    return !wasAlone && witnesses.containsAll(voters);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election;

import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.oplog.OpTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides when a member that has lost its disk has heard enough from the others to know a bound on
 * the votes that it has given and the entries that it has acknowledged.
 *
 * <p>This is the recovery protocol of "Viewstamped Replication Revisited" (Liskov and Cowling,
 * 2012), with two additions. The answers of all other voters are enough without a primary. And
 * fewer answers count only when they are late, because a candidate that has not answered may still
 * hold a forgotten vote (Michael et al., "Recovering Shared Objects Without Stable Storage", 2017).
 */
public final class Relearning {
  /**
   * What another member has answered since this one was started.
   *
   * @param remembers whether it has all that it has promised itself
   * @param leads whether it is the primary of that term
   * @param isRemoving whether it has removed a voter, by a configuration that no majority has yet
   * @param newest the entry with which it compares a candidate's last one
   * @param isLate whether every candidacy that could hold a forgotten vote had ended before
   */
  public record Testimony(
      boolean remembers,
      long term,
      boolean leads,
      ConfigVersion config,
      boolean isRemoving,
      OpTime newest,
      boolean isLate) {}

  /**
   * The bound on a member's forgotten promises.
   *
   * @param term it has voted in no later one, for a candidate that has won or still can
   * @param floor a log that reaches this entry has all that was committed with its help
   */
  public record Lesson(long term, OpTime floor) {
    /** Whether a member may vote again. Nobody waits for the entry of term 0 that begins a set. */
    public boolean isReached(boolean isArbiter, OpTime durable) {
      return isArbiter || floor.term() <= 0 || !floor.isAfter(durable);
    }
  }

  private Relearning() {}

  /** The bound, if these answers are enough. */
  public static Optional<Lesson> learn(
      SetConfig config, int selfId, Map<Integer, Testimony> byMemberId) {
    List<Integer> others =
        config.voters().stream().map(Member::id).filter(id -> id != selfId).toList();
    List<Testimony> all = others.stream().map(byMemberId::get).filter(Objects::nonNull).toList();
    if (all.stream().anyMatch(each -> each.config().isNewerThan(config.version()))) {
      return Optional.empty();
    }
    List<Testimony> heard = all.stream().filter(each -> isAbout(config, each)).toList();
    long term = heard.stream().mapToLong(Testimony::term).max().orElse(0);
    OpTime floor = heard.stream().map(Testimony::newest).max(OpTime::compareTo).orElse(OpTime.NULL);
    boolean isVoter = others.size() < config.voterCount();
    // a voter that is being removed may have been elected with this member's help
    boolean isRemoving = heard.stream().anyMatch(Testimony::isRemoving);
    boolean hasAll = heard.size() == others.size() && (others.size() > 1 || !isRemoving);
    boolean isEnough = hasAll || (!isRemoving && isQuorum(config, heard, term, isVoter));
    return isEnough ? Optional.of(new Lesson(term, floor)) : Optional.empty();
  }

  /** An answer from before this configuration says nothing about how it came to be. */
  private static boolean isAbout(SetConfig config, Testimony said) {
    return said.config().equals(config.version()) || said.config().equals(ConfigVersion.NONE);
  }

  /**
   * Whether each majority has a witness, and the newest primary is one. That may still count an
   * acknowledgement whose entry no other witness has yet.
   */
  private static boolean isQuorum(
      SetConfig config, List<Testimony> heard, long term, boolean isVoter) {
    List<Testimony> witnesses =
        heard.stream().filter(each -> each.remembers() && (each.isLate() || !isVoter)).toList();
    return witnesses.size() > config.voterCount() - config.voteMajority()
        && witnesses.stream().anyMatch(each -> each.leads() && each.term() == term);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.view.CoreView;
import io.tapdb.election.view.MemberView;
import io.tapdb.oplog.OpTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides from the answers of other members where a damaged one can copy from, and what it owes its
 * set if its oplog is lost. Pure.
 *
 * @param view the set as this member saw it before it asked
 * @param answers those of the readable members that have answered
 */
public record HealingSurvey(CoreView view, Own own, List<Answer> answers) {
  /** The state of the own oplog. */
  enum Log {
    SOUND,
    /** Some entries cannot be read, but its end is known. */
    DAMAGED,
    /** It could not be opened. */
    LOST
  }

  /**
   * This member.
   *
   * @param needed the entry that a source must have reached to replace a damaged oplog
   * @param isStuck whether its data change no more, so that it cannot roll back
   */
  record Own(Log log, OpTime first, OpTime last, OpTime needed, boolean isStuck) {}

  /** The answer of a member that was asked for the last entry of this one. */
  record Answer(Member member, OplogQuery.Answer log, Soundness soundness) {}

  /**
   * How to heal.
   *
   * @param newLog whether the own oplog is given up
   * @param promised the entry up to which a new oplog must be filled before it shows everything
   *     that this member has acknowledged; null while that is unknown
   */
  public record Plan(Member source, boolean newLog, OpTime promised) {}

  /**
   * The plan, if there is a source.
   *
   * @param failed sources that are taken only if there is no other
   */
  Optional<Plan> plan(Set<HostPort> failed) {
    return answers.stream()
        .filter(this::isFit)
        .min(
            Comparator.comparing(this::isOdd)
                .thenComparing(each -> failed.contains(each.member().host()))
                .thenComparingLong(each -> each.member().options().secondaryDelaySecs())
                .thenComparing(each -> each.log().last(), Comparator.reverseOrder()))
        .map(
            best ->
                new Plan(
                    best.member(),
                    own.log() != Log.SOUND || (hasDiverged(best) && own.isStuck()),
                    own.log() == Log.LOST ? promised() : own.last()));
  }

  /** Whether any of the members knows of a comparison after which that one may be wrong. */
  boolean isOdd(Answer answer) {
    String host = answer.member().host().toString();
    return answers.stream().anyMatch(each -> each.soundness().odd().contains(host));
  }

  private boolean isFit(Answer answer) {
    if (answer.soundness().storeDamaged() || (hasDiverged(answer) && !own.isStuck())) {
      // a rollback comes first, which saves what it removes
      return false;
    }
    if (answer.log().last().equals(OpTime.NULL)) {
      // it has lost its oplog, so the own one must continue its store
      OpTime at = answer.soundness().storeAt();
      return own.log() == Log.SOUND
          && !at.equals(OpTime.NULL)
          && !own.first().isAfter(at)
          && !at.isAfter(own.last());
    }
    return own.log() == Log.SOUND
        ? !own.first().isAfter(answer.log().last())
        : !answer.soundness().logDamaged() && !own.needed().isAfter(answer.log().last());
  }

  private boolean hasDiverged(Answer answer) {
    return !own.last().equals(OpTime.NULL)
        && answer.log().had().isEmpty()
        && answer.log().last().isAfter(own.last())
        && !answer.log().first().isAfter(own.last());
  }

  /** Whether another member could take writes. */
  boolean hasSuccessor() {
    return answers.stream()
        .anyMatch(each -> each.member().isElectable() && !each.soundness().isStuck());
  }

  /**
   * A bound on the entries in a lost oplog that are or may become committed, or null if there is
   * none yet. The primary has them all, if a majority knows of no later term. Otherwise each is on
   * one of the other voters, unless this member was a majority by itself.
   */
  private OpTime promised() {
    SetConfig config = view.config().orElseThrow();
    OpTime newest =
        answers.stream().map(each -> each.log().last()).max(OpTime::compareTo).orElseThrow();
    if (config.version().term() == ConfigVersion.NO_TERM) {
      // an operator who forces a configuration accepts that writes may be lost
      return newest;
    }
    List<Integer> witnesses =
        answers.stream()
            .filter(each -> !each.soundness().owes())
            .map(each -> each.member().id())
            .toList();
    int primary = view.role().primaryId();
    if (witnesses.contains(primary)
        && newest.term() == view.role().term()
        && seesMajority(config)) {
      return newest;
    }
    List<Integer> voters =
        config.dataVoters().stream().map(Member::id).filter(id -> id != view.selfId()).toList();
    boolean wasAlone = config.writeMajority() == 1 && voters.size() < config.dataVoters().size();
    return !wasAlone && witnesses.containsAll(voters) ? newest : null;
  }

  private boolean seesMajority(SetConfig config) {
    return config.voters().stream()
            .filter(
                voter ->
                    voter.id() == view.selfId()
                        || view.member(voter.id()).filter(MemberView::isUp).isPresent())
            .count()
        >= config.voteMajority();
  }
}

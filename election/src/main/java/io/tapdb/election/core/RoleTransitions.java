// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import io.tapdb.election.VoteAnswer;
import io.tapdb.election.VoteRecord;
import io.tapdb.election.VoteRules;
import io.tapdb.election.message.MemberState;
import java.util.OptionalInt;

/**
 * The role of this member, and the one place where it changes.
 *
 * <pre>
 *   from        to          when
 *   follower    candidate   election timeout, takeover, request, or the process of the primary is
 *                           gone: {@link #campaign}
 *   candidate   candidate   the dry run is won: a new term and real votes
 *   candidate   leader      a majority granted real votes: {@link #win}
 *   candidate   follower    a majority refused or did not answer in time, a newer term, a primary
 *                           of this term, or a rollback of the last entry: {@link #lose}
 *   leader      follower    a newer term, no contact with a majority, no {@link WayIn}, a
 *                           request, a fitter member, or a configuration that does not let it
 *                           lead: {@link #stepDown}
 * </pre>
 */
final class RoleTransitions {
  private final CoreState core;
  private final ElectionTimer timer;
  private final PrimaryDownEvidence evidence;
  private final ElectionCounters tally;
  private Candidacy candidacy;
  private Leadership leadership;
  private final Handover handover;
  private long rounds;

  RoleTransitions(CoreState core, ElectionTiming timing, ElectionCounters tally) {
    this.core = core;
    timer = timing.timer();
    evidence = timing.evidence();
    this.tally = tally;
    handover = new Handover(core, timer);
  }

  /** Null unless this member is a candidate. */
  Candidacy candidacy() {
    return candidacy;
  }

  /** Null unless this member leads. */
  Leadership leadership() {
    return leadership;
  }

  /** The handover after a planned step-down. */
  Handover handover() {
    return handover;
  }

  boolean isFollower() {
    return candidacy == null && leadership == null;
  }

  MemberState state() {
    return leadership == null ? core.stateAsFollower() : MemberState.PRIMARY;
  }

  /** Enters a term that is higher than the current one, and ignores any other. */
  void enterIfHigher(long seen) {
    if (seen <= core.election.term()) {
      return;
    }
    long left = core.election.term();
    core.election.enterTerm(seen);
    if (leadership != null) {
      tally.count("numStepDownsCausedByHigherTerm");
      core.out.log(LogEvent.NEWER_TERM, "term", left, "newerTerm", seen);
      stepDown("term " + seen + " is newer than " + left);
    }
    if (candidacy != null) {
      lose("a newer term " + seen);
    }
    evidence.postpone();
  }

  /** A message showed which member leads in this term. */
  void primarySeen(long inTerm, int id) {
    if (id == core.selfId() || id < 0) {
      return;
    }
    if (leadership != null) {
      core.out.log(LogEvent.TWO_PRIMARIES, "term", core.election.term(), "memberId", id);
      return;
    }
    boolean isNew = core.election.primarySeen(inTerm, id, core.now());
    timer.restart();
    if (evidence.isFor(core.election.term(), id)) {
      core.out.log(LogEvent.EVIDENCE_WRONG, "term", core.election.term(), "memberId", id);
    }
    evidence.clear();
    if (isNew) {
      core.out.log(LogEvent.NEW_PRIMARY, "term", core.election.term(), "memberId", id);
    }
    if (candidacy != null && (!candidacy.isDryRun() || candidacy.reason().presumesNoPrimary())) {
      lose("member " + id + " leads in this term");
    }
  }

  /** Becomes a candidate; the caller has checked {@link Eligibility}. */
  void campaign(ElectionReason reason, long... tokens) {
    if (timer.isExpired()) {
      timer.electionStarted();
    }
    tally.count(reason.counter() + ".called");
    core.out.log(LogEvent.ELECTION_BEGINS, "reason", reason, "term", core.election.term());
    candidacy = new Candidacy(core, reason);
    for (long token : tokens) {
      candidacy.tokens().add(token);
    }
    if (reason == ElectionReason.STEP_UP_AT_ONCE || core.isOnlyVoter()) {
      startRealElection();
    } else {
      core.out.log(LogEvent.DRY_RUN, "term", core.election.term());
      candidacy.requestDryRun(++rounds);
    }
  }

  private void startRealElection() {
    core.election.enterTerm(core.election.term() + 1);
    candidacy.awaitOwnVote(VoteRecord.NONE);
    VoteAnswer own = VoteRules.answer(core.voter(OptionalInt.empty()), candidacy.request());
    switch (own) {
      case VoteAnswer.Granted granted -> {
        VoteRecord record = granted.toRecord().orElseThrow();
        core.election.recordVote(record);
        candidacy.awaitOwnVote(record);
        core.out.add(new Effect.StoreVote(record));
      }
      case VoteAnswer.Refused refused -> lose(refused.reason());
    }
  }

  void voteStored(VoteRecord record) {
    if (candidacy != null && candidacy.awaits(record)) {
      candidacy.requestVotes(++rounds);
      decide();
    }
  }

  void voteAnswered(Event.VoteAnswered event) {
    Peer peer = core.peers.get(event.memberId());
    if (peer != null) {
      peer.otherContact(core.now());
    }
    enterIfHigher(event.reply().term());
    boolean granted =
        event.reply().granted() && (peer == null || !peer.isSetBack(event.reply().votesBy()));
    Candidacy.Answer answer = granted ? Candidacy.Answer.GRANTED : Candidacy.Answer.REFUSED;
    if (candidacy == null || !candidacy.answered(event.memberId(), event.round(), answer)) {
      return;
    }
    core.out.log(
        LogEvent.VOTE_ANSWERED,
        "memberId",
        event.memberId(),
        "dryRun",
        candidacy.isDryRun(),
        "term",
        event.reply().term(),
        "granted",
        granted,
        "reason",
        event.reply().reason());
    decide();
  }

  void voteFailed(int memberId, long round) {
    if (candidacy != null && candidacy.answered(memberId, round, Candidacy.Answer.FAILED)) {
      decide();
    }
  }

  private void decide() {
    switch (candidacy.outcome()) {
      case PENDING -> {}
      case LOST -> lose("a majority did not grant its vote");
      case WON -> {
        if (candidacy.isDryRun()) {
          core.out.log(LogEvent.DRY_RUN_WON, "newTerm", core.election.term() + 1);
          startRealElection();
        } else {
          win();
        }
      }
    }
  }

  private void win() {
    Candidacy won = candidacy;
    candidacy = null;
    evidence.clear();
    timer.stop();
    tally.count(won.reason().counter() + ".successful");
    tally.won(core, won);
    core.out.log(LogEvent.ELECTION_WON, "reason", won.reason(), "term", core.election.term());
    core.election.primarySeen(core.election.term(), core.selfId(), core.now());
    leadership = new Leadership(core, this, tally);
    won.tokens().forEach(core.out::confirm);
    leadership.begin(won.granted());
  }

  /** Ends the candidacy. */
  void lose(String why) {
    Candidacy lost = candidacy;
    candidacy = null;
    core.out.log(
        LogEvent.ELECTION_LOST,
        "dryRun",
        lost.isDryRun(),
        "term",
        core.election.term(),
        "reason",
        why);
    lost.tokens()
        .forEach(
            token ->
                core.out.refuse(token, CoreRefusal.Kind.COMMAND_FAILED, "Election failed: " + why));
    evidence.retry();
    boolean again = lost.isDryRun() ? core.isElectionTimeoutOver() : core.election.primaryId() < 0;
    if (again && core.self() != null) {
      timer.retrySoon(lost.refused());
    }
  }

  /** Steps down. */
  void stepDown(String reason) {
    Leadership ended = leadership;
    leadership = null;
    ended.end(reason);
    core.out.add(new Effect.StepDown(ended.term(), reason));
    if (core.election.term() == ended.term()) {
      core.election.primaryResigned(core.election.leaderId());
    }
    tally.steppedDown();
    core.election.restartTimeout(core.now());
    if (core.config() != null) {
      timer.restart();
    }
  }

  /**
   * Another configuration is installed; votes that were requested under the old one do not count.
   */
  void installed() {
    if (candidacy != null) {
      lose("the configuration changed");
    }
    if (leadership != null && (core.self() == null || !core.self().isElectable())) {
      stepDown("the configuration does not let this member be primary");
    }
  }

  /** Ends a candidacy, if there is one, because this member may no longer run. */
  void abortCandidacy(String why) {
    if (candidacy != null) {
      lose(why);
    }
  }

  void settle() {
    if (candidacy != null && core.now() >= candidacy.deadline()) {
      lose("too few answers in time");
    }
    if (leadership != null) {
      leadership.settle();
    }
    handover.settle();
  }

  long wakeUp() {
    long due = candidacy == null ? Long.MAX_VALUE : candidacy.deadline();
    return leadership == null ? due : Math.min(due, leadership.wakeUp());
  }
}

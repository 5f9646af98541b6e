// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import io.tapdb.election.Quorum;
import io.tapdb.election.VoteRecord;
import io.tapdb.election.VoteRequest;
import io.tapdb.election.message.VoteMessage;
import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One attempt to be elected: a dry run, and after that a real election. */
final class Candidacy {
  /** A member's response to a vote request. */
  enum Answer {
    GRANTED,
    REFUSED,
    FAILED
  }

  private static final long NO_ROUND = -1;

  /** How much longer a round waits for members that seem to be down. */
  private static final long GRACE_MILLIS = 100;

  private final CoreState core;
  private final ElectionReason reason;
  private final List<Long> tokens = new ArrayList<>();
  private final Map<Integer, Answer> answers = new LinkedHashMap<>();
  private boolean dryRun = true;
  private OpTime lastEntry = OpTime.NULL;
  private long round = NO_ROUND;
  private long deadline;
  private long answeredAt;
  private VoteRecord awaited;

  Candidacy(CoreState core, ElectionReason reason) {
    this.core = core;
    this.reason = reason;
  }

  ElectionReason reason() {
    return reason;
  }

  boolean isDryRun() {
    return dryRun;
  }

  /** The tokens of the requests that wait for its result. */
  List<Long> tokens() {
    return tokens;
  }

  /**
   * When the round ends without a result: at its timeout, or earlier if every member that seems to
   * be up has answered, so that a split vote does not wait for a frozen primary.
   */
  long deadline() {
    if (round == NO_ROUND) {
      return Long.MAX_VALUE;
    }
    long until = answeredAt;
    for (Peer peer : core.peers.all()) {
      if (peer.member().isVoter() && !answers.containsKey(peer.id())) {
        until = Math.max(until, core.answerDeadline(peer));
      }
    }
    return Math.min(deadline, until + GRACE_MILLIS);
  }

  /** The last entry when votes were requested; if it is rolled back, the candidacy ends. */
  OpTime lastEntry() {
    return lastEntry;
  }

  /** Begins a dry run. */
  void requestDryRun(long newRound) {
    ask(newRound);
  }

  /** Won the dry run: the real votes are requested once this member's own vote is durable. */
  void awaitOwnVote(VoteRecord own) {
    dryRun = false;
    awaited = own;
    // A late answer to the dry run is no vote.
    round = NO_ROUND;
  }

  boolean awaits(VoteRecord record) {
    return record.equals(awaited);
  }

  /** Requests real votes, now that this member's vote is durable. */
  void requestVotes(long newRound) {
    awaited = null;
    ask(newRound);
  }

  private void ask(long newRound) {
    round = newRound;
    answers.clear();
    long time = time();
    deadline = core.now() + time;
    answeredAt = core.now();
    answers.put(core.selfId(), Answer.GRANTED);
    lastEntry = core.lastWritten();
    VoteMessage question =
        new VoteMessage(request(), reason == ElectionReason.EVIDENCE, core.setId());
    for (Peer peer : core.peers.all()) {
      if (peer.member().isVoter()) {
        core.out.add(new Effect.AskVote(peer.id(), round, question, time));
      }
    }
  }

  private long time() {
    if (reason != ElectionReason.EVIDENCE) {
      return core.electionTimeout();
    }
    return dryRun ? PrimaryDownEvidence.DRY_RUN_MILLIS : PrimaryDownEvidence.REAL_RUN_MILLIS;
  }

  VoteRequest request() {
    return new VoteRequest(
        core.setName,
        dryRun,
        core.election.term(),
        core.selfIndex(),
        core.config().version(),
        core.lastWritten());
  }

  /**
   * Whether the answer counts: it may be a duplicate, or belong to an earlier round. After the
   * deadline, the voter may have lost its disk and counted on the end of this candidacy.
   */
  boolean answered(int memberId, long ofRound, Answer answer) {
    boolean counts =
        ofRound == round && core.now() <= deadline && answers.putIfAbsent(memberId, answer) == null;
    answeredAt = counts ? core.now() : answeredAt;
    return counts;
  }

  Quorum.Outcome outcome() {
    if (awaited != null) {
      return Quorum.Outcome.PENDING;
    }
    int granted = granted().size();
    return Quorum.voteResult(core.config().voterCount(), granted, answers.size() - granted);
  }

  /** The members that granted their vote, including this one. */
  Set<Integer> granted() {
    return who(Answer.GRANTED);
  }

  Set<Integer> refused() {
    return who(Answer.REFUSED);
  }

  private Set<Integer> who(Answer answered) {
    Set<Integer> members = new LinkedHashSet<>();
    answers.forEach(
        (id, answer) -> {
          if (answer == answered) {
            members.add(id);
          }
        });
    return members;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election;

import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.oplog.OpTime;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a member grants its vote.
 *
 * <p>Three rules make elections safe. A member votes once in a term and makes the vote durable
 * before it answers, so a term has at most one primary. It refuses a candidate whose last entry is
 * older than its own, so a primary has every committed entry. It refuses a candidate with an older
 * configuration, so that any two majorities overlap. All three rely on its disk, so a member that
 * has lost it gives no vote until it has finished {@link Relearning}.
 */
public final class VoteRules {
  private VoteRules() {}

  /** The voter's answer, with the first reason that applies if it refuses. */
  public static VoteAnswer answer(Voter voter, VoteRequest request) {
    long term = request.dryRun() ? voter.term() : Math.max(voter.term(), request.term());
    String refusal = refusal(voter, request);
    if (refusal != null) {
      return new VoteAnswer.Refused(term, refusal);
    }
    Optional<VoteRecord> toRecord =
        request.dryRun()
            ? Optional.empty()
            : Optional.of(new VoteRecord(request.term(), request.candidateIndex()));
    return new VoteAnswer.Granted(term, toRecord);
  }

  private static String refusal(Voter voter, VoteRequest request) {
    SetConfig config = voter.config();
    if (config.version().isNewerThan(request.config())) {
      return "its configuration " + request.config() + " is older than " + config.version();
    }
    if (request.term() < voter.term()) {
      return "its term " + request.term() + " is lower than " + voter.term();
    }
    if (!request.setName().equals(config.name())) {
      return "its set '" + request.setName() + "' is not '" + config.name() + "'";
    }
    if (voter.lastVote().isForgotten()) {
      return "this member may have lost its disk, and has not learnt enough from the others yet";
    }
    String log = logRefusal(voter, request.lastWritten());
    if (log != null) {
      return log;
    }
    VoteRecord last = voter.lastVote();
    if (!request.dryRun() && last.term() == request.term()) {
      return last.candidateIndex() < 0
          ? "this member may have voted in term " + last.term() + " before it lost its disk"
          : "already voted for member " + last.candidateIndex() + " in term " + last.term();
    }
    return indexRefusal(voter, request);
  }

  /**
   * Why the voter refuses the candidate's log, or null. A data-bearing voter with an empty log may
   * have lost entries that it acknowledged, and its votes too. So it votes only in a new set, where
   * no candidate has an entry of a primary yet.
   */
  private static String logRefusal(Voter voter, OpTime candidate) {
    if (voter.arbiter()) {
      return null;
    }
    if (voter.lastWritten().isAfter(candidate)) {
      return "its last entry " + candidate + " is older than " + voter.lastWritten();
    }
    boolean lostOrNew = voter.lastWritten().equals(OpTime.NULL);
    return lostOrNew && candidate.term() > 0
        ? "this member has no entries yet and cannot know which it acknowledged"
        : null;
  }

  /**
   * Why the voter refuses the candidate because of its index, or null. Indexes are compared only if
   * both have the same configuration. An arbiter votes against replacing a healthy primary: it is
   * often the only member that both sides of a partition can reach, and the two sides would
   * otherwise replace each other's primary in turns.
   */
  private static String indexRefusal(Voter voter, VoteRequest request) {
    List<Member> members = voter.config().members();
    if (!voter.config().version().equals(request.config())) {
      return null;
    }
    if (request.candidateIndex() < 0 || request.candidateIndex() >= members.size()) {
      return "member " + request.candidateIndex() + " is not in " + request.config();
    }
    if (!voter.arbiter() || voter.healthyPrimary().isEmpty()) {
      return null;
    }
    int primary = voter.healthyPrimary().getAsInt();
    if (primary == request.candidateIndex()) {
      return null;
    }
    return members.get(primary).priority() >= members.get(request.candidateIndex()).priority()
        ? "member " + primary + " is a healthy primary of equal or higher priority"
        : null;
  }
}

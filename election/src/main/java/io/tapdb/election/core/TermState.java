// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import io.tapdb.election.VoteRecord;
import io.tapdb.invariant.Invariant;

/**
 * The term of this member, its vote, and the primary it knows: the one place where they change.
 *
 * <p>Every change is checked against the safety rules of elections. Callers compare terms first, so
 * only a bug can break a rule, not a message. The violation then ends the process, because a member
 * that continued could help to elect a second primary in the same term.
 */
final class TermState {
  /** The id of no member. */
  static final int NOBODY = -1;

  private static final Invariant TERM_RISES = new Invariant("the term only rises");
  private static final Invariant ONE_VOTE = new Invariant("a member votes once in a term");
  private static final Invariant VOTE_IN_TERM =
      new Invariant("a member votes only in its current term");
  private static final Invariant PRIMARY_IN_TERM =
      new Invariant("the known primary is a member that leads in the current term");

  private long term;
  private VoteRecord lastVote;
  private int primaryId = NOBODY;
  private int leaderId = NOBODY;
  private long primarySince;
  private long timeoutStart;

  /** The state of a member that knows no primary yet. */
  TermState(long term, VoteRecord lastVote) {
    if (term < 0 || term < lastVote.term()) {
      throw TERM_RISES.violated("term %d after %s", term, lastVote);
    }
    this.term = term;
    this.lastVote = lastVote;
  }

  /** The highest term this member has seen. */
  long term() {
    return term;
  }

  /** The last vote, which may not be durable yet. */
  VoteRecord lastVote() {
    return lastVote;
  }

  /** The primary, which may be this member; {@link #NOBODY} if there is none or it is down. */
  int primaryId() {
    return primaryId;
  }

  /** Who was last known to lead in this term, even if it is down; else {@link #NOBODY}. */
  int leaderId() {
    return leaderId;
  }

  /** When {@link #primaryId} was first observed as primary. */
  long primarySince() {
    return primarySince;
  }

  /** When the election timeout last started; every heartbeat of the primary restarts it. */
  long timeoutStart() {
    return timeoutStart;
  }

  /** Moves to a higher term, in which no primary is known yet. */
  void enterTerm(long higher) {
    if (higher <= term) {
      throw TERM_RISES.violated("term %d after term %d", higher, term);
    }
    term = higher;
    primaryId = NOBODY;
    leaderId = NOBODY;
  }

  /** Records a vote in the current term, which must be durable before it is sent. */
  void recordVote(VoteRecord vote) {
    if (vote.term() != term) {
      throw VOTE_IN_TERM.violated("%s during term %d", vote, term);
    }
    if (vote.term() <= lastVote.term()) {
      throw ONE_VOTE.violated("%s after %s", vote, lastVote);
    }
    lastVote = vote;
  }

  /** Records that the disk may lack later votes. */
  void forgetVotes() {
    lastVote = lastVote.forgotten();
  }

  /** Records that no forgotten vote was in a later term; returns the record to store. */
  VoteRecord abstainUpTo(long learnt) {
    if (learnt > term) {
      throw VOTE_IN_TERM.violated("an abstention in term %d during term %d", learnt, term);
    }
    lastVote = VoteRecord.abstention(Math.max(learnt, lastVote.term()));
    return lastVote;
  }

  /** Records that a member leads in the current term; returns whether that was unknown. */
  boolean primarySeen(long inTerm, int id, long now) {
    if (inTerm != term || id < 0) {
      throw PRIMARY_IN_TERM.violated("member %d of term %d during term %d", id, inTerm, term);
    }
    timeoutStart = now;
    if (primaryId == id) {
      return false;
    }
    primaryId = id;
    leaderId = id;
    primarySince = now;
    return true;
  }

  /** The member is down or removed. If it is the primary, it may not have noticed yet. */
  void primaryLost(int id) {
    if (primaryId == id) {
      primaryId = NOBODY;
    }
  }

  /** The member does not lead in this term any more. */
  void primaryResigned(int id) {
    if (leaderId == id) {
      leaderId = NOBODY;
    }
    primaryLost(id);
  }

  /** Starts the election timeout again. */
  void restartTimeout(long now) {
    timeoutStart = now;
  }
}

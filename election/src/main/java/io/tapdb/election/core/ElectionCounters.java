// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import io.tapdb.election.message.VoteMessage;
import io.tapdb.election.message.VoteReply;
import io.tapdb.election.view.CandidateMetrics;
import io.tapdb.election.view.CandidateMetrics.Since;
import io.tapdb.election.view.CandidateMetrics.Won;
import io.tapdb.election.view.ElectionMetrics;
import io.tapdb.election.view.MemberView;
import io.tapdb.election.view.ParticipantMetrics;
import io.tapdb.oplog.OpTime;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Election metrics; no decision depends on them. */
final class ElectionCounters {
  private final Map<String, Long> counters = new LinkedHashMap<>();

  /** The copy that all views share until a counter changes, or null. */
  private Map<String, Long> shown;

  private CandidateMetrics candidate;
  private ParticipantMetrics participant;
  private int priorPrimaryId = -1;

  ElectionCounters() {
    for (ElectionReason reason : ElectionReason.values()) {
      counters.put(reason.counter() + ".called", 0L);
      counters.put(reason.counter() + ".successful", 0L);
    }
    for (String name :
        new String[] {
          "numStepDownsCausedByHigherTerm",
          "numCatchUps",
          "numCatchUpsSucceeded",
          "numCatchUpsAlreadyCaughtUp",
          "numCatchUpsSkipped",
          "numCatchUpsTimedOut",
          "numCatchUpsFailedWithNewTerm",
          "numCatchUpsFailedWithReplSetAbortPrimaryCatchUpCmd",
          "catchUpOps"
        }) {
      counters.put(name, 0L);
    }
  }

  void count(String name) {
    count(name, 1);
  }

  void count(String name, long by) {
    counters.merge(name, by, Long::sum);
    shown = null;
  }

  /** Records a new primary, which is the prior one in the metrics of the next election. */
  void primary(int id) {
    if (id >= 0) {
      priorPrimaryId = id;
    }
  }

  void won(CoreState core, Candidacy candidacy) {
    Won won =
        new Won(
            core.committed().opTime(),
            candidacy.lastEntry(),
            core.config().voteMajority(),
            core.self().priority(),
            core.timeouts().electionTimeoutMillis(),
            priorPrimaryId);
    Since since = new Since(core.now(), MemberView.NEVER, MemberView.NEVER);
    candidate =
        new CandidateMetrics(
            candidacy.reason().toString(), core.election.term(), won, since, OpTime.NULL, 0);
  }

  void catchingUp(OpTime target) {
    candidate =
        new CandidateMetrics(
            candidate.reason(),
            candidate.term(),
            candidate.won(),
            candidate.since(),
            target,
            candidate.catchUpEntries());
  }

  void caughtUp(long entries) {
    count("catchUpOps", entries);
    candidate =
        new CandidateMetrics(
            candidate.reason(),
            candidate.term(),
            candidate.won(),
            candidate.since(),
            candidate.targetCatchUp(),
            entries);
  }

  void newTerm(long now) {
    since(new Since(candidate.since().election(), now, MemberView.NEVER));
  }

  /** The first entry of the term is on a majority. */
  void majority(long now) {
    Since since = candidate.since();
    if (since.majority() == MemberView.NEVER) {
      since(new Since(since.election(), since.newTerm(), now));
    }
  }

  private void since(Since since) {
    candidate =
        new CandidateMetrics(
            candidate.reason(),
            candidate.term(),
            candidate.won(),
            since,
            candidate.targetCatchUp(),
            candidate.catchUpEntries());
  }

  void steppedDown() {
    candidate = null;
  }

  void voted(CoreState core, VoteMessage question, VoteReply reply) {
    OpTime furthest = core.peers.newestWritten();
    OpTime own = core.lastWritten();
    participant =
        new ParticipantMetrics(
            reply.granted(),
            question.request().term(),
            core.now(),
            core.idAt(question.request().candidateIndex()),
            reply.reason(),
            own,
            own.isAfter(furthest) ? own : furthest,
            core.self() == null ? 0 : core.self().priority());
  }

  ElectionMetrics view() {
    if (shown == null) {
      shown = Collections.unmodifiableMap(new LinkedHashMap<>(counters));
    }
    return new ElectionMetrics(
        shown, Optional.ofNullable(candidate), Optional.ofNullable(participant));
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import io.tapdb.election.EvidenceRules;
import io.tapdb.election.VoteAnswer;
import io.tapdb.election.VoteRecord;
import io.tapdb.election.VoteRequest;
import io.tapdb.election.VoteRules;
import io.tapdb.election.message.VoteMessage;
import io.tapdb.election.message.VoteReply;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Queue;

/** Answers vote requests. A granted vote is sent only after it is durable. */
final class VoteHandler {
  /** A granted vote that is not durable yet. */
  private record Granted(long token, VoteRecord record, VoteReply reply) {}

  /** A vote request that waits for the result of a probe. */
  private record Doubt(VoteMessage question, long term, int primaryId, long begun) {}

  private final CoreState core;
  private final RoleTransitions roles;
  private final ElectionTimer timer;
  private final PrimaryDownEvidence evidence;
  private final Heartbeats heartbeats;
  private final ElectionCounters tally;
  private final Queue<Granted> waitingForDisk = new ArrayDeque<>();
  private final Map<Long, Doubt> waitingForProbe = new LinkedHashMap<>();

  VoteHandler(
      CoreState core,
      RoleTransitions roles,
      ElectionTiming timing,
      Heartbeats heartbeats,
      ElectionCounters tally) {
    this.core = core;
    this.roles = roles;
    this.timer = timing.timer();
    this.evidence = timing.evidence();
    this.heartbeats = heartbeats;
    this.tally = tally;
  }

  void requested(Event.VoteAsked event) {
    VoteMessage question = event.question();
    if (core.config() == null || core.self() == null) {
      refuse(event.token(), question, "this member has no configuration that lists it");
    } else if (core.isOtherSet(question.setId())) {
      refuse(event.token(), question, "it belongs to another set of the same name");
    } else if (question.request().lastWritten().term() <= 0 && core.hasLostLog()) {
      refuse(event.token(), question, "it has no entry of a primary, and this member may have had");
    } else if (!question.evidence() || !question.request().dryRun()) {
      answer(event.token(), question);
    } else {
      requestedWithEvidence(event.token(), question);
    }
  }

  /**
   * Answers a dry run that was started because the primary's process is gone. A request that the
   * rules refuse anyway is refused at once. Otherwise this member probes the primary itself, unless
   * its own election timeout has expired.
   */
  private void requestedWithEvidence(long token, VoteMessage question) {
    VoteAnswer likely = VoteRules.answer(core.voter(OptionalInt.empty()), question.request());
    int leader = core.election.leaderId();
    if (likely instanceof VoteAnswer.Refused) {
      answer(token, question);
    } else if (roles.leadership() != null) {
      refuse(token, question, "this member is the primary");
    } else if (hasBetterClaim(question.request())) {
      refuse(token, question, "this member is a candidate itself");
    } else {
      judge(token, question, leader);
    }
  }

  private void judge(long token, VoteMessage question, int leader) {
    boolean knowsLeader = leader >= 0 && leader != candidate(question);
    boolean misses = core.isElectionTimeoutOver() || evidence.isFor(core.election.term(), leader);
    switch (EvidenceRules.judge(knowsLeader, misses, core.settings().evidence())) {
      case GRANT -> grantWithEvidence(token, question);
      case WAIT -> refuse(token, question, "this member waits for the election timeout");
      case PROBE -> {
        waitingForProbe.put(token, new Doubt(question, core.election.term(), leader, core.now()));
        core.out.add(new Effect.Probe(token, leader, PrimaryDownEvidence.PROBE_MILLIS));
      }
    }
  }

  /**
   * Whether this member is a better candidate than the requesting one, if both run because of
   * evidence. Both decide by the same rule, so exactly one of them gives up.
   */
  private boolean hasBetterClaim(VoteRequest request) {
    Candidacy own = roles.candidacy();
    if (own == null || own.reason() != ElectionReason.EVIDENCE) {
      return false;
    }
    int order = own.lastEntry().compareTo(request.lastWritten());
    return order > 0 || (order == 0 && core.selfIndex() < request.candidateIndex());
  }

  private void grantWithEvidence(long token, VoteMessage question) {
    Candidacy own = roles.candidacy();
    if (own != null && own.isDryRun() && own.reason() == ElectionReason.EVIDENCE) {
      roles.lose("another candidate has a better claim");
    }
    evidence.postpone();
    answer(token, question);
  }

  void probed(Event.ProbeAnswered event) {
    Doubt doubt = waitingForProbe.remove(event.token());
    if (doubt == null) {
      throw new IllegalStateException("no probe has token " + event.token());
    }
    Peer primary = core.peers.get(doubt.primaryId());
    boolean receivedSince =
        core.election.primaryId() >= 0 && core.election.timeoutStart() > doubt.begun();
    if (core.config() == null || core.self() == null) {
      refuse(event.token(), doubt.question(), "this member is no longer in the configuration");
    } else if (core.election.term() != doubt.term()) {
      answer(event.token(), doubt.question());
    } else if (!EvidenceRules.confirms(event.refused(), receivedSince)) {
      refuse(event.token(), doubt.question(), "the process of the primary is alive");
    } else {
      if (primary != null) {
        heartbeats.markDown(primary, "its address refuses connections");
      }
      answerAfterProbe(event.token(), doubt.question());
    }
  }

  private void answerAfterProbe(long token, VoteMessage question) {
    if (hasBetterClaim(question.request())) {
      refuse(token, question, "this member is a candidate itself");
    } else {
      grantWithEvidence(token, question);
    }
  }

  private void answer(long token, VoteMessage question) {
    VoteRequest request = question.request();
    VoteAnswer answer = VoteRules.answer(core.voter(core.healthyPrimary()), request);
    switch (answer) {
      case VoteAnswer.Refused refused -> {
        // the terms of another set are unrelated
        boolean sameSet = request.setName().equals(core.setName);
        if (sameSet) {
          roles.enterIfHigher(refused.term());
          runSoonInstead(request);
        }
        reply(token, question, new VoteReply(core.election.term(), false, refused.reason()));
      }
      case VoteAnswer.Granted vote -> {
        roles.enterIfHigher(vote.term());
        VoteReply reply = new VoteReply(vote.term(), true, "", core.votesBy());
        if (vote.toRecord().isEmpty()) {
          reply(token, question, reply);
        } else {
          VoteRecord record = vote.toRecord().get();
          core.election.recordVote(record);
          core.election.restartTimeout(core.now());
          timer.restart();
          logAnswer(question, reply);
          waitingForDisk.add(new Granted(token, record, reply));
          core.out.add(new Effect.StoreVote(record));
        }
      }
    }
  }

  /**
   * Schedules an election of its own if the refused candidate lacks entries that this member has.
   * Its higher term may have made the primary step down, although it may not win. If others do
   * elect it, this member finds out before it runs.
   */
  private void runSoonInstead(VoteRequest request) {
    boolean current = !request.dryRun() && request.term() == core.election.term();
    boolean isBehind = core.lastWritten().isAfter(request.lastWritten());
    boolean isFree = core.election.primaryId() < 0 && roles.isFollower();
    if (current && isBehind && isFree && new Eligibility(core).refusal().isEmpty()) {
      timer.retrySoon(core.peers.ids());
    }
  }

  /** Sends the answers that waited for this vote to be durable. */
  void stored(VoteRecord record) {
    while (!waitingForDisk.isEmpty() && waitingForDisk.peek().record().equals(record)) {
      Granted kept = waitingForDisk.remove();
      core.out.add(new Effect.AnswerVote(kept.token(), kept.reply()));
    }
  }

  private void refuse(long token, VoteMessage question, String reason) {
    reply(token, question, new VoteReply(core.election.term(), false, reason));
  }

  private void reply(long token, VoteMessage question, VoteReply reply) {
    logAnswer(question, reply);
    core.out.add(new Effect.AnswerVote(token, reply));
  }

  private void logAnswer(VoteMessage question, VoteReply reply) {
    if (!question.request().dryRun()) {
      tally.voted(core, question, reply);
    }
    core.out.log(
        LogEvent.VOTED,
        "candidateId",
        candidate(question),
        "term",
        question.request().term(),
        "dryRun",
        question.request().dryRun(),
        "granted",
        reply.granted(),
        "reason",
        reply.reason());
  }

  private int candidate(VoteMessage question) {
    return core.idAt(question.request().candidateIndex());
  }
}

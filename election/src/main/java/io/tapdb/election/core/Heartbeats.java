// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.message.DiskReport;
import io.tapdb.election.message.HeartbeatReply;
import io.tapdb.election.message.HeartbeatReply.Standing;
import io.tapdb.election.message.HeartbeatRequest;
import io.tapdb.election.message.MemberState;
import io.tapdb.election.message.Position;
import io.tapdb.oplog.OpTime;
import java.util.Optional;

/** Sends and answers heartbeats, and evaluates what they report. */
final class Heartbeats {
  /** The shortest time between two requests for a newer configuration. */
  private static final long ASK_CONFIG_MILLIS = 250;

  /**
   * If a heartbeat has had no answer for this time and the member sends one itself, a new one is
   * sent at once.
   */
  private static final long AGAIN_MILLIS = 250;

  private static final int QUICKER = 4;
  private static final long MILLIS = 1000;

  private final CoreState core;
  private final RoleTransitions roles;
  private final ElectionTimer timer;
  private final Recollection recollection;
  private final Eligibility eligibility;
  private long askConfigAt;

  Heartbeats(
      CoreState core, RoleTransitions roles, ElectionTimer timer, Recollection recollection) {
    this.core = core;
    this.roles = roles;
    this.timer = timer;
    this.recollection = recollection;
    eligibility = new Eligibility(core);
  }

  HeartbeatRequest request() {
    return new HeartbeatRequest(
        core.setName,
        core.configVersion(),
        core.election.term(),
        core.election.primaryId(),
        core.host(core.selfId()),
        core.selfId(),
        core.setId());
  }

  void received(Event.HeartbeatAsked event) {
    HeartbeatRequest request = event.request();
    if (!request.setName().equals(core.setName) || core.isOtherSet(request.setId())) {
      // the name and the id in the answer tell the sender that this is another set
      core.out.add(new Effect.AnswerHeartbeat(event.token(), reply(core.configVersion())));
      return;
    }
    roles.enterIfHigher(request.term());
    Peer peer = core.peers.get(request.fromId());
    if (peer != null) {
      noteSender(peer, request);
    }
    if (request.config().isNewerThan(core.configVersion())) {
      askConfig(request.from());
    }
    if (request.checkEmpty()) {
      recollection.founding();
    }
    HeartbeatReply reply = reply(request.config());
    core.out.add(new Effect.AnswerHeartbeat(event.token(), reply.with(diskReport(reply, request))));
  }

  private DiskReport diskReport(HeartbeatReply reply, HeartbeatRequest request) {
    boolean isShown = reply.log().isPresent() && core.votesBy().equals(core.lastWritten());
    Peer peer = core.peers.get(request.fromId());
    boolean isKnown = peer != null && core.host(peer.id()).equals(request.from());
    return new DiskReport(
        core.amnesia(),
        isShown ? OpTime.NULL : core.votesBy(),
        recollection.isRemoving(),
        isKnown ? peer.had() : OpTime.NULL);
  }

  private void noteSender(Peer peer, HeartbeatRequest request) {
    boolean isNews = !peer.isUp() || !peer.config().equals(request.config());
    peer.heartbeatReceived(request.config(), core.now());
    boolean waits =
        peer.heartbeat.isInFlight() && core.now() < peer.heartbeat.sent() + AGAIN_MILLIS;
    if (isNews && !waits) {
      peer.heartbeat.makeDue();
    }
    if (request.term() != core.election.term()) {
      return;
    }
    // from a member that takes no connections, no answer can tell either of these
    if (!peer.isUp() && request.primaryId() != peer.id()) {
      core.election.primaryResigned(peer.id());
    }
    if (request.primaryId() == core.selfId() && roles.leadership() != null) {
      peer.otherContact(core.now());
    }
    if (request.primaryId() == peer.id()) {
      roles.primarySeen(request.term(), peer.id());
    } else if (core.election.primaryId() < 0) {
      Peer named = core.peers.get(request.primaryId());
      if (named != null && !named.heartbeat.isInFlight() && named.isUp()) {
        named.heartbeat.makeDue();
      }
    }
  }

  private void askConfig(String host) {
    if (!host.isEmpty() && core.now() >= askConfigAt) {
      askConfigAt = core.now() + ASK_CONFIG_MILLIS;
      core.out.add(new Effect.AskConfig(host, request()));
    }
  }

  private HeartbeatReply reply(ConfigVersion known) {
    MemberState state = roles.state();
    Leadership leadership = roles.leadership();
    boolean electable =
        eligibility.refusal().isEmpty() && (leadership == null || leadership.isWritable());
    Standing standing =
        new Standing(
            state,
            core.election.term(),
            core.election.primaryId(),
            leadership == null ? 0 : leadership.electionTime(),
            core.host(core.syncSourceId()),
            electable,
            core.isLastResort(),
            core.isDiskFull(),
            new WayIn(core).isMissing(),
            primaryAnsweredMillisAgo());
    boolean newer = core.config() != null && core.config().version().isNewerThan(known);
    return new HeartbeatReply(
        core.setName,
        standing,
        holdsEntries(state) ? Optional.of(core.log()) : Optional.empty(),
        core.committed(),
        core.configVersion(),
        newer ? Optional.of(core.config()) : Optional.empty(),
        core.setId(),
        0);
  }

  private long primaryAnsweredMillisAgo() {
    Peer primary = core.peers.get(core.election.primaryId());
    boolean answers = primary != null && primary.state() == MemberState.PRIMARY;
    return answers ? core.now() - primary.answeredAt() : Standing.NO_ANSWER;
  }

  /** Whether to report log positions; an initial sync has none until it is complete. */
  private boolean holdsEntries(MemberState state) {
    return switch (state) {
      case PRIMARY, SECONDARY, RECOVERING, ROLLBACK, REMOVED -> true;
      case STARTUP -> !core.lastWritten().equals(OpTime.NULL);
      case STARTUP2, UNKNOWN, ARBITER, DOWN -> false;
    };
  }

  void answered(Event.HeartbeatAnswered event) {
    Peer peer = core.peers.get(event.memberId());
    HeartbeatReply reply = event.reply();
    if (peer == null) {
      return;
    }
    if (!reply.setName().equals(core.setName)) {
      failed(peer, "it belongs to the set '" + reply.setName() + "'");
      return;
    }
    if (core.isOtherSet(reply.setId())) {
      failed(
          peer,
          "replica set IDs do not match, ours: "
              + core.setId().orElseThrow()
              + "; remote node's: "
              + reply.setId().orElseThrow());
      return;
    }
    MemberState before = peer.state();
    peer.heartbeatAnswered(reply, event.roundTripMillis(), core.now());
    peer.testified(reply, core.isAfterEarlierVotes(core.now() - event.roundTripMillis()));
    recollection.reminded(reply.disk().askerHad());
    peer.heartbeat.finished(core.now(), interval());
    if (before != peer.state()) {
      core.out.log(LogEvent.MEMBER_STATE, "memberId", peer.id(), "state", peer.state());
    }
    configReceived(reply);
    roles.enterIfHigher(reply.standing().term());
    if (reply.standing().term() == core.election.term()) {
      notePrimary(peer);
      noteWitness(peer.standing(), event.roundTripMillis());
      learnCommitPoint(reply.committed());
    }
    notifyLeadership(peer);
  }

  /** Updates the known primary with what a member of this term reports about itself. */
  private void notePrimary(Peer peer) {
    if (peer.standing().state() == MemberState.PRIMARY) {
      roles.primarySeen(peer.standing().term(), peer.id());
    } else if (peer.heartbeat.sent() > core.election.primarySince()) {
      // an answer to an earlier heartbeat may have been given before it was elected
      core.election.primaryResigned(peer.id());
    }
  }

  /**
   * An answer of the primary to a secondary from which this member could fetch counts like one to
   * this member, as of the time when it was given. So a cut link causes no election, and the
   * timeout still ends in time if the primary is gone.
   */
  private void noteWitness(Standing witness, long roundTripMillis) {
    Peer primary = core.peers.get(witness.primaryId());
    long ago = witness.primaryAnsweredMillisAgo();
    if (primary == null || ago < 0 || ago >= core.electionTimeout() || roles.leadership() != null) {
      return;
    }
    long moment = core.now() - roundTripMillis - ago;
    primary.witnessed(moment);
    boolean isSource =
        witness.state() == MemberState.SECONDARY
            && !witness.diskFull()
            && core.config().settings().chainingAllowed();
    if (isSource && !core.isArbiter() && moment > core.election.timeoutStart()) {
      core.election.restartTimeout(moment);
      timer.restartAt(moment);
    }
  }

  /**
   * Accepts a commit point only if it has the term of this member's last entry: then both are in
   * the same history.
   */
  private void learnCommitPoint(Position point) {
    boolean own = point.opTime().term() == core.lastWritten().term();
    if (own && roles.leadership() == null && point.isAfter(core.committed())) {
      core.out.add(new Effect.CommitPointSeen(point));
    }
  }

  void configReceived(HeartbeatReply reply) {
    reply
        .newer()
        .filter(newer -> newer.name().equals(core.setName))
        .filter(newer -> !core.isOtherSet(newer.settings().replicaSetId()))
        .filter(newer -> newer.version().isNewerThan(core.configVersion()))
        .ifPresent(newer -> core.out.add(new Effect.ConfigSeen(newer)));
  }

  void failed(Event.HeartbeatFailed event) {
    Peer peer = core.peers.get(event.memberId());
    if (peer == null || !peer.heartbeat.isInFlight()) {
      // it has answered a later one, or counts as down already
      return;
    }
    if (peer.heartbeat.mayTryAgain(core.now(), timeout())) {
      send(peer);
    } else {
      failed(peer, event.reason());
    }
  }

  private void failed(Peer peer, String reason) {
    peer.heartbeat.finished(core.now(), interval());
    markDown(peer, reason);
    notifyLeadership(peer);
  }

  /** Marks a member as down. */
  void markDown(Peer peer, String reason) {
    if (peer.state() != MemberState.DOWN) {
      core.out.log(LogEvent.MEMBER_DOWN, "memberId", peer.id(), "reason", reason);
    }
    peer.down(reason);
    core.election.primaryLost(peer.id());
  }

  private void notifyLeadership(Peer peer) {
    if (roles.leadership() != null) {
      roles.leadership().heartbeatDone(peer);
    }
  }

  void settle() {
    if (core.self() == null) {
      return;
    }
    for (Peer peer : core.peers.all()) {
      if (peer.heartbeat.isLost(core.now(), timeout())) {
        failed(peer, "neither an answer nor an error for the heartbeat to it");
      } else if (peer.heartbeat.isDue(core.now())) {
        send(peer);
      }
    }
  }

  private void send(Peer peer) {
    long remaining = peer.heartbeat.send(core.now(), timeout());
    core.out.add(new Effect.SendHeartbeat(peer.id(), request(), remaining));
  }

  long wakeUp() {
    long due = Long.MAX_VALUE;
    if (core.self() != null) {
      for (Peer peer : core.peers.all()) {
        due = Math.min(due, peer.heartbeat.wakeUp(timeout()));
      }
    }
    return due;
  }

  private long timeout() {
    return core.timeouts().heartbeatTimeoutSecs() * MILLIS;
  }

  /**
   * A member without a sync source sends heartbeats more often, to find one soon; an arbiter never
   * needs one. So does a member that depends on others for news of the primary.
   */
  private long interval() {
    long interval = core.timeouts().heartbeatIntervalMillis();
    Peer leader = core.peers.get(core.election.leaderId());
    boolean isCutOff = leader != null && core.answerDeadline(leader) <= core.now();
    boolean follows = (core.syncSourceId() >= 0 && !isCutOff) || core.isArbiter();
    boolean alone = !follows && roles.leadership() == null;
    long wanted = alone ? interval / QUICKER : interval;
    return Math.max(1, Math.min(core.heartbeatInterval(), wanted));
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import io.tapdb.election.VoteRecord;
import io.tapdb.election.message.HeartbeatRequest;
import io.tapdb.election.message.MemberState;
import io.tapdb.election.view.CoreView;
import io.tapdb.election.view.CoreView.LeaderPhase;
import io.tapdb.election.view.MemberView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The election state machine of a member: events in, effects out.
 *
 * <p>Calls come from one thread at a time, with events in the order in which they happened. The
 * caller carries out the effects of an event in order, before the next event that depends on them.
 * Their results come back as further events, at any time, or never if a message is lost.
 *
 * <p>Its parts: {@link CoreState} is the shared state, with {@link TermState} for the term, the
 * vote and the primary, and {@link Peers} for the other members. {@link RoleTransitions} changes
 * between follower, candidate and leader, {@link VoteHandler} answers vote requests, {@link
 * Heartbeats} exchanges heartbeats, {@link Recollection} makes up for a lost disk, {@link
 * ElectionTriggers} decides when to run for election, and {@link OperatorRequests} handles requests
 * of operators.
 */
public final class ElectionCore {
  private final CoreState core;
  private final RoleTransitions roles;
  private final ElectionTimer timer;
  private final PrimaryDownEvidence evidence;
  private final Recollection recollection;
  private final Heartbeats heartbeats;
  private final VoteHandler votes;
  private final ElectionTriggers triggers;
  private final OperatorRequests requests;
  private final ElectionCounters counters = new ElectionCounters();
  private MemberState reportedState = MemberState.STARTUP;
  private int reportedPrimary = -1;

  public ElectionCore(CoreSettings settings, RandomGenerator random, StartFacts facts) {
    core = new CoreState(settings, random, facts);
    ElectionTiming timing = ElectionTiming.of(core);
    timer = timing.timer();
    evidence = timing.evidence();
    roles = new RoleTransitions(core, timing, counters);
    recollection = new Recollection(core, roles);
    heartbeats = new Heartbeats(core, roles, timer, recollection);
    votes = new VoteHandler(core, roles, timing, heartbeats, counters);
    triggers = new ElectionTriggers(core, roles, timing);
    requests = new OperatorRequests(core, roles);
  }

  /**
   * Processes one event.
   *
   * @param nowMillis from a monotonic clock with any origin
   */
  public List<Effect> on(Event event, long nowMillis) {
    core.advance(nowMillis);
    dispatch(event);
    if (core.config() != null) {
      recollection.settle();
      roles.settle();
      triggers.settle();
      heartbeats.settle();
    }
    reportChanges();
    return core.out.take();
  }

  private void dispatch(Event event) {
    switch (event) {
      case Event.Tick tick -> {}
      case Event.SettingsChanged changed -> core.configure(changed.settings());
      case Event.ConfigInstalled installed -> install(installed);
      case Event.HeartbeatAsked asked -> heartbeats.received(asked);
      case Event.HeartbeatAnswered answered -> heartbeats.answered(answered);
      case Event.HeartbeatFailed failed -> heartbeats.failed(failed);
      case Event.ConfigReceived received -> heartbeats.configReceived(received.reply());
      case Event.VoteAsked asked -> votes.requested(asked);
      case Event.VoteAnswered answered -> roles.voteAnswered(answered);
      case Event.VoteFailed failed -> roles.voteFailed(failed.memberId(), failed.round());
      case Event.VoteStored stored -> {
        votes.stored(stored.record());
        roles.voteStored(stored.record());
      }
      case Event.ProbeAnswered probed -> votes.probed(probed);
      case Event.TermSeen seen -> roles.enterIfHigher(seen.term());
      case Event.PrimaryReported received -> primaryReported(received);
      case Event.EvidenceOfDeath found -> evidenceFound(found);
      case Event.ProgressSeen seen -> progressSeen(seen);
      case Event.LogMoved moved -> logMoved(moved);
      case Event.DataStateChanged changed -> requests.dataState(changed);
      case Event.FitnessChanged changed -> requests.fitness(changed);
      case Event.SyncSourceChanged changed -> core.setSyncSource(changed.memberId());
      case Event.CaughtUp caughtUp -> {
        if (leads(caughtUp.term())) {
          roles.leadership().caughtUp(caughtUp.entries());
        }
      }
      case Event.Drained drained -> {
        if (leads(drained.term())) {
          roles.leadership().drained();
        }
      }
      case Event.NoopWritten written -> {
        if (leads(written.term())) {
          roles.leadership().written(written.opTime());
        }
      }
      case Event.StepUpAsked asked -> requests.stepUp(asked);
      case Event.StepUpRefused refused -> roles.handover().refused(refused.memberId());
      case Event.StepDownAsked asked -> requests.stepDown(asked);
      case Event.FreezeAsked asked -> requests.freeze(asked);
      case Event.MaintenanceAsked asked -> requests.maintain(asked);
      case Event.AbortCatchUpAsked asked -> requests.abortCatchUp(asked.token());
      case Event.ShutdownAsked asked -> requests.shutDown(asked);
    }
  }

  /** Whether this member leads in that term; a report about an earlier one came too late. */
  private boolean leads(long term) {
    return roles.leadership() != null && roles.leadership().term() == term;
  }

  private void install(Event.ConfigInstalled installed) {
    long timeoutBefore = core.config() == null ? -1 : core.electionTimeout();
    recollection.installing(installed.config());
    core.install(installed.config(), installed.selfIndex());
    roles.enterIfHigher(installed.config().version().term());
    roles.installed();
    if (core.electionTimeout() != timeoutBefore && roles.leadership() == null) {
      core.election.restartTimeout(core.now());
      timer.restart();
    }
  }

  private void primaryReported(Event.PrimaryReported received) {
    roles.enterIfHigher(received.term());
    Peer peer = core.peers.get(received.primaryId());
    if (received.term() == core.election.term() && peer != null) {
      roles.primarySeen(received.term(), peer.id());
      if (!peer.isUp() && !peer.heartbeat.isInFlight()) {
        peer.heartbeat.makeDue();
      }
    }
  }

  private void evidenceFound(Event.EvidenceOfDeath found) {
    boolean current =
        found.term() == core.election.term() && found.primaryId() == core.election.leaderId();
    Peer primary = core.peers.get(found.primaryId());
    if (!core.settings().evidence() || !current || primary == null || core.self() == null) {
      return;
    }
    if (evidence.found(found.term(), found.primaryId())) {
      core.out.log(LogEvent.EVIDENCE, "term", found.term(), "memberId", found.primaryId());
      heartbeats.markDown(primary, "its process is gone");
      // if it is alive after all, it answers before any vote is requested
      primary.heartbeat.makeDue();
    }
  }

  private void progressSeen(Event.ProgressSeen seen) {
    roles.enterIfHigher(seen.term());
    Peer peer = core.peers.get(seen.memberId());
    if (peer != null && seen.term() == core.election.term()) {
      peer.positionsReported(seen.log(), core.now());
    }
  }

  private void logMoved(Event.LogMoved moved) {
    core.logMoved(moved.log(), moved.committed());
    Candidacy candidacy = roles.candidacy();
    if (candidacy != null && candidacy.lastEntry().isAfter(core.lastWritten())) {
      roles.abortCandidacy("its last entry was rolled back");
    }
  }

  /** Reports a changed state or primary. */
  private void reportChanges() {
    MemberState state = roles.state();
    if (state != reportedState) {
      core.out.log(LogEvent.STATE_CHANGED, "from", reportedState, "to", state);
      core.out.add(new Effect.StateChanged(reportedState, state));
      reportedState = state;
    }
    if (core.election.primaryId() != reportedPrimary) {
      reportedPrimary = core.election.primaryId();
      counters.primary(reportedPrimary);
      core.out.add(new Effect.PrimaryChanged(reportedPrimary));
    }
  }

  /** When the next {@link Event.Tick} is due, {@link Long#MAX_VALUE} for never. */
  public long nextWakeUp() {
    if (core.config() == null) {
      return Long.MAX_VALUE;
    }
    long due = Math.min(heartbeats.wakeUp(), roles.wakeUp());
    return Math.min(due, triggers.wakeUp());
  }

  /** Begins to found a set; returns the heartbeat that asks whether a member is free for it. */
  public HeartbeatRequest beginFounding() {
    recollection.founding();
    return heartbeats.request().checkingEmpty();
  }

  /** A snapshot of what this member knows. */
  public CoreView view() {
    Leadership leadership = roles.leadership();
    long electionTime = leadership == null ? 0 : leadership.electionTime();
    MemberState state = roles.state();
    CoreView.Role role =
        new CoreView.Role(
            state,
            core.election.term(),
            core.election.primaryId(),
            core.election.leaderId(),
            leadership == null ? LeaderPhase.NONE : leadership.phase(),
            electionTime,
            core.frozenUntil(),
            core.maintenance(),
            core.isTooStale());
    return new CoreView(
        Optional.ofNullable(core.config()),
        core.selfId(),
        role,
        members(state, electionTime),
        counters.view());
  }

  private List<MemberView> members(MemberState state, long electionTime) {
    List<MemberView> members = new ArrayList<>();
    if (core.config() != null) {
      Obstacles obstacles = new Obstacles(core);
      for (int i = 0; i < core.config().members().size(); i++) {
        Peer peer = core.peers.get(core.idAt(i));
        members.add(
            i == core.selfIndex()
                ? core.selfView(state, electionTime, obstacles.ofSelf())
                : peer.view(obstacles.of(peer)));
      }
    }
    return List.copyOf(members);
  }

  /** The last vote, which may not be durable yet. */
  public VoteRecord lastVote() {
    return core.election.lastVote();
  }

  /** The highest term it has seen. */
  public long term() {
    return core.election.term();
  }
}

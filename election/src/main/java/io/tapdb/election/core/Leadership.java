// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.config.NextConfig;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.core.StepDownAttempt.Cause;
import io.tapdb.election.view.CoreView.LeaderPhase;
import io.tapdb.oplog.OpTime;
import java.util.Optional;
import java.util.Set;

/** This member as primary, from its election until it steps down. */
final class Leadership {
  /** How often it retries to install the configuration of its own term. */
  private static final long RECONFIGURE_MILLIS = 1000;

  private final CoreState core;
  private final RoleTransitions roles;
  private final ElectionCounters tally;
  private final WayIn wayIn;
  private final long term;
  private LeaderPhase phase = LeaderPhase.CATCH_UP;
  private CatchUp catchUp;
  private OpTime firstOwn = OpTime.NULL;
  private StepDownAttempt attempt;

  /** The configuration to install again with the present term; null once that is done. */
  private ConfigVersion configToRaise;

  private long raiseAt = Long.MAX_VALUE;

  Leadership(CoreState core, RoleTransitions roles, ElectionCounters tally) {
    this.core = core;
    this.roles = roles;
    this.tally = tally;
    wayIn = new WayIn(core);
    term = core.election.term();
  }

  long term() {
    return term;
  }

  LeaderPhase phase() {
    return attempt == null ? phase : LeaderPhase.STEPPING_DOWN;
  }

  boolean isWritable() {
    return phase == LeaderPhase.WRITABLE;
  }

  /** Whether it has to step down already; an offer to make way yields to any other cause. */
  boolean isSteppingDown() {
    return attempt != null && attempt.cause() != Cause.MAKING_WAY;
  }

  /** The timestamp of the first entry of its term, 0 before that. */
  long electionTime() {
    return firstOwn.timestamp();
  }

  /** Starts the catch-up and tells all members at once that there is a new primary. */
  void begin(Set<Integer> granted) {
    catchUp = new CatchUp(core, tally, granted);
    for (Peer peer : core.peers.all()) {
      peer.assumeSeen(core.now());
      peer.heartbeat.makeDue();
    }
  }

  /** A member answered a heartbeat, or failed to. */
  void heartbeatDone(Peer peer) {
    if (peer.isUp()) {
      wayIn.followChain(peer);
    }
    if (phase == LeaderPhase.CATCH_UP) {
      catchUp.positionsReceived(peer.id());
    }
    boolean ownTerm = core.config().version().term() == term || configToRaise == null;
    if (isWritable() && ownTerm) {
      Optional<SetConfig> change =
          peer.member().newlyAdded() && isReady(peer)
              ? NextConfig.caughtUp(core.config(), peer.id(), term)
              : SpareChoice.promotion(core, term);
      change.ifPresent(next -> core.out.add(new Effect.Reconfigure(next)));
    }
  }

  /** Whether a newly added member has its data and replicates; an arbiter only has to be up. */
  private boolean isReady(Peer peer) {
    return switch (peer.state()) {
      case SECONDARY, RECOVERING, ROLLBACK ->
          !peer.member().isArbiter() && replicates(peer) && peer.amnesia().knowsTerm();
      case ARBITER -> peer.member().isArbiter();
      default -> false;
    };
  }

  /**
   * A member names a sync source only once their oplogs have matched. One that brings the data of
   * another history never gets so far, and its vote would be missing from every majority.
   */
  private boolean replicates(Peer peer) {
    String source = peer.standing().syncSource();
    return core.config().members().stream()
        .anyMatch(each -> !each.newlyAdded() && each.host().toString().equals(source));
  }

  void caughtUp(long entries) {
    if (phase == LeaderPhase.CATCH_UP) {
      tally.caughtUp(entries);
      drain("numCatchUpsSucceeded");
    }
  }

  /** Ends the catch-up; returns whether there was one. */
  boolean abortCatchUp() {
    boolean catchingUp = phase == LeaderPhase.CATCH_UP;
    if (catchingUp) {
      drain("numCatchUpsFailedWithReplSetAbortPrimaryCatchUpCmd");
    }
    return catchingUp;
  }

  private void drain(String outcome) {
    tally.count(outcome);
    core.out.log(LogEvent.CATCH_UP_ENDS, "term", term, "outcome", outcome);
    phase = LeaderPhase.DRAIN;
    core.out.add(new Effect.BeginDrain(term));
  }

  void drained() {
    if (phase == LeaderPhase.DRAIN) {
      core.out.add(new Effect.BecomeWritable(term));
    }
  }

  void written(OpTime first) {
    if (phase != LeaderPhase.DRAIN) {
      return;
    }
    phase = LeaderPhase.WRITABLE;
    firstOwn = first;
    tally.newTerm(core.now());
    core.out.log(LogEvent.WRITES_ALLOWED, "term", term);
    if (core.config().version().term() != term) {
      configToRaise = core.config().version();
      raiseAt = core.now();
    }
  }

  void beginStepDown(StepDownAttempt wanted) {
    if (attempt == null) {
      core.out.add(new Effect.HoldWrites(true));
    }
    attempt = wanted;
    // the attempt may end before the next regular heartbeat shows that a member would run now
    core.peers.all().stream()
        .filter(peer -> peer.member().isElectable() && !peer.isCandidate())
        .forEach(peer -> peer.heartbeat.makeDue());
  }

  void settle() {
    if (isMajorityLost()) {
      core.out.log(LogEvent.MAJORITY_LOST, "term", term);
      roles.stepDown("it lost contact with a majority of the voters");
      return;
    }
    if (wayIn.isLost()) {
      core.out.log(LogEvent.NO_WAY_IN, "term", term);
      roles.stepDown(Cause.NO_WAY_IN.reason(core));
      if (core.settings().handoff()) {
        roles.handover().begin(Cause.NO_WAY_IN);
      }
      return;
    }
    if (!core.canLead() && !isWritable()) {
      roles.stepDown(Cause.DAMAGED.reason(core));
      return;
    }
    if (makesWayBeforeFirstWrite()) {
      roles.stepDown(Cause.MAKING_WAY.reason(core));
      roles.handover().begin(Cause.MAKING_WAY);
      return;
    }
    if (!core.canLead() && !isSteppingDown()) {
      beginStepDown(StepDownAttempt.unasked(Cause.DAMAGED, core.now()));
    }
    if (attempt == null && isWritable() && roles.handover().beginsToMakeWay()) {
      beginStepDown(StepDownAttempt.unasked(Cause.MAKING_WAY, core.now()));
    }
    if (attempt != null && settleAttempt()) {
      return;
    }
    if (phase == LeaderPhase.CATCH_UP) {
      catchUp.settle(term).ifPresent(this::drain);
    }
    if (isWritable() && core.committed().opTime().compareTo(firstOwn) >= 0) {
      tally.majority(core.now());
    }
    raiseConfig();
  }

  /** On a full disk, the catch-up or the first entry of the term may never end. */
  private boolean makesWayBeforeFirstWrite() {
    return !isWritable()
        && core.isDiskFull()
        && StepDownAttempt.successors(core).stream().anyMatch(core::isFitter)
        && roles.handover().beginsToMakeWay();
  }

  /** Whether this member has stepped down. */
  private boolean settleAttempt() {
    StepDownAttempt wanted = attempt;
    boolean ready = wanted.isReady(core);
    boolean late = core.now() >= wanted.deadline();
    if (ready || (late && wanted.force())) {
      attempt = null;
      core.freezeUntil(later(core.now(), wanted.frozenMillis()));
      roles.stepDown(wanted.cause().reason(core));
      core.out.confirm(wanted.token());
      if (core.settings().handoff()) {
        roles.handover().begin(wanted.cause());
      }
      return true;
    }
    if (late) {
      attempt = null;
      core.setShuttingDown(false);
      core.out.add(new Effect.HoldWrites(false));
      core.out.refuse(
          wanted.token(),
          CoreRefusal.Kind.EXCEEDED_TIME_LIMIT,
          "No electable secondaries caught up as of the end of the catch-up period."
              + " Use force to step down anyway.");
    }
    return false;
  }

  private static long later(long now, long millis) {
    return millis == Long.MAX_VALUE ? Long.MAX_VALUE : now + millis;
  }

  private void raiseConfig() {
    if (configToRaise == null) {
      return;
    }
    if (!configToRaise.equals(core.config().version())) {
      configToRaise = null;
    } else if (core.now() >= raiseAt) {
      raiseAt = core.now() + RECONFIGURE_MILLIS;
      core.out.add(new Effect.Reconfigure(NextConfig.ofTerm(core.config(), term)));
    }
  }

  private boolean isMajorityLost() {
    return core.now() >= majorityUntil();
  }

  private long majorityUntil() {
    int others = core.config().voteMajority() - (core.isVoter() ? 1 : 0);
    return core.peers.seenUntil(others, core.electionTimeout());
  }

  long wakeUp() {
    long due = majorityUntil();
    if (attempt != null) {
      due = Math.min(due, attempt.wakeUp(core.now()));
    }
    if (phase == LeaderPhase.CATCH_UP) {
      due = Math.min(due, catchUp.wakeUp());
    }
    return configToRaise == null ? due : Math.min(due, raiseAt);
  }

  /** Ends the leadership, and answers a step-down request that still waits. */
  void end(String reason) {
    if (phase == LeaderPhase.CATCH_UP) {
      tally.count("numCatchUpsFailedWithNewTerm");
    }
    if (attempt != null && attempt.cause() == Cause.LEAVING) {
      core.out.confirm(attempt.token());
    } else if (attempt != null) {
      core.out.refuse(
          attempt.token(),
          CoreRefusal.Kind.PRIMARY_STEPPED_DOWN,
          "While it waited for secondaries to catch up, this member stepped down because "
              + reason);
    }
    core.out.log(LogEvent.STEPPED_DOWN, "term", term, "reason", reason);
  }
}

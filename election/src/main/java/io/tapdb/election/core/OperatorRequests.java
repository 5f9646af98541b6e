// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import io.tapdb.election.core.CoreRefusal.Kind;
import io.tapdb.election.core.StepDownAttempt.Cause;
import io.tapdb.election.message.MemberState;
import java.util.Optional;

/** Handles requests of operators, and of a primary that hands over. */
final class OperatorRequests {
  private static final long MILLIS = 1000;

  private final CoreState core;
  private final RoleTransitions roles;
  private final Eligibility eligibility;

  OperatorRequests(CoreState core, RoleTransitions roles) {
    this.core = core;
    this.roles = roles;
    eligibility = new Eligibility(core);
  }

  void stepUp(Event.StepUpAsked event) {
    if (roles.leadership() != null) {
      core.out.confirm(event.token());
      return;
    }
    if (roles.candidacy() != null) {
      roles.candidacy().tokens().add(event.token());
      return;
    }
    Optional<String> refusal = eligibility.refusalNow().or(() -> needlessTakeover(event));
    if (refusal.isPresent()) {
      core.out.refuse(event.token(), Kind.COMMAND_FAILED, "Election failed: " + refusal.get());
      return;
    }
    roles.campaign(
        event.skipDryRun() ? ElectionReason.STEP_UP_AT_ONCE : ElectionReason.STEP_UP,
        event.token());
  }

  /**
   * A last resort would only hand back. A request without a dry run is a handover, whose sender may
   * still seem to be the primary here.
   */
  private Optional<String> needlessTakeover(Event.StepUpAsked event) {
    boolean needless =
        core.isLastResort()
            && !event.skipDryRun()
            && core.healthyPrimary().isPresent()
            && !core.peers.get(core.election.primaryId()).standing().lastResort();
    return needless
        ? Optional.of("it is not fully fit, and the primary is; replSetHealth says why")
        : Optional.empty();
  }

  void stepDown(Event.StepDownAsked event) {
    Leadership leadership = roles.leadership();
    if (leadership == null || !leadership.isWritable()) {
      core.out.refuse(event.token(), Kind.NOT_WRITABLE_PRIMARY, "not primary so can't step down");
    } else if (leadership.isSteppingDown()) {
      core.out.refuse(
          event.token(),
          Kind.CONFLICTING_OPERATION_IN_PROGRESS,
          "This member is already about to step down");
    } else if (event.seconds() <= event.catchUpSeconds()) {
      core.out.refuse(
          event.token(),
          Kind.BAD_VALUE,
          "stepdown period must be longer than secondaryCatchUpPeriodSecs");
    } else {
      long deadline = core.now() + event.catchUpSeconds() * MILLIS;
      leadership.beginStepDown(
          new StepDownAttempt(
              Cause.ASKED,
              event.token(),
              event.seconds() * MILLIS,
              core.now(),
              deadline,
              event.force()));
    }
  }

  /** A member that is not the primary, or has no possible successor, may shut down at once. */
  void shutDown(Event.ShutdownAsked event) {
    Leadership leadership = roles.leadership();
    boolean alone = core.config() == null || core.config().electable().size() <= 1;
    if (leadership == null || alone || !leadership.isWritable()) {
      core.setShuttingDown(true);
      roles.abortCandidacy("this member is shutting down");
      if (leadership != null) {
        roles.stepDown("this member is shutting down");
      }
      core.out.confirm(event.token());
    } else if (leadership.isSteppingDown()) {
      core.out.refuse(
          event.token(),
          Kind.CONFLICTING_OPERATION_IN_PROGRESS,
          "This member is already about to step down");
    } else {
      core.setShuttingDown(true);
      long deadline = core.now() + event.seconds() * MILLIS;
      leadership.beginStepDown(
          new StepDownAttempt(
              Cause.LEAVING, event.token(), Long.MAX_VALUE, core.now(), deadline, event.force()));
    }
  }

  void freeze(Event.FreezeAsked event) {
    if (event.seconds() < 0) {
      core.out.refuse(event.token(), Kind.BAD_VALUE, "the seconds must not be negative");
    } else if (!roles.isFollower()) {
      core.out.refuse(
          event.token(),
          Kind.NOT_SECONDARY,
          "cannot freeze node when primary or running for election. state: "
              + (roles.leadership() != null ? "Primary" : "Running-Election"));
    } else {
      core.freezeUntil(event.seconds() == 0 ? 0 : core.now() + event.seconds() * MILLIS);
      String note = event.seconds() == 0 ? "unfreezing" : "";
      note = event.seconds() == 1 ? "you really want to freeze for only 1 second?" : note;
      core.out.add(new Effect.Confirm(event.token(), note));
    }
  }

  void maintain(Event.MaintenanceAsked event) {
    if (roles.leadership() != null) {
      core.out.refuse(event.token(), Kind.NOT_SECONDARY, "primaries can't modify maintenance mode");
    } else if (roles.candidacy() != null) {
      core.out.refuse(event.token(), Kind.NOT_SECONDARY, "currently running for election");
    } else if (!event.begin() && core.maintenance() == 0) {
      core.out.refuse(event.token(), Kind.OPERATION_FAILED, "already out of maintenance mode");
    } else {
      core.maintain(event.begin());
      core.out.confirm(event.token());
    }
  }

  void abortCatchUp(long token) {
    Leadership leadership = roles.leadership();
    if (leadership != null && leadership.abortCatchUp()) {
      core.out.confirm(token);
    } else {
      core.out.refuse(token, Kind.ILLEGAL_OPERATION, "The node is not in catch-up mode.");
    }
  }

  void fitness(Event.FitnessChanged event) {
    core.fitnessChanged(event);
    if (!event.canLead()) {
      roles.abortCandidacy("its files are damaged");
    }
  }

  void dataState(Event.DataStateChanged event) {
    core.dataStateChanged(event);
    if (core.stateAsFollower() != MemberState.SECONDARY) {
      roles.abortCandidacy("its state is now " + core.stateAsFollower());
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.fitness.Fitness;
import io.tapdb.replica.fitness.Repair;
import io.tapdb.replica.fitness.ResyncSource;
import io.tapdb.replica.fitness.Situation;
import io.tapdb.replica.port.AdminReply;
import io.tapdb.replica.port.NodeLog;
import java.util.Optional;

/**
 * An operator's request to have the data copied again, which {@link Healing} carries out like a
 * copy for damage. It is not stored: the old data stay whole until they are replaced, so a restart
 * just ends it. Confined to the executor of healing.
 */
final class Resync {
  private static final int LOG_BEGUN = 7310923;
  private static final int LOG_DONE = 7310924;
  private static final int LOG_GIVEN_UP = 7310925;

  /** How long attempts may begin, so that no member leaves its service by surprise much later. */
  private static final long ATTEMPTS_NANOS = 120_000_000_000L;

  private final PlaneContext context;

  /** Null unless there is a request. */
  private ResyncSource wanted;

  /** Null once the operator has been answered. */
  private AdminReply answer;

  private long askedNanos;

  Resync(PlaneContext context) {
    this.context = context;
  }

  boolean isAsked() {
    return wanted != null;
  }

  /** Takes a request, which is answered as soon as the other members have been asked. */
  void ask(ResyncSource source, boolean isBusy, AdminReply reply) {
    if (isAsked() || isBusy) {
      reply.refused(
          new TapdbException(
              ErrorCode.CONFLICTING_OPERATION_IN_PROGRESS,
              "this member is being recopied or is changing its state; see rs.status()"));
      return;
    }
    wanted = source;
    answer = reply;
    askedNanos = context.nowNanos();
  }

  /**
   * How to copy, if that is asked for and possible now. The first survey decides whether the
   * request is accepted.
   */
  Optional<Repair> repair(Situation now) {
    if (!isAsked()) {
      return Optional.empty();
    }
    Fitness.Permission permission = Fitness.ofResync(now, wanted);
    if (answer != null && permission.repair().isPresent()) {
      String source = permission.repair().get().source().host().toString();
      log(LOG_BEGUN, "Copying the data again, as an operator has asked", source);
      answer.done(source);
      answer = null;
    } else if (answer != null) {
      refuse(permission.refusal());
    }
    return permission.repair();
  }

  private void refuse(String why) {
    answer.refused(new TapdbException(ErrorCode.INVALID_SYNC_SOURCE, "nothing is changed: " + why));
    answer = null;
    wanted = null;
  }

  /** Ends a request whose time is over; called between attempts. */
  void giveUpIfLate() {
    if (!isAsked() || context.nowNanos() - askedNanos < ATTEMPTS_NANOS) {
      return;
    }
    if (answer != null) {
      refuse("this member has been busy, or is not in the set");
      return;
    }
    wanted = null;
    context
        .nodeLog()
        .warn(
            NodeLog.Component.INITSYNC,
            LOG_GIVEN_UP,
            "No copy has arrived for resync; this member goes on with its old data",
            new DocWriter());
  }

  /** A copy from that member is in place. */
  void done(HostPort source) {
    wanted = null;
    log(LOG_DONE, "Replaced the data by a copy, as an operator has asked", source.toString());
  }

  private void log(int id, String message, String source) {
    context
        .nodeLog()
        .info(NodeLog.Component.INITSYNC, id, message, new DocWriter().put("syncSource", source));
  }
}

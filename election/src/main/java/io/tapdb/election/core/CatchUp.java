// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import io.tapdb.election.CatchUpRules;
import io.tapdb.election.message.Position;
import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The catch-up of a new primary, which fetches entries that other members have and it lacks. Those
 * were never committed, so this is not needed for safety, but it avoids rolling them back. The
 * catch-up waits briefly for the log positions of members that did not vote for this one, and then
 * uses those reported so far.
 */
final class CatchUp {
  /** How long to wait for the positions of members that may be ahead. */
  private static final long HEARING_MILLIS = 300;

  private final CoreState core;
  private final ElectionCounters tally;
  private final long begun;
  private final Set<Integer> awaited = new LinkedHashSet<>();
  private OpTime target = OpTime.NULL;
  private OpTime reached;
  private long progressedAt;

  CatchUp(CoreState core, ElectionCounters tally, Set<Integer> granted) {
    this.core = core;
    this.tally = tally;
    begun = core.now();
    reached = core.lastWritten();
    progressedAt = begun;
    for (Peer peer : core.peers.all()) {
      // a member that granted its vote is not ahead, and one that is down does not report
      boolean mayBeAhead = !peer.member().isArbiter() && !granted.contains(peer.id());
      if (mayBeAhead && core.answerDeadline(peer) > core.now()) {
        awaited.add(peer.id());
      }
    }
  }

  /** A member reported its positions or did not answer. */
  void positionsReceived(int id) {
    awaited.remove(id);
  }

  /** When to call {@link #settle} again if no event comes before. */
  long wakeUp() {
    return awaited.isEmpty() ? deadline() : Math.min(deadline(), begun + HEARING_MILLIS);
  }

  private long deadline() {
    return CatchUpRules.deadline(core.timeouts(), begun, progressedAt);
  }

  /** The outcome, or empty while the catch-up continues. */
  Optional<String> settle(long term) {
    if (core.timeouts().catchUpTimeoutMillis() == 0) {
      return Optional.of("numCatchUpsSkipped");
    }
    if (!awaited.isEmpty() && core.now() < begun + HEARING_MILLIS) {
      return Optional.empty();
    }
    awaited.clear();
    OpTime furthest = newestReported();
    if (!furthest.isAfter(core.lastWritten())) {
      boolean wasAhead = target.equals(OpTime.NULL);
      return Optional.of(wasAhead ? "numCatchUpsAlreadyCaughtUp" : "numCatchUpsSucceeded");
    }
    // on a full disk, giving up would lose the entries and gain no write
    if (core.lastWritten().isAfter(reached) || core.isDiskFull()) {
      reached = core.lastWritten();
      progressedAt = core.now();
    }
    if (core.now() >= deadline()) {
      return Optional.of("numCatchUpsTimedOut");
    }
    if (!furthest.equals(target)) {
      begin(term, furthest);
    }
    return Optional.empty();
  }

  private void begin(long term, OpTime furthest) {
    if (target.equals(OpTime.NULL)) {
      tally.count("numCatchUps");
    }
    target = furthest;
    tally.catchingUp(target);
    List<Integer> sources = new ArrayList<>();
    for (Peer peer : core.peers.all()) {
      if (reported(peer).compareTo(target) >= 0) {
        sources.add(peer.id());
      }
    }
    core.out.log(LogEvent.CATCH_UP_BEGINS, "term", term, "target", target);
    core.out.add(new Effect.BeginCatchUp(term, target, sources));
  }

  private OpTime newestReported() {
    OpTime furthest = OpTime.NULL;
    for (Peer peer : core.peers.all()) {
      OpTime reported = reported(peer);
      furthest = reported.isAfter(furthest) ? reported : furthest;
    }
    return furthest;
  }

  private OpTime reported(Peer peer) {
    return peer.reportedSince(begun).map(Position::opTime).orElse(OpTime.NULL);
  }
}

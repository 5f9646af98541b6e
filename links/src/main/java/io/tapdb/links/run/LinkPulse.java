// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.run;

import io.tapdb.engine.link.LinkKind;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.link.LinkState;
import io.tapdb.links.feed.FeedCollection;
import io.tapdb.links.feed.FeedMessage;
import io.tapdb.links.feed.LineLoad;
import io.tapdb.replica.peer.Line;
import io.tapdb.replica.port.NodeClock;
import java.util.Objects;
import java.util.UUID;

/** What a running link has last seen, for reports. Written by the link, read by any thread. */
final class LinkPulse {
  private static final long SILENCE_NANOS = 5_000_000_000L;

  private final NodeClock clock;
  private final TaskHistory history;
  private LinkLag lag;
  private long arrived;
  private UUID arrivedOf;
  private long lastSeenMillis;
  private boolean isAsking;
  private long askedNanos;
  private boolean isHeldBack;
  private long heldBackNanos;
  private String silence = "";
  private String waitsFor = "";
  private LinkFailure failure;
  private boolean hasStopped;

  LinkPulse(NodeClock clock, LinkKind kind) {
    this.clock = clock;
    // no report shows the tasks of other links, of which there may be thousands
    this.history = new TaskHistory(clock.millis(), kind == LinkKind.CLUSTER);
  }

  TaskHistory history() {
    return history;
  }

  /** A request is on its way; one that replaces an unanswered one does not end the silence. */
  synchronized void asked() {
    if (!isAsking) {
      isAsking = true;
      askedNanos = clock.nanos();
    }
  }

  synchronized void silent(String reason) {
    silence = reason;
  }

  synchronized void answered() {
    isAsking = false;
    silence = "";
    lastSeenMillis = clock.millis();
  }

  synchronized void refused() {
    answered();
    lag = null;
  }

  synchronized void beforeRound(FeedMessage round, LinkRow row) {
    lag = LinkLag.before(round, row, arrived(round));
  }

  synchronized void afterRound(FeedMessage round, LinkRow row) {
    FeedCollection origin = LinkLag.followed(round);
    if (origin != null && round.isAtCommitPoint() && round.position().isCopied()) {
      // what has not come by now does not match the filter
      arrived = origin.lastRecordId();
      arrivedOf = origin.uuid();
    }
    lag = LinkLag.after(round, row, arrived(round));
  }

  synchronized void halted(FeedMessage answer, LinkRow row, WaitingChanges waiting) {
    lag = LinkLag.halted(answer, row, arrived(answer), waiting);
  }

  private long arrived(FeedMessage round) {
    return Objects.equals(arrivedOf, round.position().collection()) ? arrived : 0;
  }

  /** Says what the link waits for; empty for nothing. */
  synchronized void waitsFor(String reason) {
    waitsFor = reason;
  }

  /** Says whether the link waits for its own set to commit what it has written. */
  synchronized void heldBack(boolean waits) {
    if (waits && !isHeldBack) {
      heldBackNanos = clock.nanos();
    }
    isHeldBack = waits;
  }

  synchronized void failing(Attempts attempts) {
    failure = attempts.last();
    hasStopped = attempts.areExhausted();
  }

  /**
   * Adds what the row does not say.
   *
   * @param line null if it is unknown
   */
  synchronized LinkStatus addTo(LinkStatus stored, Line line) {
    long waitedNanos = isAsking ? clock.nanos() - askedNanos : 0;
    boolean isLate = waitedNanos > SILENCE_NANOS;
    boolean isSilent =
        isLate && (line == null || !LineLoad.carriesAnswer(line, !silence.isEmpty()));
    LinkLag known = isLate && lag != null ? lag.atLeast(waitedNanos / 1_000_000_000) : lag;
    boolean isEnabled = stored.state() == LinkState.ENABLED;
    String trouble = isEnabled ? waitsFor : stored.waitsFor();
    if (isSilent) {
      trouble = "the origin does not answer" + (silence.isEmpty() ? "" : ": " + silence);
    }
    boolean isStuck = isEnabled && isHeldBack && clock.nanos() - heldBackNanos > SILENCE_NANOS;
    if (isStuck) {
      trouble = "a majority of this set has not committed what the link has written";
    }
    return new LinkStatus(
        stored.definition(),
        stored.row(),
        isEnabled && hasStopped ? LinkState.STOPPED : stored.state(),
        isEnabled ? failure : stored.failure(),
        trouble,
        isSilent || isStuck ? null : known,
        line,
        lastSeenMillis,
        history);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.member;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.NodeLog;

/**
 * Tells the operator why a node is not in the set of its list: in the log when a reason is new, as
 * a warning once a minute while there is one, and through {@link Member#whyUnformed} at any time.
 *
 * <p>Confined to the member's executor.
 */
final class FormingReasons {
  private static final int LOG_WAITS = 7310440;
  private static final int LOG_STUCK = 7310441;
  private static final int LOG_STILL_WAITS = 7310446;
  private static final long REPEAT_NANOS = 60_000_000_000L;
  private static final String NOT_ASKED = "it has just begun to ask the listed nodes";
  private static final String UP_TO_OTHERS =
      "it waits for another listed node to found the set or to send its configuration; the logs of"
          + " the others say what keeps them";

  private final Member member;
  private final NodeLog log;
  private final NodeClock clock;
  private String last = "";
  private String logged = "";
  private long warnedNanos;

  FormingReasons(Member member, NodeLog log, NodeClock clock) {
    this.member = member;
    this.log = log;
    this.clock = clock;
    this.warnedNanos = clock.nanos();
    member.whyUnformed(member.view().config().isEmpty() ? NOT_ASKED : "");
  }

  /**
   * Notes a survey after which the node waits.
   *
   * @param reason empty if all goes its way, as far as this node can tell
   */
  void waits(String reason) {
    if (isNews(reason)) {
      log.info(NodeLog.Component.REPL, LOG_WAITS, "Waiting for the listed members", facts(reason));
    }
    String shown = reason.isEmpty() && member.view().config().isEmpty() ? UP_TO_OTHERS : reason;
    member.whyUnformed(shown);
    if (shown.isEmpty()) {
      warnedNanos = clock.nanos();
    } else if (isDue()) {
      warn(LOG_STILL_WAITS, "The set has not formed, or this node has not joined it", shown);
    }
  }

  /** Notes a survey with a cause that an operator has to remove. */
  void stuck(String cause) {
    member.whyUnformed(cause);
    if (isNews(cause) || isDue()) {
      warn(LOG_STUCK, "This node can neither found nor join its set", cause);
    }
  }

  /** Notes that the node has its place, or was removed from it. */
  void done() {
    member.whyUnformed("");
  }

  /** A reason is new when a second survey confirms it: one may catch nodes in a change. */
  private boolean isNews(String reason) {
    boolean isNews = !reason.isEmpty() && reason.equals(last) && !reason.equals(logged);
    last = reason;
    logged = isNews ? reason : logged;
    return isNews;
  }

  private boolean isDue() {
    return clock.nanos() - warnedNanos >= REPEAT_NANOS;
  }

  private void warn(int id, String message, String reason) {
    warnedNanos = clock.nanos();
    log.warn(NodeLog.Component.REPL, id, message, facts(reason));
  }

  private static DocWriter facts(String reason) {
    return new DocWriter().put("reason", reason);
  }
}

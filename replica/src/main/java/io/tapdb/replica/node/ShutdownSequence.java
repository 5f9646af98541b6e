// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.node;

import io.tapdb.election.core.Event;
import io.tapdb.replica.port.AdminReply;

/**
 * The clean shutdown of a member: a primary hands over, clients are informed, and requests in
 * progress complete.
 */
public final class ShutdownSequence {
  private static final long POLL_MILLIS = 5;

  /**
   * The longest wait for requests in progress. Some, such as {@code shutdown}, never end before the
   * shutdown.
   */
  private static final long LONGEST_MILLIS = 500;

  private final NodeContext node;

  public ShutdownSequence(NodeContext node) {
    this.node = node;
  }

  /**
   * Begins the shutdown.
   *
   * @param millis how long a primary waits for a member that can take over
   * @param force whether to continue if no member can take over by then
   * @param answer called when the node may be closed
   */
  public void begin(long millis, boolean force, AdminReply answer) {
    if (!node.member().isInSet() || node.member().view().config().isEmpty()) {
      answer.done("");
      return;
    }
    int seconds = (int) ((millis + 999) / 1000);
    node.member()
        .ask(
            token -> new Event.ShutdownAsked(token, seconds, force),
            AdminReply.of(note -> depart(answer), answer::refused));
  }

  private void depart(AdminReply answer) {
    node.shutdownState().begin();
    await(node.clock().nanos() + LONGEST_MILLIS * 1_000_000, answer);
  }

  private void await(long until, AdminReply answer) {
    // the request that triggered the shutdown is one of them
    if (node.operations().all().size() <= 1 || node.clock().nanos() - until >= 0) {
      answer.done("");
    } else {
      node.workers().reserve().schedule(POLL_MILLIS, () -> await(until, answer));
    }
  }
}

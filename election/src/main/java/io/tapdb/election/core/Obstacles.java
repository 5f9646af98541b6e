// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import io.tapdb.election.view.MemberView;
import io.tapdb.election.view.MemberView.Obstacle;

/** Tells faults of the network from members that are down, for reports only. */
record Obstacles(CoreState core) {
  /** For messages that were on their way when a member ended. */
  private static final long SLACK_MILLIS = 1000;

  Obstacle ofSelf() {
    return new WayIn(core).isMissing() ? Obstacle.NO_WAY_IN : Obstacle.NONE;
  }

  Obstacle of(Peer peer) {
    if (peer.isUp() && peer.standing().noWayIn()) {
      return Obstacle.NO_WAY_IN;
    }
    if (peer.isUp()) {
      return new WayIn(core).isShutOut(peer) ? Obstacle.CANNOT_CONNECT : Obstacle.NONE;
    }
    if (showsThatItRuns(peer, peer.askedAt())) {
      return Obstacle.TAKES_NO_CONNECTIONS;
    }
    return showsThatItRuns(peer, peer.heardOfAt()) ? Obstacle.CUT_OFF : Obstacle.NONE;
  }

  /** A sign of life counts if it is recent, and later than a heartbeat that got no answer. */
  private boolean showsThatItRuns(Peer peer, long sign) {
    return sign != MemberView.NEVER
        && sign > peer.answeredAt() + core.heartbeatInterval() + SLACK_MILLIS
        && sign > core.now() - core.electionTimeout() - SLACK_MILLIS;
  }
}

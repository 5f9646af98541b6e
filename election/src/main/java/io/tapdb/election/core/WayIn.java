// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import io.tapdb.election.config.HostPort;
import java.util.function.Predicate;

/**
 * Whether the others can connect to this member, which they must to fetch its entries.
 *
 * <p>Every member sends heartbeats over a connection that it has opened, and fetches over the same
 * one. So a member that answers heartbeats but sends none is <em>shut out</em>. There is no way in
 * if a voter with data is shut out, and the rest are no write majority. Members that are merely
 * down never lead to that verdict.
 */
record WayIn(CoreState core) {
  /** After a pause or a partition, the first answers may overtake the heartbeat of the other. */
  private static final int ANSWERS_AS_PROOF = 3;

  /** Whether a primary has to step down. If some connect, the others get time to chain. */
  boolean isLost() {
    if (!isMissing()) {
      return false;
    }
    boolean mayChain = core.config().settings().chainingAllowed() && fetchers(this::isShutOut) > 0;
    long limit = (mayChain ? 2 : 1) * core.electionTimeout();
    return isClosedBy(
        peer -> peer.oneWayMillis() >= limit && peer.oneWayAnswers() >= ANSWERS_AS_PROOF);
  }

  /** Whether this member must not run for election. */
  boolean isMissing() {
    return isClosedBy(this::isShutOut);
  }

  /** Whether it must not take over. That is never urgent, so silence is reason enough. */
  boolean isInDoubt() {
    return isClosedBy(peer -> peer.isUp() && !hasConnectedLately(peer));
  }

  /**
   * Heartbeats are at most half an election timeout apart. The limit is less than a whole one, so
   * that a member knows the verdict before its own timeout ends.
   */
  boolean isShutOut(Peer peer) {
    return peer.oneWayMillis() > core.electionTimeout() * 3 / 4;
  }

  /** For a primary, a member that fetches through others has connected when one of those has. */
  void followChain(Peer peer) {
    Peer source = sourceOf(peer);
    for (int hops = 0; source != null && hops < core.peers.all().size(); hops++) {
      peer.connected(source.connectedAt());
      source = sourceOf(source);
    }
  }

  private Peer sourceOf(Peer peer) {
    return HostPort.parse(peer.standing().syncSource())
        .flatMap(core.config()::byHost)
        .map(source -> core.peers.get(source.id()))
        .orElse(null);
  }

  private boolean isClosedBy(Predicate<Peer> isOut) {
    if (core.self() == null || core.isArbiter()) {
      return false;
    }
    for (Peer peer : core.peers.all()) {
      if (peer.member().isDataVoter() && isOut.test(peer)) {
        return 1 + fetchers(isOut) < core.config().writeMajority();
      }
    }
    return false;
  }

  private long fetchers(Predicate<Peer> isOut) {
    return core.peers.all().stream()
        .filter(peer -> peer.member().isDataVoter())
        .filter(peer -> peer.isUp() ? !isOut.test(peer) : hasConnectedLately(peer))
        .count();
  }

  private boolean hasConnectedLately(Peer peer) {
    return peer.connectedAt() > core.now() - core.electionTimeout();
  }
}

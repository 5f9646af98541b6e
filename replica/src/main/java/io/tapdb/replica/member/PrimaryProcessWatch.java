// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.member;

import io.tapdb.election.config.HostPort;
import io.tapdb.election.core.Event;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.port.SetView;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Detects that the process of the primary is gone: a connection to it ended without a goodbye, and
 * two new connections in a row were refused.
 */
record PrimaryProcessWatch(Peers peers, Supplier<SetView> view, Consumer<Event> events) {
  private static final long PROBE_MILLIS = 1000;

  void begin() {
    peers.onLost(this::lost);
  }

  private void lost(HostPort host) {
    SetView now = view.get();
    // If the core already considers the primary down, there is none here.
    int leader = now.core().role().leaderId();
    boolean isLeader =
        now.config()
            .flatMap(config -> config.byId(leader))
            .filter(member -> member.host().equals(host))
            .isPresent();
    if (!isLeader || now.core().selfId() == leader) {
      return;
    }
    long term = now.term();
    peers.probe(
        host,
        PROBE_MILLIS,
        probe -> {
          if (probe == Peers.Probe.REFUSED) {
            events.accept(new Event.EvidenceOfDeath(term, leader));
          }
        });
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.peer.PeerStream;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.peer.StreamListener;
import java.util.Set;
import java.util.function.Consumer;

/** Nodes of another set, with which there are calls but no streams and no lasting connections. */
public abstract class CallsOnly implements Peers {
  @Override
  public final PeerStream open(HostPort to, Doc opening, StreamListener listener) {
    return NONE.open(to, opening, listener);
  }

  @Override
  public final void probe(HostPort to, long timeoutMillis, Consumer<Probe> result) {
    result.accept(Probe.UNKNOWN);
  }

  @Override
  public final void onLost(Consumer<HostPort> listener) {
    // nothing is concluded from a lost connection to another set
  }

  @Override
  public final void retain(Set<HostPort> members) {
    // connections are opened by calls, and close when they are idle
  }
}

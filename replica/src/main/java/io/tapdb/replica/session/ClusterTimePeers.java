// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.session;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.peer.PeerStream;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.peer.StreamListener;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Gossips the cluster time with other members in every command and reply, so that a time that one
 * client knows also reaches members that this client never contacts. Adds nothing as long as no
 * cluster time is used.
 */
public record ClusterTimePeers(Peers peers, ClusterClock clock) implements Peers {
  @Override
  public void call(HostPort to, Doc command, long timeoutMillis, ReplyListener listener) {
    Doc reported = clock.forMessage();
    if (reported.isEmpty() || command.has(ClusterClock.FIELD)) {
      peers.call(to, command, timeoutMillis, listener);
      return;
    }
    Doc telling =
        new DocWriter(command.length() + reported.length())
            .copyAll(command)
            .copyAll(reported)
            .build();
    peers.call(to, telling, timeoutMillis, new Hearing(listener));
  }

  /** Takes the cluster time from a reply before the reply is passed on. */
  private final class Hearing implements ReplyListener {
    private final ReplyListener listener;

    Hearing(ReplyListener listener) {
      this.listener = listener;
    }

    @Override
    public void replied(Doc reply) {
      Value time = reply.get(ClusterClock.FIELD);
      Value reported = time.isDocument() ? time.doc().get("clusterTime") : Value.MISSING;
      if (reported.type() == BsonTypes.TIMESTAMP) {
        clock.advance(reported.int64());
      }
      listener.replied(reply);
    }

    @Override
    public void failed(String reason) {
      listener.failed(reason);
    }
  }

  @Override
  public PeerStream open(HostPort to, Doc opening, StreamListener listener) {
    return peers.open(to, opening, listener);
  }

  @Override
  public void probe(HostPort to, long timeoutMillis, Consumer<Probe> result) {
    peers.probe(to, timeoutMillis, result);
  }

  @Override
  public void onLost(Consumer<HostPort> listener) {
    peers.onLost(listener);
  }

  @Override
  public void retain(Set<HostPort> members) {
    peers.retain(members);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.session;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.peer.Line;
import io.tapdb.replica.peer.PeerStream;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.peer.StreamListener;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Gossips the cluster time with other members in every command and reply, so that a time that one
 * client knows also reaches members that this client never contacts. Adds nothing as long as no
 * cluster time is used.
 */
public record ClusterTimePeers(Peers peers, ClusterClock clock) implements Peers {
  @Override
  public void call(HostPort to, Doc command, long timeoutMillis, ReplyListener listener) {
    gossip(command, listener, (told, heard) -> peers.call(to, told, timeoutMillis, heard));
  }

  @Override
  public void callUrgently(HostPort to, Doc command, long timeoutMillis, ReplyListener listener) {
    gossip(command, listener, (told, heard) -> peers.callUrgently(to, told, timeoutMillis, heard));
  }

  @Override
  public Optional<Line> line(HostPort to) {
    return peers.line(to);
  }

  private void gossip(Doc command, ReplyListener listener, BiConsumer<Doc, ReplyListener> send) {
    Doc reported = clock.forMessage();
    if (reported.isEmpty() || command.has(ClusterClock.FIELD)) {
      send.accept(command, listener);
      return;
    }
    Doc telling =
        new DocWriter(command.length() + reported.length())
            .copyAll(command)
            .copyAll(reported)
            .build();
    send.accept(telling, new Hearing(listener));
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

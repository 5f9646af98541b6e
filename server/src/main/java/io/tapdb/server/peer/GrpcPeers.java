// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.peer.Line;
import io.tapdb.replica.peer.PeerStream;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.peer.StreamListener;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** The other members over gRPC: a {@link MemberLink} to each. */
final class GrpcPeers implements Peers, AutoCloseable {
  private final PeerContext context;
  private final Map<HostPort, MemberLink> links = new ConcurrentHashMap<>();
  private final LostListeners lost;

  /** No connections yet. */
  GrpcPeers(
      PeerThreads threads,
      Names names,
      Partition partition,
      Sender.Naming naming,
      PeerContext.Guard guard) {
    this.lost = new LostListeners();
    this.context = new PeerContext(threads, names, partition, naming, guard, lost);
  }

  /** Sets the listener for lost connections. */
  private static final class LostListeners implements Consumer<HostPort> {
    private volatile Consumer<HostPort> listener = member -> {};

    @Override
    public void accept(HostPort member) {
      listener.accept(member);
    }
  }

  PeerContext context() {
    return context;
  }

  private MemberLink link(HostPort member) {
    return links.computeIfAbsent(member, any -> new MemberLink(member, context));
  }

  @Override
  public void call(HostPort to, Doc command, long timeoutMillis, ReplyListener listener) {
    call(
        to,
        command,
        timeoutMillis,
        Awaited.by(listener),
        listener::replied,
        why -> listener.failed(why.reason()));
  }

  @Override
  public void callUrgently(HostPort to, Doc command, long timeoutMillis, ReplyListener listener) {
    link(to)
        .callUrgently(
            command, timeoutMillis, listener::replied, why -> listener.failed(why.reason()));
  }

  @Override
  public Optional<Line> line(HostPort to) {
    return Optional.ofNullable(links.get(to)).flatMap(MemberLink::line);
  }

  /** A call for a caller that decides by the kind of a failure. */
  void call(
      HostPort to,
      Doc command,
      long timeoutMillis,
      Awaited awaited,
      Consumer<Doc> replied,
      Consumer<CallFailure> failed) {
    link(to).call(command, timeoutMillis, awaited, replied, failed);
  }

  @Override
  public PeerStream open(HostPort to, Doc opening, StreamListener listener) {
    return link(to).open(opening, listener);
  }

  @Override
  public void probe(HostPort to, long timeoutMillis, Consumer<Probe> result) {
    if (context.partition().isCutOff(to)) {
      context.threads().later(timeoutMillis, () -> result.accept(Probe.UNKNOWN));
    } else {
      new PortProbe(to, context, timeoutMillis, result).start();
    }
  }

  @Override
  public void onLost(Consumer<HostPort> listener) {
    lost.listener = listener;
  }

  @Override
  public void retain(Set<HostPort> members) {
    links.forEach(
        (member, link) -> {
          if (!members.contains(member) && links.remove(member, link)) {
            link.retire();
          }
        });
    members.forEach(member -> link(member).keep());
  }

  void reconnect(HostPort member) {
    MemberLink link = links.get(member);
    if (link != null) {
      link.reconnect();
    }
  }

  /** Closes every connection, so that it is opened again. */
  void reconnect() {
    links.values().forEach(MemberLink::reconnect);
  }

  @Override
  public void close() {
    links.values().forEach(MemberLink::close);
  }
}

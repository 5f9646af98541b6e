// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.peer.Line;
import io.tapdb.replica.peer.OtherSets;
import io.tapdb.replica.peer.Peers;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The connections of a node to other sets. They have threads of their own, started by the first
 * call, so that large copies do not delay heartbeats. Thread-safe.
 */
public final class LinkNetwork implements OtherSets, AutoCloseable {
  private final Supplier<RemotePeers.Network> starting;
  private final Ways ways;
  private final Map<Route, RemotePeers> open = new HashMap<>();
  private RemotePeers.Network network;
  private boolean closed;

  /**
   * How to connect.
   *
   * @param login null for none
   */
  public record Way(RemoteLogin login, RemoteTls tls) {}

  /** Knows the stored credentials. */
  @FunctionalInterface
  public interface Ways {
    /** The ways of a node that must not connect to other sets. */
    Ways NONE =
        route -> {
          throw new TapdbException(ErrorCode.ILLEGAL_OPERATION, "this node reaches no other set");
        };

    /**
     * The way for a route.
     *
     * @throws TapdbException if there is no such credential
     */
    Way of(Route route);
  }

  LinkNetwork(Supplier<RemotePeers.Network> starting, Ways ways) {
    this.starting = starting;
    this.ways = ways;
  }

  /** The route is looked up for each call, because credentials change while links run. */
  @Override
  public Peers by(Route route) {
    return new CallsOnly() {
      @Override
      public void call(HostPort to, Doc command, long timeoutMillis, ReplyListener listener) {
        Peers peers;
        try {
          peers = peers(route);
        } catch (TapdbException unknown) {
          listener.replied(
              RemotePeers.error(ErrorCode.AUTHENTICATION_FAILED, unknown.getMessage()));
          return;
        }
        peers.call(to, command, timeoutMillis, listener);
      }

      @Override
      public Optional<Line> line(HostPort to) {
        return opened(route).flatMap(peers -> peers.line(to));
      }
    };
  }

  private synchronized Optional<Peers> opened(Route route) {
    return Optional.ofNullable(open.get(route));
  }

  private synchronized Peers peers(Route route) {
    if (closed) {
      return Peers.NONE;
    }
    if (network == null) {
      network = starting.get();
    }
    return open.computeIfAbsent(
        route,
        any -> {
          Way way = ways.of(route);
          return new RemotePeers(network, way.login(), way.tls(), () -> {});
        });
  }

  /** Ends all connections; the next calls open new ones, with the credentials as they are then. */
  public synchronized void reconnect() {
    open.values().forEach(RemotePeers::close);
    open.clear();
  }

  @Override
  public synchronized void close() {
    closed = true;
    reconnect();
    if (network != null) {
      network.threads().close();
    }
  }
}

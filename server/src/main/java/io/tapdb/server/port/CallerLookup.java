// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerCall;
import io.grpc.ServerTransportFilter;
import java.net.SocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Lets gRPC's calls find the {@link Caller} of their socket. */
public final class CallerLookup extends ServerTransportFilter {
  private static final Attributes.Key<Caller> KEY = Attributes.Key.create("caller");

  private final Map<List<SocketAddress>, Caller> callers = new ConcurrentHashMap<>();

  /** Remembers a socket that gRPC takes over, until it is closed. */
  public void add(io.netty.channel.Channel socket) {
    List<SocketAddress> ends = Arrays.asList(socket.remoteAddress(), socket.localAddress());
    Caller caller = Caller.of(socket);
    callers.put(ends, caller);
    socket.closeFuture().addListener(closed -> callers.remove(ends, caller));
  }

  @Override
  public Attributes transportReady(Attributes transport) {
    Caller caller =
        callers.get(
            Arrays.asList(
                transport.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR),
                transport.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR)));
    return caller == null ? transport : transport.toBuilder().set(KEY, caller).build();
  }

  /** Who makes a call; null if the socket was closed before its first call. */
  public static Caller of(ServerCall<?, ?> call) {
    return call.getAttributes().get(KEY);
  }
}

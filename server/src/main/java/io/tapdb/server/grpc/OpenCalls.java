// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import io.netty.channel.Channel;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Stream;
import io.tapdb.server.port.Caller;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits the calls of all sockets together, since even an idle one takes two kilobytes. The first
 * few of a socket do not count, so a client that leaks calls locks nobody out. Thread-safe.
 */
final class OpenCalls {
  static final int FREE_CALLS = 4;

  private final int limit;
  private final AtomicInteger counted = new AtomicInteger();
  private final Map<Caller, Http2Connection> sockets = new ConcurrentHashMap<>();

  OpenCalls(int limit) {
    this.limit = limit;
  }

  int limit() {
    return limit;
  }

  /** Begins to count the calls of a socket that gRPC serves. */
  void follow(Channel socket, Caller caller) {
    Http2Connection connection = socket.pipeline().get(Http2ConnectionHandler.class).connection();
    sockets.put(caller, connection);
    socket.closeFuture().addListener(closed -> sockets.remove(caller));
    connection.addListener(
        new Http2ConnectionAdapter() {
          private int open;
          private boolean closes;

          @Override
          public void onStreamActive(Http2Stream stream) {
            // a refused call stays until its client ends it
            if (++open > FREE_CALLS && counted.incrementAndGet() > 2 * limit && mayClose()) {
              closes = true;
              caller.closeSoon();
            }
          }

          private boolean mayClose() {
            return !closes && !caller.memory().isOfMember();
          }

          @Override
          public void onStreamClosed(Http2Stream stream) {
            if (open-- > FREE_CALLS) {
              counted.decrementAndGet();
            }
          }
        });
  }

  /** Whether the call that has just begun is one too many; asked on the socket's event loop. */
  boolean refuses(Caller caller) {
    Http2Connection connection = counted.get() > limit ? sockets.get(caller) : null;
    return connection != null && connection.numActiveStreams() > FREE_CALLS;
  }
}

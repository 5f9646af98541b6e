// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.tapdb.election.config.HostPort;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * One connection to a member. It is opened before it is needed and reopened soon after it breaks,
 * so that a restarted member is found within a second, even if its name has a new address.
 */
final class MemberChannel implements AutoCloseable {
  /** Larger than any message, with its framing. */
  static final int MESSAGE_BYTES = 64 << 20;

  /**
   * Twice what the oplog or a copy may have in flight, since credit returns when half is used. It
   * is fixed: to tune it, gRPC would answer every message with a ping.
   */
  private static final int WINDOW_BYTES = 64 << 20;

  private static final int MIN_READ_BYTES = 64;
  private static final int FIRST_READ_BYTES = 2 << 10;
  private static final int MAX_READ_BYTES = 512 << 10;
  private static final int CONNECT_MILLIS = 2000;
  private static final long FIRST_PAUSE_MILLIS = 100;
  private static final long LONGEST_PAUSE_MILLIS = 1000;

  /** So many pauses in a row are more than a restart or a busy machine needs. */
  private static final int LASTING_PAUSES = 8;

  private final HostPort member;
  private final PeerContext context;
  private final LineMeter meter;
  private final Runnable moved;
  private final ManagedChannel channel;
  private final AtomicBoolean skipsLogin = new AtomicBoolean();
  private final Set<SocketChannel> sockets = ConcurrentHashMap.newKeySet();
  private volatile Runnable whenUnreachable;
  private volatile boolean closed;
  private long pauseMillis = FIRST_PAUSE_MILLIS;
  private int failures;

  /**
   * Not connected yet.
   *
   * @param moved runs on the event loop when more than pings has arrived
   */
  MemberChannel(HostPort member, PeerContext context, LineMeter meter, Runnable moved) {
    this.member = member;
    this.context = context;
    this.meter = meter;
    this.moved = moved;
    this.channel =
        MemberResolver.channelTo(member, context.names())
            // TLS is up to OutgoingLogin, because it can be switched on while the node runs
            .usePlaintext()
            .eventLoopGroup(context.threads().loop())
            .channelFactory(this::newSocket, InetSocketAddress.class)
            .executor(context.threads().listeners())
            .offloadExecutor(context.threads().waiting())
            .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
            .withOption(
                ChannelOption.RECVBUF_ALLOCATOR,
                new AdaptiveRecvByteBufAllocator(MIN_READ_BYTES, FIRST_READ_BYTES, MAX_READ_BYTES))
            .maxInboundMessageSize(MESSAGE_BYTES)
            .flowControlWindow(WINDOW_BYTES)
            // members connect directly, never through a proxy set up for clients
            .proxyDetector(address -> null)
            // the caller deals with a failed call
            .disableRetry()
            .keepAliveTime(10, TimeUnit.SECONDS)
            .keepAliveTimeout(5, TimeUnit.SECONDS)
            .keepAliveWithoutCalls(true)
            .intercept(context.naming())
            .build();
  }

  private SocketChannel newSocket() {
    SocketChannel socket = new NioSocketChannel();
    socket
        .pipeline()
        .addLast(
            new Handshake(),
            new LongReads(moved),
            new OutgoingLogin(member, context, skipsLogin),
            new LargeFrames(),
            new Receipts(meter.receipts()));
    sockets.add(socket);
    socket.closeFuture().addListener(ended -> sockets.remove(socket));
    return socket;
  }

  /** Breaks the connection, which is then opened again like any that breaks. */
  void reconnect() {
    context
        .threads()
        .loop()
        .execute(
            () ->
                sockets.stream()
                    .filter(SocketChannel::isActive)
                    .forEach(socket -> socket.unsafe().close(socket.unsafe().voidPromise())));
  }

  /** TCP's handshake takes one round trip, which is all that is known of a line to another set. */
  private final class Handshake extends ChannelOutboundHandlerAdapter {
    @Override
    public void connect(
        ChannelHandlerContext socket, SocketAddress to, SocketAddress from, ChannelPromise done) {
      long begun = System.nanoTime();
      done.addListener(
          ended -> {
            if (ended.isSuccess()) {
              meter.roundTrip(System.nanoTime() - begun);
            }
          });
      var unused = socket.connect(to, from, done);
    }
  }

  /** For a call or a stream. */
  ManagedChannel use() {
    if (whenUnreachable == null) {
      // the operator may have repaired what made the last call fail
      channel.resetConnectBackoff();
    }
    return channel;
  }

  /**
   * Connects now and stays connected.
   *
   * @param unreachable runs now and then while the attempts to connect keep failing
   */
  void keep(Runnable unreachable) {
    whenUnreachable = unreachable;
    context.threads().soon(this::reconnectWhenBroken);
  }

  /** Follows the state of the channel, and reconnects it when it breaks. */
  private void reconnectWhenBroken() {
    if (closed) {
      return;
    }
    ConnectivityState state = channel.getState(true);
    if (state == ConnectivityState.READY) {
      pauseMillis = FIRST_PAUSE_MILLIS;
      failures = 0;
      channel.notifyWhenStateChanged(
          state, () -> context.threads().guarded(this::reconnectWhenBroken));
      return;
    }
    if (state == ConnectivityState.TRANSIENT_FAILURE && ++failures % LASTING_PAUSES == 0) {
      whenUnreachable.run();
    }
    // gRPC's own backoff grows to minutes; this also resolves the name again
    channel.resetConnectBackoff();
    context.threads().later(pauseMillis, this::reconnectWhenBroken);
    pauseMillis = Math.min(2 * pauseMillis, LONGEST_PAUSE_MILLIS);
  }

  /** Closes the connection; running calls get a moment to end. */
  void retire() {
    closed = true;
    channel.shutdown();
    context.threads().later(LONGEST_PAUSE_MILLIS, channel::shutdownNow);
  }

  @Override
  public void close() {
    closed = true;
    channel.shutdownNow();
  }
}

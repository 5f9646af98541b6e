// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.wire;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.tapdb.driver.TapNetworkException;
import io.tapdb.proto.silence.Silence;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The connection to one server: a gRPC channel with a few streams that carry all commands.
 *
 * <p>A call goes to the least busy stream, so a slow stream does not delay the rest. {@code hello}
 * has a stream of its own, which keeps working while the others are interrupted, and never logs in.
 */
public final class ServerLink implements AutoCloseable {
  /** The maximum message size of the protocol, with room for gRPC's framing. */
  private static final int MAX_REPLY_BYTES = 48_000_000 + (64 << 10);

  /** Maximum number of running checks; an abandoned one counts until it is answered. */
  private static final int HELLOS_IN_FLIGHT = 64;

  private static final int KEEP_ALIVE_SECONDS = 30;
  private static final int KEEP_ALIVE_TIMEOUT_SECONDS = 10;

  private final HostAddress host;
  private final LinkListener listener;
  private final MethodDescriptor<SentMessage, Reply> method = SessionMethod.on(this);
  private final Silence silence = new Silence(System::nanoTime);
  private final ManagedChannel channel;
  private final SessionStream[] streams;
  private final SessionStream hellos;

  /** Why the server accepts no calls now, or null if it does. */
  private volatile TapNetworkException outage;

  private ServerLink(HostAddress host, LinkSettings settings, LinkListener listener) {
    this.host = host;
    this.listener = listener;
    // gRPC's own retries would keep copies of all messages; the dispatcher knows what can be
    // retried
    this.channel =
        channelTo(host, settings)
            .directExecutor()
            .disableRetry()
            .disableServiceConfigLookUp()
            .proxyDetector(target -> null)
            .maxInboundMessageSize(MAX_REPLY_BYTES)
            .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, settings.connectTimeoutMillis())
            .withOption(ChannelOption.TCP_NODELAY, true)
            .withOption(ChannelOption.RECVBUF_ALLOCATOR, new NotedReads(silence))
            // without keepalive, a silent server would block its callers for ever
            .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
            .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
            .build();
    this.streams = new SessionStream[settings.sessions()];
    for (int i = 0; i < streams.length; i++) {
      streams[i] = new SessionStream(this, settings, listener);
    }
    LinkSettings ofHellos =
        new LinkSettings(1, HELLOS_IN_FLIGHT, HELLOS_IN_FLIGHT, settings.connectTimeoutMillis());
    this.hellos = new SessionStream(this, ofHellos, HelloListener.INSTANCE);
  }

  private static NettyChannelBuilder channelTo(HostAddress host, LinkSettings settings) {
    NettyChannelBuilder builder = HostResolver.channelTo(host);
    return settings.tls() == null ? builder.usePlaintext() : builder.sslContext(settings.tls());
  }

  /** A link that connects on first use. */
  public static ServerLink to(HostAddress host, LinkSettings settings, LinkListener listener) {
    return new ServerLink(host, settings, listener);
  }

  /** The server's address. */
  public HostAddress host() {
    return host;
  }

  /** Since when no byte has come from the server, which also sends some while it takes many. */
  public Silence silence() {
    return silence;
  }

  ManagedChannel channel() {
    return channel;
  }

  /** The gRPC channel of its streams. */
  MethodDescriptor<SentMessage, Reply> method() {
    return method;
  }

  LinkListener listener() {
    return listener;
  }

  /** Sends a call, now or as soon as the limits allow. */
  public void submit(PendingCall<?> call) {
    int first = (int) Thread.currentThread().threadId() % streams.length;
    SessionStream best = streams[first];
    for (int i = 1; i < streams.length; i++) {
      SessionStream other = streams[(first + i) % streams.length];
      if (other.load() < best.load()) {
        best = other;
      }
    }
    best.submit(call);
  }

  /** Sends {@code hello}. */
  public void ask(PendingCall<?> call) {
    hellos.submit(call);
  }

  /** Number of waiting and running calls. */
  public int load() {
    int all = 0;
    for (SessionStream stream : streams) {
      all += stream.load();
    }
    return all;
  }

  /** Why the server accepts no calls now, or null if it does. */
  TapNetworkException outage(SessionStream stream) {
    return stream == hellos ? null : outage;
  }

  /**
   * Fails the running calls, and passes new ones back to the listener until the server has {@link
   * #recovered}.
   */
  public void interrupt(TapNetworkException reason) {
    outage = reason;
    for (SessionStream stream : streams) {
      stream.interrupt(reason);
    }
  }

  /** Lets the next {@code hello} use a new stream. */
  public void interruptHellos(TapNetworkException reason) {
    hellos.interrupt(reason);
  }

  /** Accepts calls again. */
  public void recovered() {
    if (outage != null) {
      outage = null;
    }
  }

  /** Fails the running calls for good, because the server is no longer part of the topology. */
  public void retire(TapNetworkException reason) {
    interrupt(reason);
    hellos.close();
    channel.shutdown();
  }

  /** Iterates over waiting and running calls. */
  public void forEach(Consumer<PendingCall<?>> viewer) {
    for (SessionStream stream : streams) {
      stream.forEach(viewer);
    }
  }

  /**
   * Whether the last connection attempt failed. Calls sent now fail for the same reason, even while
   * the next attempt is running.
   */
  public boolean isFailing() {
    return channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE;
  }

  /** Skips gRPC's backoff: a delayed connection attempt starts now. */
  public void retryNow() {
    channel.resetConnectBackoff();
  }

  /** Fails all calls and closes the connection. */
  @Override
  public void close() {
    for (SessionStream stream : streams) {
      stream.close();
    }
    hellos.close();
    channel.shutdownNow();
  }
}

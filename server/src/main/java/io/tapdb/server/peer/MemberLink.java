// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.grpc.CallOptions;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.tapdb.document.bson.BsonCheck;
import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import io.tapdb.proto.v1.PeerReply;
import io.tapdb.proto.v1.PeerRequest;
import io.tapdb.proto.v1.ReplicationGrpc;
import io.tapdb.proto.v1.ReplicationGrpc.ReplicationStub;
import io.tapdb.replica.peer.PeerStream;
import io.tapdb.replica.peer.StreamListener;
import io.tapdb.server.port.MessageBytes;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * The connection to one member. It is opened before it is needed and reopened soon after it breaks,
 * so that a restarted member is found within a second, even if its name has a new address. A member
 * that cannot be reached, for whatever reason, counts as one that does not answer.
 */
final class MemberLink implements AutoCloseable {
  /** Larger than any message, with its framing. */
  private static final int MESSAGE_BYTES = 64 << 20;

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
  private static final int NESTING = 200;

  private final HostPort member;
  private final PeerContext context;
  private final ManagedChannel channel;
  private final ReplicationStub stub;
  private final MethodDescriptor<PeerRequest, PeerReply> callMethod;
  private final AtomicBoolean kept = new AtomicBoolean();
  private final AtomicBoolean skipsLogin = new AtomicBoolean();
  private final Set<SocketChannel> sockets = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /** Detects the death of the member's process; null until the link is kept connected. */
  private volatile Watch processWatch;

  private long pauseMillis = FIRST_PAUSE_MILLIS;

  MemberLink(HostPort member, PeerContext context) {
    this.member = member;
    this.context = context;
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
    this.stub = ReplicationGrpc.newStub(channel);
    this.callMethod = BytesMarshaller.call(context.threads().replyGate());
  }

  private SocketChannel newSocket() {
    SocketChannel socket = new NioSocketChannel();
    socket.pipeline().addLast(new OutgoingLogin(member, context, skipsLogin), new LargeFrames());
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

  /** Connects now and stays connected. */
  void keep() {
    if (kept.compareAndSet(false, true)) {
      processWatch = new Watch(member, context, stub.withWaitForReady());
      processWatch.open();
      context.threads().soon(this::reconnectWhenBroken);
    }
  }

  /** Follows the state of the channel, and reconnects it when it breaks. */
  private void reconnectWhenBroken() {
    if (closed) {
      return;
    }
    ConnectivityState state = channel.getState(true);
    if (state == ConnectivityState.READY) {
      pauseMillis = FIRST_PAUSE_MILLIS;
      channel.notifyWhenStateChanged(
          state, () -> context.threads().guarded(this::reconnectWhenBroken));
      return;
    }
    // gRPC's own backoff grows to minutes; this also resolves the name again
    channel.resetConnectBackoff();
    context.threads().later(pauseMillis, this::reconnectWhenBroken);
    pauseMillis = Math.min(2 * pauseMillis, LONGEST_PAUSE_MILLIS);
  }

  void call(Doc command, long timeoutMillis, Consumer<Doc> replied, Consumer<CallFailure> failed) {
    Deadline deadline = new Deadline(timeoutMillis, replied, failed);
    if (context.partition().isCutOff(member)) {
      deadline.fail();
      return;
    }
    if (!kept.get()) {
      // the operator may have repaired what made the last call fail
      channel.resetConnectBackoff();
    }
    CallOptions options =
        stub.getCallOptions().withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS);
    ClientCalls.asyncUnaryCall(
        channel.newCall(callMethod, options),
        PeerRequest.newBuilder().setCommand(MessageBytes.wrap(command)).build(),
        deadline);
  }

  /** Completes with the outcome of a call, or fails at the timeout. */
  private final class Deadline implements StreamObserver<PeerReply> {
    private final long endNanos;
    private final Consumer<Doc> replied;
    private final Consumer<CallFailure> failed;
    private boolean done;

    Deadline(long timeoutMillis, Consumer<Doc> replied, Consumer<CallFailure> failed) {
      this.endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
      this.replied = replied;
      this.failed = failed;
    }

    /** Fails at the timeout, never earlier. */
    void fail() {
      long left = TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime());
      context
          .threads()
          .later(
              Math.max(0, left),
              () -> failed.accept(CallFailure.other("no answer from " + member + " in time")));
    }

    @Override
    public void onNext(PeerReply reply) {
      done = true;
      if (context.partition().isCutOff(member)) {
        fail();
        return;
      }
      byte[] bytes = MessageBytes.unwrap(reply.getReply());
      String problem = BsonCheck.problem(bytes, 0, bytes.length, NESTING);
      context
          .threads()
          .guarded(
              () -> {
                if (problem == null) {
                  replied.accept(new Doc(bytes));
                } else {
                  failed.accept(
                      CallFailure.other("the reply of " + member + " is damaged: " + problem));
                }
              });
    }

    @Override
    public void onError(Throwable broken) {
      if (done) {
        return;
      }
      if (context.partition().isCutOff(member)) {
        fail();
      } else {
        context.threads().guarded(() -> failed.accept(CallFailure.of(broken)));
      }
    }

    @Override
    public void onCompleted() {
      // the reply came first
    }
  }

  PeerStream open(Doc opening, StreamListener listener) {
    OutgoingStream stream = new OutgoingStream(member, context, listener);
    // listeners hand work to their own threads, so another hop here would only cost time
    CallOptions options = stub.getCallOptions().withExecutor(Runnable::run);
    var unused =
        ClientCalls.asyncBidiStreamingCall(channel.newCall(BytesMarshaller.OPEN, options), stream);
    stream.send(opening.toByteArray());
    return stream;
  }

  /** Closes the connection; running calls get a moment to end. */
  void retire() {
    stop();
    channel.shutdown();
    context.threads().later(LONGEST_PAUSE_MILLIS, channel::shutdownNow);
  }

  private void stop() {
    closed = true;
    Watch open = processWatch;
    if (open != null) {
      open.close();
    }
  }

  @Override
  public void close() {
    stop();
    channel.shutdownNow();
  }
}

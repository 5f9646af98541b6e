// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import com.google.protobuf.ByteString;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.BsonCheck;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.proto.v1.PeerMessage;
import io.tapdb.proto.v1.PeerReply;
import io.tapdb.proto.v1.PeerRequest;
import io.tapdb.proto.v1.ReplicationGrpc;
import io.tapdb.proto.v1.WatchReply;
import io.tapdb.proto.v1.WatchRequest;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.peer.StreamAcceptor;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.Dispatcher;
import io.tapdb.replica.port.ReplySink;
import io.tapdb.replica.port.RunningOperation;
import io.tapdb.server.port.Caller;
import io.tapdb.server.port.MessageBytes;
import io.tapdb.server.port.PortListener;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** The service that this node offers to the other members of its set, to links and tools. */
public final class ReplicationService extends ReplicationGrpc.ReplicationImplBase {
  private static final String DATABASE = "admin";
  private static final int NESTING = 200;

  private final PeerContext context;
  private final Dispatcher dispatcher;
  private final StreamAcceptor acceptor;
  private final AtomicLong connectionIds;
  private final Set<ServerCallStreamObserver<WatchReply>> watches = ConcurrentHashMap.newKeySet();
  private volatile boolean leaving;

  ReplicationService(
      PeerContext context,
      Dispatcher dispatcher,
      StreamAcceptor acceptor,
      AtomicLong connectionIds) {
    this.context = context;
    this.dispatcher = dispatcher;
    this.acceptor = acceptor;
    this.connectionIds = connectionIds;
  }

  /** The service definition for the gRPC server. */
  public ServerServiceDefinition definition() {
    return ServerInterceptors.intercept(
        this,
        new Preface.Sending(),
        new Sender.Reading(context.packing()),
        new MembersOnly(context));
  }

  /** Serves the login with which a member begins a connection; see {@link PortListener.Members}. */
  public void logIn(io.netty.channel.Channel socket, Runnable toGrpc) {
    long id = connectionIds.incrementAndGet();
    socket.pipeline().addLast(new IncomingLogin(dispatcher, Caller.of(socket), id, toGrpc));
  }

  @Override
  public void call(PeerRequest request, StreamObserver<PeerReply> observer) {
    ServerCallStreamObserver<PeerReply> out = (ServerCallStreamObserver<PeerReply>) observer;
    Sender sender = Sender.current();
    Answer answer = new Answer(sender, out);
    out.setOnCancelHandler(answer::cancel);
    if (context.partition().isCutOff(sender)) {
      return;
    }
    byte[] command = MessageBytes.unwrap(request.getCommand());
    answer.running = dispatcher.dispatch(connection(sender), database(command), command, answer);
  }

  private Connection connection(Sender sender) {
    if (sender.user() != null) {
      return sender.user();
    }
    Connection connection = new Connection(connectionIds.incrementAndGet(), sender.text());
    connection.serverName(sender.serverName());
    if (sender.isMember()) {
      connection.identity(Identity.MEMBER);
    }
    return connection;
  }

  /** The database that a tool names; the dispatcher refuses a command that is damaged. */
  private static String database(byte[] command) {
    boolean sound = BsonCheck.problem(command, 0, command.length, NESTING) == null;
    Value named = sound ? new Doc(command).get(IncomingLogin.DATABASE) : Value.MISSING;
    return named.isString() ? named.string() : DATABASE;
  }

  /** The single reply to a call. */
  private final class Answer implements ReplySink {
    private final Sender sender;
    private final ServerCallStreamObserver<PeerReply> out;
    private final Preface preface = Preface.current();
    private volatile RunningOperation running;

    Answer(Sender sender, ServerCallStreamObserver<PeerReply> out) {
      this.sender = sender;
      this.out = out;
    }

    /** The member has cancelled the call. */
    void cancel() {
      RunningOperation operation = running;
      if (operation != null) {
        operation.stop(ErrorCode.INTERRUPTED);
      }
    }

    @Override
    public void reply(Doc reply) {
      if (!out.isCancelled() && !context.partition().isCutOff(sender)) {
        ByteString plain = MessageBytes.wrap(reply);
        PeerReply.Builder sent = PeerReply.newBuilder();
        sender.pack(plain).ifPresentOrElse(sent::setPacked, () -> sent.setReply(plain));
        preface.takeFrom(reply);
        out.onNext(sent.build());
        out.onCompleted();
      }
    }

    @Override
    public void closeConnection() {
      out.onError(Status.UNAVAILABLE.asRuntimeException());
    }
  }

  @Override
  public StreamObserver<PeerMessage> open(StreamObserver<PeerMessage> observer) {
    return new IncomingStream(context, acceptor, (ServerCallStreamObserver<PeerMessage>) observer);
  }

  @Override
  public void watch(WatchRequest request, StreamObserver<WatchReply> observer) {
    ServerCallStreamObserver<WatchReply> out = (ServerCallStreamObserver<WatchReply>) observer;
    out.setOnCancelHandler(() -> watches.remove(out));
    if (leaving) {
      out.onError(Status.UNAVAILABLE.withDescription("the node shuts down").asRuntimeException());
      return;
    }
    synchronized (out) {
      out.onNext(WatchReply.getDefaultInstance());
    }
    watches.add(out);
    if (leaving) {
      goodbye(out);
    }
  }

  /** Number of members that watch this node for a crash. */
  int watchers() {
    return watches.size();
  }

  /** Tells all watching members that this node shuts down regularly. */
  public void goodbye() {
    leaving = true;
    watches.forEach(this::goodbye);
  }

  private void goodbye(ServerCallStreamObserver<WatchReply> watch) {
    if (watches.remove(watch)) {
      synchronized (watch) {
        watch.onCompleted();
      }
    }
  }
}

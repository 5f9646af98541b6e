// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.overload;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.tapdb.acceptance.overload.Manner.Protocol;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.proto.v1.RunReply;
import io.tapdb.proto.v1.RunRequest;
import io.tapdb.proto.v1.SessionReply;
import io.tapdb.proto.v1.SessionRequest;
import io.tapdb.proto.v1.TapDbGrpc;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;

/** A line that uses one of the calls of the gRPC service. */
final class GrpcLine implements Line {
  /** What a call takes from the node before its reply is asked for. */
  private static final int WINDOW_BYTES = 128 << 10;

  /** A longer reply in JSON is taken for a result, without the cost of parsing it. */
  private static final int MAX_PARSED_LENGTH = 1 << 16;

  private static final Answer CLOSED = Answer.failure(0, "closed");

  private final Protocol protocol;
  private final ManagedChannel channel;
  private final BlockingQueue<Answer> answers = new LinkedBlockingQueue<>();

  /** The calls whose next reply has not been asked for. */
  private final Queue<ClientCall<?, ?>> unasked = new ConcurrentLinkedQueue<>();

  private ClientCall<SessionRequest, SessionReply> session;
  private long sent;

  GrpcLine(int port, Protocol protocol) {
    this.protocol = protocol;
    channel =
        NettyChannelBuilder.forAddress("127.0.0.1", port)
            .usePlaintext()
            .directExecutor()
            .disableRetry()
            .flowControlWindow(WINDOW_BYTES)
            .maxInboundMessageSize(Integer.MAX_VALUE)
            .build();
  }

  @Override
  public void send(Doc command) {
    RunRequest request = request(command);
    if (protocol == Protocol.SESSION) {
      if (session == null) {
        session = start(TapDbGrpc.getSessionMethod(), SessionReply::getReply);
      }
      session.sendMessage(SessionRequest.newBuilder().setId(++sent).setRun(request).build());
      return;
    }
    ClientCall<RunRequest, RunReply> call =
        start(
            protocol == Protocol.STREAM ? TapDbGrpc.getStreamMethod() : TapDbGrpc.getRunMethod(),
            reply -> reply);
    call.sendMessage(request);
    call.halfClose();
  }

  private RunRequest request(Doc command) {
    RunRequest.Builder request = RunRequest.newBuilder().setDatabase(command.get("$db").string());
    Doc rest = command.without("$db");
    return protocol == Protocol.RUN_JSON
        ? request.setJson(Json.write(rest)).build()
        : request
            .setBson(UnsafeByteOperations.unsafeWrap(rest.bytes(), rest.offset(), rest.length()))
            .build();
  }

  private <Q, A> ClientCall<Q, A> start(
      MethodDescriptor<Q, A> method, Function<A, RunReply> unwrap) {
    ClientCall<Q, A> call = channel.newCall(method, CallOptions.DEFAULT);
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(A reply) {
            unasked.add(call);
            answers.add(answer(unwrap.apply(reply)));
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            if (!status.isOk()) {
              answers.add(answer(status));
            }
          }
        },
        new Metadata());
    unasked.add(call);
    return call;
  }

  private static Answer answer(RunReply reply) {
    if (reply.hasBson()) {
      return Answer.of(new Doc(reply.getBson().toByteArray()));
    }
    String json = reply.getJson();
    return json.length() > MAX_PARSED_LENGTH ? Answer.RESULT : Answer.of(Json.parse(json));
  }

  private static Answer answer(Status status) {
    return switch (status.getCode()) {
      case RESOURCE_EXHAUSTED -> Answer.failure(Answer.CALL_REFUSED, status.toString());
      // INTERNAL is how the library reports a connection that ends in the middle of a message
      case UNAVAILABLE, CANCELLED, INTERNAL -> CLOSED;
      default -> Answer.failure(Answer.INTERNAL_ERROR, status.toString());
    };
  }

  @Override
  public Answer receive() throws IOException {
    for (int waiting = unasked.size(); waiting > 0; waiting--) {
      unasked.remove().request(1);
    }
    try {
      Answer answer = answers.take();
      if (answer == CLOSED) {
        throw new IOException("the connection is closed");
      }
      return answer;
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IOException(stopped);
    }
  }

  @Override
  public void close() {
    answers.add(CLOSED);
    channel.shutdownNow();
  }
}

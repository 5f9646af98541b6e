// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonCheck;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.HostPort;
import io.tapdb.proto.v1.PeerReply;
import io.tapdb.proto.v1.PeerRequest;
import io.tapdb.server.port.MessageBytes;
import java.io.IOException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** One command to another node, which ends with its reply or with one failure. */
final class PeerCall implements StreamObserver<PeerReply> {
  private static final int NESTING = 200;
  private static final String NO_ANSWER = "no answer in time";

  /** A shorter request crosses any line within the limit. */
  private static final int LONG_REQUEST_BYTES = 64 << 10;

  /** Any answer will do, also a refusal. */
  private static final Doc MARKER = new DocWriter().put("ping", 1).build();

  /** What all calls to a node share. */
  record Target(HostPort member, PeerContext context, LineMeter meter) {}

  private final Target target;
  private final MemberChannel connection;
  private final PeerThreads threads;
  private final LineMeter.Tracer tracer;
  private final long begunNanos = System.nanoTime();
  private final long timeoutMillis;
  private final Consumer<Doc> replied;
  private final Consumer<CallFailure> failed;
  private final AtomicBoolean ended = new AtomicBoolean();
  private volatile ClientCall<PeerRequest, PeerReply> call;
  private volatile Future<?> timer;
  private volatile Awaited awaited = Awaited.WHOLE;

  /** Why the reply was dropped, which gRPC would report as a message that it cannot read. */
  private volatile CallFailure noRoom;

  /** Whether the call still has to find out if its reply waits behind others. */
  private boolean needsMarker = true;

  private boolean hasLongRequest;

  PeerCall(
      Target target,
      MemberChannel connection,
      long timeoutMillis,
      Consumer<Doc> replied,
      Consumer<CallFailure> failed) {
    this.target = target;
    this.connection = connection;
    this.threads = target.context().threads();
    this.tracer = target.meter().new Tracer(this::arriving);
    this.timeoutMillis = timeoutMillis;
    this.replied = replied;
    this.failed = failed;
  }

  /** Sends it with a fixed time limit. */
  void send(Doc command) {
    begin(command, CallOptions.DEFAULT.withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS));
  }

  /** Sends it with a limit that counts only the time in which no bytes move. */
  void transfer(Doc command, Awaited by) {
    awaited = by;
    hasLongRequest = command.length() >= LONG_REQUEST_BYTES;
    CallOptions options =
        CallOptions.DEFAULT
            .withStreamTracerFactory(tracer.factory())
            .withStreamTracerFactory(new Preface.Receiving(this::pass));
    if (begin(command, options)) {
      lookAfter(TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
    }
  }

  private void pass(Doc preface) {
    if (!ended.get() && !isCutOff()) {
      threads.guarded(() -> awaited.begun().accept(preface));
    }
  }

  private void arriving() {
    if (!awaited.isWanted().getAsBoolean()) {
      threads.soon(() -> giveUp("the reply is no longer wanted"));
    }
  }

  private boolean begin(Doc command, CallOptions options) {
    if (isCutOff()) {
      failAtTimeout();
      return false;
    }
    call = connection.use().newCall(BytesMarshaller.call(this::admit), options);
    ClientCalls.asyncUnaryCall(
        call, PeerRequest.newBuilder().setCommand(MessageBytes.wrap(command)).build(), this);
    return true;
  }

  private void admit(long bytes) {
    try {
      threads.replyGate().admit(bytes, awaited.isCharged().test(bytes));
    } catch (TapdbException refusal) {
      noRoom = new CallFailure(CallFailure.Kind.OTHER, refusal.getMessage(), bytes);
      throw refusal;
    }
  }

  private void lookAfter(long nanos) {
    timer = threads.timer(nanos, this::look);
    if (ended.get()) {
      timer.cancel(false);
    }
  }

  /**
   * Bytes that arrive may belong to other replies, behind which this one may or may not wait. A
   * connection keeps its order, so a later request tells: if its answer comes first, there is none.
   */
  private void look() {
    long limit = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    long leftToSend = hasLongRequest ? target.meter().receipts().leftNanos(begunNanos, limit) : 0;
    if (leftToSend > 0) {
      // a marker would overtake the request
      lookAfter(leftToSend);
      return;
    }
    long left = target.meter().silence().leftNanos(begunNanos, limit);
    if (left <= 0) {
      giveUp(NO_ANSWER);
      return;
    }
    if (needsMarker && !tracer.hasBegun()) {
      needsMarker = false;
      PeerCall marker =
          new PeerCall(target, connection, timeoutMillis, any -> overtaken(), any -> overtaken());
      marker.needsMarker = false;
      marker.transfer(MARKER, Awaited.WHOLE);
    }
    lookAfter(left);
  }

  private void overtaken() {
    if (!tracer.hasBegun()) {
      giveUp(NO_ANSWER);
    }
  }

  private void giveUp(String reason) {
    if (end()) {
      call.cancel(reason, null);
      threads.guarded(() -> failed.accept(CallFailure.other(reason)));
    }
  }

  /** True the first time only. */
  private boolean end() {
    boolean isFirst = ended.compareAndSet(false, true);
    Future<?> running = timer;
    if (running != null) {
      running.cancel(false);
    }
    return isFirst;
  }

  private boolean isCutOff() {
    return target.context().partition().isCutOff(target.member());
  }

  /** As when messages are lost. */
  private void failAtTimeout() {
    long left = timeoutMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos);
    CallFailure silence = CallFailure.other("no answer from " + target.member() + " in time");
    threads.later(Math.max(0, left), () -> failed.accept(silence));
  }

  @Override
  public void onNext(PeerReply reply) {
    if (!end()) {
      return;
    }
    if (isCutOff()) {
      failAtTimeout();
    } else {
      threads.guarded(() -> deliver(reply));
    }
  }

  private void deliver(PeerReply reply) {
    Doc read;
    try {
      read = read(reply);
    } catch (IOException damaged) {
      String text = "the reply of " + target.member() + " is damaged: " + damaged.getMessage();
      failed.accept(CallFailure.other(text));
      return;
    } catch (TapdbException refused) {
      failed.accept(noRoom == null ? CallFailure.other(refused.getMessage()) : noRoom);
      return;
    }
    replied.accept(read);
  }

  private Doc read(PeerReply reply) throws IOException {
    byte[] bytes;
    if (reply.hasPacked()) {
      bytes = target.context().packing().unpack(reply.getPacked(), this::admit);
      target.meter().saved(bytes.length - reply.getSerializedSize());
    } else {
      bytes = MessageBytes.unwrap(reply.getReply());
    }
    String problem = BsonCheck.problem(bytes, 0, bytes.length, NESTING);
    if (problem != null) {
      throw new IOException(problem);
    }
    return new Doc(bytes);
  }

  @Override
  public void onError(Throwable broken) {
    if (!end()) {
      return;
    }
    if (isCutOff()) {
      failAtTimeout();
    } else {
      threads.guarded(() -> failed.accept(noRoom == null ? CallFailure.of(broken) : noRoom));
    }
  }

  @Override
  public void onCompleted() {
    // the reply came first
  }
}

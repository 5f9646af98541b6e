// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.tapdb.election.config.HostPort;
import io.tapdb.proto.v1.PeerMessage;
import io.tapdb.replica.peer.StreamListener;
import io.tapdb.server.port.MessageBytes;
import java.io.IOException;
import java.util.Optional;

/** A stream at the member that opened it. */
final class OutgoingStream extends StreamEnd
    implements ClientResponseObserver<PeerMessage, PeerMessage> {
  private static final long NOTICE_NANOS = 100_000_000;

  private final HostPort member;
  private final LineMeter meter;
  private final StreamListener listener;
  private Outbox outbox;
  private long heardNanos = System.nanoTime();
  private boolean isAmidMessage;

  OutgoingStream(HostPort member, PeerContext context, LineMeter meter, StreamListener listener) {
    super(context);
    this.member = member;
    this.meter = meter;
    this.listener = listener;
  }

  @Override
  public void beforeStart(ClientCallStreamObserver<PeerMessage> requests) {
    outbox = new Outbox(requests, plain -> Optional.empty());
  }

  @Override
  Outbox outbox() {
    return outbox;
  }

  @Override
  boolean isCut() {
    return context().partition().isCutOff(member);
  }

  @Override
  Status lost() {
    return Status.CANCELLED;
  }

  /** A piece of a message has arrived. Most messages are soon whole, and need no notice. */
  void arriving() {
    long now = System.nanoTime();
    if (!isAmidMessage) {
      isAmidMessage = true;
    } else if (now - heardNanos >= NOTICE_NANOS && isAccepted()) {
      heardNanos = now;
      context().threads().guarded(listener::arriving);
    }
  }

  @Override
  public void onNext(PeerMessage message) {
    isAmidMessage = false;
    if (isAccepted()) {
      context().threads().guarded(() -> deliver(message));
    }
  }

  private void deliver(PeerMessage message) {
    if (!message.hasPacked()) {
      listener.message(MessageBytes.unwrap(message.getPayload()));
      return;
    }
    byte[] bytes;
    try {
      bytes = context().packing().unpack(message.getPacked(), size -> {});
    } catch (IOException damaged) {
      outbox.abort(Status.CANCELLED);
      end("a message of " + member + " is damaged: " + damaged.getMessage());
      return;
    }
    meter.saved(bytes.length - message.getSerializedSize());
    listener.message(bytes);
  }

  @Override
  public void onError(Throwable broken) {
    end(CallFailure.of(broken).reason());
  }

  @Override
  public void onCompleted() {
    end("closed by " + member);
  }

  private void end(String reason) {
    outbox.ended();
    if (markEnded()) {
      context().threads().guarded(() -> listener.ended(reason));
    }
  }
}

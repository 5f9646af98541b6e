// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.tapdb.election.config.HostPort;
import io.tapdb.proto.v1.PeerMessage;
import io.tapdb.replica.peer.StreamListener;
import io.tapdb.server.port.MessageBytes;

/** A stream at the member that opened it. */
final class OutgoingStream extends StreamEnd
    implements ClientResponseObserver<PeerMessage, PeerMessage> {
  private final HostPort member;
  private final StreamListener listener;
  private Outbox outbox;

  OutgoingStream(HostPort member, PeerContext context, StreamListener listener) {
    super(context);
    this.member = member;
    this.listener = listener;
  }

  @Override
  public void beforeStart(ClientCallStreamObserver<PeerMessage> requests) {
    outbox = new Outbox(requests);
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

  @Override
  public void onNext(PeerMessage message) {
    if (isAccepted()) {
      context()
          .threads()
          .guarded(() -> listener.message(MessageBytes.unwrap(message.getPayload())));
    }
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

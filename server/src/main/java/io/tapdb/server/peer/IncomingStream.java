// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.tapdb.document.bson.BsonCheck;
import io.tapdb.document.bson.Doc;
import io.tapdb.proto.v1.PeerMessage;
import io.tapdb.replica.peer.StreamAcceptor;
import io.tapdb.replica.peer.StreamListener;
import io.tapdb.server.port.MessageBytes;

/** A stream at the member that accepted it. */
final class IncomingStream extends StreamEnd implements StreamObserver<PeerMessage> {
  private static final int NESTING = 100;

  private final Sender sender;
  private final StreamAcceptor acceptor;
  private final Outbox outbox;
  private StreamListener listener;

  IncomingStream(
      PeerContext context, StreamAcceptor acceptor, ServerCallStreamObserver<PeerMessage> out) {
    super(context);
    this.sender = Sender.current();
    this.acceptor = acceptor;
    this.outbox = new Outbox(out, sender::pack);
    out.setOnCancelHandler(() -> end("the connection from " + sender.text() + " ended"));
    out.setOnCloseHandler(() -> end("the stream from " + sender.text() + " was closed"));
  }

  @Override
  Outbox outbox() {
    return outbox;
  }

  @Override
  boolean isCut() {
    return context().partition().isCutOff(sender);
  }

  @Override
  Status lost() {
    return Status.UNAVAILABLE;
  }

  @Override
  public void onNext(PeerMessage message) {
    if (isAccepted()) {
      context().threads().guarded(() -> took(MessageBytes.unwrap(message.getPayload())));
    }
  }

  private void took(byte[] bytes) {
    if (listener != null) {
      listener.message(bytes);
      return;
    }
    String problem = BsonCheck.problem(bytes, 0, bytes.length, NESTING);
    if (problem == null) {
      listener = acceptor.opened(new Doc(bytes), this);
    } else {
      outbox.abort(
          Status.INVALID_ARGUMENT.withDescription(
              "the first message is not a document: " + problem));
    }
  }

  @Override
  public void onError(Throwable broken) {
    end("the stream from " + sender.text() + " broke");
  }

  @Override
  public void onCompleted() {
    outbox.complete();
    end("closed by " + sender.text());
  }

  private void end(String reason) {
    if (markEnded() && listener != null) {
      context().threads().guarded(() -> listener.ended(reason));
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.CallStreamObserver;
import io.tapdb.proto.v1.Packed;
import io.tapdb.proto.v1.PeerMessage;
import io.tapdb.server.port.MessageBytes;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * The outgoing messages of one end of a stream. As only one thread at a time may use the stream's
 * observer, messages are queued, and the thread that finds it free sends them all, at the pace of
 * the receiver.
 */
final class Outbox {
  private final CallStreamObserver<PeerMessage> out;
  private final Queue<PeerMessage> queue = new ConcurrentLinkedQueue<>();
  private final Function<ByteString, Optional<Packed>> packing;
  private final AtomicInteger waiting = new AtomicInteger();
  private volatile boolean completing;
  private volatile Status failure;
  private volatile boolean over;

  Outbox(CallStreamObserver<PeerMessage> out, Function<ByteString, Optional<Packed>> packing) {
    this.packing = packing;
    this.out = out;
    out.setOnReadyHandler(this::drain);
  }

  /** Compresses on the sender's thread, since an event loop may be the one that drains. */
  void send(byte[] message) {
    if (!over && !completing) {
      ByteString plain = MessageBytes.wrap(message);
      PeerMessage.Builder next = PeerMessage.newBuilder();
      packing.apply(plain).ifPresentOrElse(next::setPacked, () -> next.setPayload(plain));
      queue.add(next.build());
      drain();
    }
  }

  /** Completes the stream after the messages queued so far. */
  void complete() {
    completing = true;
    drain();
  }

  /** Ends the stream now with an error. */
  void abort(Status reason) {
    failure = reason;
    drain();
  }

  /** Marks the stream as ended: nothing can be sent any more. */
  void ended() {
    over = true;
    queue.clear();
  }

  private void drain() {
    if (waiting.getAndIncrement() != 0) {
      return;
    }
    int done;
    do {
      done = waiting.get();
      sendWhatIsTaken();
      end();
    } while (waiting.addAndGet(-done) != 0);
  }

  private void sendWhatIsTaken() {
    while (!over && failure == null && out.isReady()) {
      PeerMessage message = queue.poll();
      if (message == null) {
        return;
      }
      out.onNext(message);
    }
  }

  private void end() {
    if (over) {
      queue.clear();
    } else if (failure != null) {
      ended();
      out.onError(failure.asRuntimeException());
    } else if (completing && queue.isEmpty()) {
      ended();
      out.onCompleted();
    }
  }
}

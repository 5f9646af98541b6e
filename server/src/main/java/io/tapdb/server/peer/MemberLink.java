// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.grpc.CallOptions;
import io.grpc.stub.ClientCalls;
import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import io.tapdb.proto.v1.ReplicationGrpc;
import io.tapdb.replica.peer.Line;
import io.tapdb.replica.peer.PeerStream;
import io.tapdb.replica.peer.StreamListener;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * The two connections to one member: one for heartbeats and votes, and one for all else, so that
 * the first never wait behind data. A member that cannot be reached, for whatever reason, counts as
 * one that does not answer.
 */
final class MemberLink implements AutoCloseable {
  private final HostPort member;
  private final PeerContext context;
  private final LineMeter meter = new LineMeter(System::nanoTime);
  private final MemberChannel urgent;
  private final MemberChannel data;
  private final PeerCall.Target target;
  private final AtomicBoolean kept = new AtomicBoolean();

  /** Detects the death of the member's process; null until the link is kept connected. */
  private volatile Watch processWatch;

  MemberLink(HostPort member, PeerContext context) {
    this.member = member;
    this.context = context;
    // a heartbeat does not show that a transfer moves
    this.urgent = new MemberChannel(member, context, meter, () -> {});
    this.data = new MemberChannel(member, context, meter, meter.silence()::moved);
    this.target = new PeerCall.Target(member, context, meter);
  }

  /** Breaks the connections, which are then opened again like any that break. */
  void reconnect() {
    urgent.reconnect();
    data.reconnect();
  }

  /** Connects now and stays connected. */
  void keep() {
    if (kept.compareAndSet(false, true)) {
      processWatch =
          new Watch(member, context, ReplicationGrpc.newStub(urgent.use()).withWaitForReady());
      processWatch.open();
      urgent.keep(() -> {});
      // elections take heartbeats as proof that the oplog could be fetched too
      data.keep(urgent::reconnect);
    }
  }

  Optional<Line> line() {
    return meter.line();
  }

  void call(
      Doc command,
      long timeoutMillis,
      Awaited awaited,
      Consumer<Doc> replied,
      Consumer<CallFailure> failed) {
    new PeerCall(target, data, timeoutMillis, replied, failed).transfer(command, awaited);
  }

  void callUrgently(
      Doc command, long timeoutMillis, Consumer<Doc> replied, Consumer<CallFailure> failed) {
    long begun = System.nanoTime();
    Consumer<Doc> timing =
        reply -> {
          meter.roundTrip(System.nanoTime() - begun);
          replied.accept(reply);
        };
    new PeerCall(target, urgent, timeoutMillis, timing, failed).send(command);
  }

  PeerStream open(Doc opening, StreamListener listener) {
    OutgoingStream stream = new OutgoingStream(member, context, meter, listener);
    // listeners hand work to their own threads, so another hop here would only cost time
    CallOptions options =
        CallOptions.DEFAULT
            .withExecutor(Runnable::run)
            .withStreamTracerFactory(meter.new Tracer(stream::arriving).factory());
    var unused =
        ClientCalls.asyncBidiStreamingCall(
            data.use().newCall(BytesMarshaller.OPEN, options), stream);
    stream.send(opening.toByteArray());
    return stream;
  }

  /** Closes the connections; running calls get a moment to end. */
  void retire() {
    stopWatching();
    urgent.retire();
    data.retire();
  }

  private void stopWatching() {
    Watch open = processWatch;
    if (open != null) {
      open.close();
    }
  }

  @Override
  public void close() {
    stopWatching();
    urgent.close();
    data.close();
  }
}

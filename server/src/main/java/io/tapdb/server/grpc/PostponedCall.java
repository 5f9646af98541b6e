// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Keeps the events of a call whose service has not begun it yet. They are few, because gRPC passes
 * on only the messages that the service asks for. Confined to the connection's event loop.
 */
final class PostponedCall<A> extends ServerCall.Listener<A> {
  private final ServerCall<A, ?> call;
  private final Queue<Consumer<ServerCall.Listener<A>>> events = new ArrayDeque<>();
  private ServerCall.Listener<A> service;

  PostponedCall(ServerCall<A, ?> call) {
    this.call = call;
  }

  /** Begins the call, and passes on its events, also those that this causes. */
  void begin(Supplier<ServerCall.Listener<A>> start) {
    if (call.isCancelled()) {
      return;
    }
    try {
      ServerCall.Listener<A> begun = start.get();
      try {
        while (!events.isEmpty()) {
          events.remove().accept(begun);
        }
      } finally {
        service = begun;
      }
    } catch (RuntimeException bug) {
      // as gRPC does for a call that it begins itself
      call.close(Status.UNKNOWN, new Metadata());
      throw bug;
    }
  }

  private void pass(Consumer<ServerCall.Listener<A>> event) {
    if (service == null) {
      events.add(event);
    } else {
      event.accept(service);
    }
  }

  @Override
  public void onMessage(A message) {
    pass(listener -> listener.onMessage(message));
  }

  @Override
  public void onHalfClose() {
    pass(ServerCall.Listener::onHalfClose);
  }

  @Override
  public void onCancel() {
    pass(ServerCall.Listener::onCancel);
  }

  @Override
  public void onComplete() {
    pass(ServerCall.Listener::onComplete);
  }

  @Override
  public void onReady() {
    pass(ServerCall.Listener::onReady);
  }
}

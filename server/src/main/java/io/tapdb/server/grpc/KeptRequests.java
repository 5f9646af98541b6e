// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import io.grpc.Context;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerStreamTracer;
import io.tapdb.server.port.CallerLookup;
import io.tapdb.server.port.ConnectionMemory;

/**
 * Charges a connection for the only request of a call while gRPC keeps it: until the client ends
 * its side of the call, which it may never do. Only a tracer learns of a request that waits so.
 */
final class KeptRequests extends ServerStreamTracer.Factory implements ServerInterceptor {
  private static final Context.Key<Kept> KEY = Context.key("kept request");

  @Override
  public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
    return new Kept();
  }

  @Override
  public <A, B> ServerCall.Listener<A> interceptCall(
      ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
    MethodDescriptor<A, B> method = call.getMethodDescriptor();
    if (!method.getType().clientSendsOneMessage()) {
      return next.startCall(call, headers);
    }
    Kept kept = KEY.get();
    kept.memory = CallerLookup.of(call).memory();
    return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
      @Override
      public void onHalfClose() {
        kept.end();
        super.onHalfClose();
      }

      @Override
      public void onCancel() {
        kept.end();
        super.onCancel();
      }

      @Override
      public void onComplete() {
        kept.end();
        super.onComplete();
      }
    };
  }

  /** The charge of one call. Confined to the connection's event loop. */
  private static final class Kept extends ServerStreamTracer {
    /** Null if the call has many requests, each of which is passed on at once. */
    private ConnectionMemory memory;

    private long charged;
    private boolean waits = true;

    @Override
    public Context filterContext(Context context) {
      return context.withValue(KEY, this);
    }

    @Override
    public void inboundMessageRead(int number, long bytes, long uncompressedBytes) {
      if (memory != null && bytes > LenientRequests.SHORT_BYTES) {
        // by then the memory of its arrival is given back, and most calls have begun to run
        memory.soon(() -> charge(waits ? charged + bytes : charged));
      }
    }

    /** Nothing more is awaited from the client. */
    void end() {
      waits = false;
      charge(0);
    }

    private void charge(long bytes) {
      memory.countReceived(bytes - charged);
      charged = bytes;
    }
  }
}

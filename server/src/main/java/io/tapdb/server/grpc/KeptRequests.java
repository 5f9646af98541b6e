// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import com.google.protobuf.MessageLite;
import io.grpc.Context;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerStreamTracer;
import io.grpc.health.v1.HealthGrpc;
import io.tapdb.server.port.CallerLookup;
import io.tapdb.server.port.ConnectionMemory;

/**
 * Charges a connection for the only request of a call while gRPC keeps it: until the client ends
 * its side of the call, which it may never do, and for a watch of health until the call ends. Only
 * a tracer learns of a request that waits so.
 */
final class KeptRequests extends ServerStreamTracer.Factory implements ServerInterceptor {
  /** A call itself takes about as much. */
  private static final int FREE_BYTES = 2048;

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
    boolean staysParsed = HealthGrpc.SERVICE_NAME.equals(method.getServiceName());
    return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
      private long parsedBytes;

      @Override
      public void onMessage(A request) {
        parsedBytes = staysParsed ? ((MessageLite) request).getSerializedSize() : 0;
        super.onMessage(request);
      }

      @Override
      public void onHalfClose() {
        kept.arrived(parsedBytes);
        super.onHalfClose();
      }

      @Override
      public void onCancel() {
        kept.arrived(0);
        super.onCancel();
      }

      @Override
      public void onComplete() {
        kept.arrived(0);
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
      if (memory != null && bytes > FREE_BYTES) {
        // by then the memory of its arrival is given back, and most calls have begun to run
        memory.soon(() -> charge(waits ? charged + bytes : charged));
      }
    }

    /** Nothing more is awaited from the client, and so many bytes stay. */
    void arrived(long staying) {
      waits = false;
      charge(staying);
    }

    private void charge(long bytes) {
      memory.countReceived(bytes - charged);
      charged = bytes;
    }
  }
}

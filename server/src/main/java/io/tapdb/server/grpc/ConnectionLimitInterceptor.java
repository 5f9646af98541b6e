// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.tapdb.proto.v1.ReplicationGrpc;
import io.tapdb.server.port.Caller;
import io.tapdb.server.port.CallerLookup;
import io.tapdb.server.port.PortListener;

/**
 * Refuses calls on connections over the limit, and those beyond the limit of calls. Only the called
 * method shows whether a connection belongs to a client or to another member.
 */
record ConnectionLimitInterceptor(PortListener port, OpenCalls calls) implements ServerInterceptor {
  @Override
  public <A, B> ServerCall.Listener<A> interceptCall(
      ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
    Caller caller = CallerLookup.of(call);
    String service = call.getMethodDescriptor().getServiceName();
    if (caller == null
        || !port.isCallAllowed(caller, ReplicationGrpc.SERVICE_NAME.equals(service))) {
      return refuse(call, Status.UNAVAILABLE.withDescription("the node has too many connections"));
    }
    if (calls.refuses(caller) && !caller.memory().isOfMember()) {
      return refuse(
          call,
          Status.RESOURCE_EXHAUSTED.withDescription(
              "clients have more than "
                  + calls.limit()
                  + " calls and streams open; end some, or start the node with a larger --memoryMB"));
    }
    return next.startCall(call, headers);
  }

  private static <A> ServerCall.Listener<A> refuse(ServerCall<A, ?> call, Status why) {
    call.close(why, new Metadata());
    return new ServerCall.Listener<>() {};
  }
}

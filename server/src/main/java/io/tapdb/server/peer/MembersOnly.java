// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.tapdb.proto.v1.ReplicationGrpc;
import io.tapdb.server.port.Caller;
import io.tapdb.server.port.CallerLookup;

/**
 * Refuses the calls of {@link ReplicationService} on connections that no member has logged in. A
 * user who has may send commands, which need privileges as they do for any client.
 */
record MembersOnly(PeerContext context) implements ServerInterceptor {
  private static final String REASON =
      "members have to log in: start each with the same --keyFile, or with x.509";

  private static final int LOG_REFUSED = 7312222;

  @Override
  public <A, B> ServerCall.Listener<A> interceptCall(
      ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
    Caller caller = CallerLookup.of(call);
    boolean isCommand =
        call.getMethodDescriptor()
            .getFullMethodName()
            .equals(ReplicationGrpc.getCallMethod().getFullMethodName());
    if (caller.isMember()
        || (isCommand && caller.user() != null)
        || !context.security().isLoginRequired()) {
      if (caller.isMember() || !isCommand) {
        caller.memory().belongsToMember();
      }
      return next.startCall(call, headers);
    }
    context
        .warnings()
        .warn(LOG_REFUSED, "A call for members only was refused", caller.remote(), REASON);
    call.close(Status.UNAUTHENTICATED.withDescription(REASON), new Metadata());
    // a member logs in only when it connects
    caller.closeSoon();
    return new ServerCall.Listener<>() {};
  }
}

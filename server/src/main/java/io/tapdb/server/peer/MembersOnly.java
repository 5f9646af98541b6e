// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.tapdb.server.port.Caller;
import io.tapdb.server.port.CallerLookup;

/** Refuses the calls of {@link ReplicationService} on connections that no member has logged in. */
final class MembersOnly implements ServerInterceptor {
  private static final int LOG_REFUSED = 7312222;

  private final PeerContext context;

  MembersOnly(PeerContext context) {
    this.context = context;
  }

  @Override
  public <A, B> ServerCall.Listener<A> interceptCall(
      ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
    Caller caller = CallerLookup.of(call);
    if (caller.isMember() || !context.security().isLoginRequired()) {
      return next.startCall(call, headers);
    }
    String reason = "members have to log in: start each with the same --keyFile, or with x.509";
    context
        .warnings()
        .warn(LOG_REFUSED, "A call for members only was refused", caller.remote(), reason);
    call.close(Status.UNAUTHENTICATED.withDescription(reason), new Metadata());
    // a member logs in only when it connects
    caller.closeSoon();
    return new ServerCall.Listener<>() {};
  }
}

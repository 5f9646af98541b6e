// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.tapdb.proto.v1.Packed;
import io.tapdb.replica.port.Connection;
import io.tapdb.server.port.CallerLookup;
import io.tapdb.server.wire.Compression;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * The member that made an incoming call.
 *
 * @param address its IP address
 * @param remotePort its end of the connection
 * @param port the port it serves on, as it reports it; 0 if it does not
 * @param isMember whether it has logged in, which it need not where nothing is enforced
 * @param user the login of a link or tool, in place of a member's; otherwise null
 * @param serverName the host name that it has asked for in its TLS handshake, or empty
 * @param compression for what is sent to it
 */
record Sender(
    InetAddress address,
    int remotePort,
    int port,
    boolean isMember,
    Connection user,
    String serverName,
    Optional<Compression> compression) {
  private static final Metadata.Key<String> HEADER =
      Metadata.Key.of("tapdb-port", Metadata.ASCII_STRING_MARSHALLER);
  private static final Metadata.Key<String> COMPRESSORS =
      Metadata.Key.of("tapdb-compressors", Metadata.ASCII_STRING_MARSHALLER);
  private static final Context.Key<Sender> KEY = Context.key("sender");
  private static final Sender UNKNOWN =
      new Sender(InetAddress.getLoopbackAddress(), 0, 0, false, null, "", Optional.empty());

  /** The sender of the call that is being served. */
  static Sender current() {
    Sender sender = KEY.get();
    return sender == null ? UNKNOWN : sender;
  }

  /** Address and port for display. */
  String text() {
    return address.getHostAddress() + ":" + remotePort;
  }

  /** A message for it in compressed form, if that pays. */
  Optional<Packed> pack(ByteString message) {
    return compression.flatMap(by -> Packing.pack(by, message));
  }

  /** Attaches the sender to each incoming call. */
  record Reading(Packing packing) implements ServerInterceptor {
    @Override
    public <A, B> ServerCall.Listener<A> interceptCall(
        ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
      CallerLookup.of(call).expectLargeReplies();
      return Contexts.interceptCall(
          Context.current().withValue(KEY, read(call, headers)), call, headers, next);
    }

    private Sender read(ServerCall<?, ?> call, Metadata headers) {
      String port = headers.get(HEADER);
      boolean sound = port != null && port.length() <= 5 && port.chars().allMatch(Sender::isDigit);
      return call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)
              instanceof InetSocketAddress remote
          ? new Sender(
              remote.getAddress(),
              remote.getPort(),
              sound && !port.isEmpty() ? Integer.parseInt(port) : 0,
              CallerLookup.of(call).isMember(),
              CallerLookup.of(call).user(),
              CallerLookup.of(call).serverName(),
              compression(call, headers.get(COMPRESSORS), remote))
          : UNKNOWN;
    }

    private Optional<Compression> compression(
        ServerCall<?, ?> call, String offer, InetSocketAddress remote) {
      return offer != null
              && call.getAttributes().get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR)
                  instanceof InetSocketAddress local
          ? packing.choose(offer, local.getAddress(), remote.getAddress())
          : Optional.empty();
    }
  }

  private static boolean isDigit(int letter) {
    return letter >= '0' && letter <= '9';
  }

  /**
   * Adds the port and the compressors of this node to each outgoing call.
   *
   * @param port known once the node listens
   */
  record Naming(IntSupplier port, Packing packing) implements ClientInterceptor {
    @Override
    public <A, B> ClientCall<A, B> interceptCall(
        MethodDescriptor<A, B> method, CallOptions options, Channel next) {
      return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
        @Override
        public void start(Listener<B> listener, Metadata headers) {
          headers.put(HEADER, Integer.toString(port.getAsInt()));
          if (!packing.compressors().isEmpty()) {
            headers.put(COMPRESSORS, packing.offer());
          }
          super.start(listener, headers);
        }
      };
    }
  }
}

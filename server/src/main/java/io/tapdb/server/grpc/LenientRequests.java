// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.grpc.BindableService;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.KnownLength;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.tapdb.invariant.io.LargeBuffers;
import io.tapdb.proto.v1.RunRequest;
import io.tapdb.proto.v1.SessionRequest;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses the requests of a service. Unknown fields are dropped: parsed, they would take forty times
 * their size. Health and reflection keep and repeat their requests, so those must be short.
 *
 * <p>gRPC itself treats bytes that cannot be parsed as a server fault: it logs a stack trace and
 * answers with status UNKNOWN. Here they become a marker message instead, and the client gets
 * INVALID_ARGUMENT.
 */
final class LenientRequests {
  /** Marks an unparseable RunRequest; compared by identity. */
  static final RunRequest MALFORMED_RUN = RunRequest.newBuilder().build();

  /** Marks an unparseable SessionRequest; compared by identity. */
  static final SessionRequest MALFORMED_SESSION = SessionRequest.newBuilder().build();

  /** The error text for the client. */
  static final String MALFORMED = "the request is not a message of this service's protocol";

  /** A call itself takes about as much. */
  static final int SHORT_BYTES = 2048;

  private LenientRequests() {}

  static ServerServiceDefinition of(BindableService service) {
    ServerServiceDefinition strict = service.bindService();
    ServiceDescriptor schema = strict.getServiceDescriptor();
    ServiceDescriptor.Builder descriptor =
        ServiceDescriptor.newBuilder(schema.getName())
            .setSchemaDescriptor(schema.getSchemaDescriptor());
    List<ServerMethodDefinition<?, ?>> methods = new ArrayList<>();
    strict.getMethods().forEach(each -> methods.add(lenient(each)));
    methods.forEach(each -> descriptor.addMethod(each.getMethodDescriptor()));
    ServerServiceDefinition.Builder lenient = ServerServiceDefinition.builder(descriptor.build());
    methods.forEach(lenient::addMethod);
    return lenient.build();
  }

  private static <A, B> ServerMethodDefinition<A, B> lenient(ServerMethodDefinition<A, B> strict) {
    MethodDescriptor<A, B> method = strict.getMethodDescriptor();
    Lenient<A> parsing =
        new Lenient<>(
            (PrototypeMarshaller<A>) method.getRequestMarshaller(),
            method.getFullMethodName().startsWith("grpc."));
    ServerCallHandler<A, B> handler = strict.getServerCallHandler();
    return ServerMethodDefinition.create(
        method.toBuilder().setRequestMarshaller(parsing).build(),
        parsing.onlyShort
            ? (call, headers) -> refusing(parsing.marker, call, handler.startCall(call, headers))
            : handler);
  }

  /** Ends a call at the marker, for a service that does not know it. */
  private static <A> ServerCall.Listener<A> refusing(
      A marker, ServerCall<A, ?> call, ServerCall.Listener<A> service) {
    return new SimpleForwardingServerCallListener<>(service) {
      private boolean refused;

      @Override
      public void onMessage(A request) {
        if (refused) {
          return;
        }
        refused = request == marker;
        if (refused) {
          String limit = ", or has more than " + SHORT_BYTES + " bytes";
          call.close(Status.INVALID_ARGUMENT.withDescription(MALFORMED + limit), new Metadata());
        } else {
          super.onMessage(request);
        }
      }

      @Override
      public void onHalfClose() {
        if (!refused) {
          super.onHalfClose();
        }
      }
    };
  }

  private static final class Lenient<T> implements Marshaller<T> {
    private final PrototypeMarshaller<T> strict;
    private final Parser<? extends Message> parser;
    private final boolean onlyShort;

    /** Null for the service of members, whose streams must break. */
    private final T marker;

    Lenient(PrototypeMarshaller<T> strict, boolean onlyShort) {
      this.onlyShort = onlyShort;
      this.strict = strict;
      this.marker =
          strict.getMessageClass().cast(markerLike((Message) strict.getMessagePrototype()));
      this.parser =
          DiscardUnknownFieldsParser.wrap(
              ((Message) strict.getMessagePrototype()).getParserForType());
    }

    @Override
    public InputStream stream(T message) {
      return strict.stream(message);
    }

    @Override
    public T parse(InputStream message) {
      try {
        byte[] bytes = onlyShort ? message.readNBytes(SHORT_BYTES + 1) : bytesOf(message);
        return onlyShort && bytes.length > SHORT_BYTES
            ? marker
            : strict
                .getMessageClass()
                .cast(LargeBuffers.take(bytes.length, () -> parser.parseFrom(bytes)));
      } catch (IOException malformed) {
        if (marker == null) {
          throw Status.INTERNAL
              .withDescription(MALFORMED)
              .withCause(malformed)
              .asRuntimeException();
        }
        return marker;
      }
    }

    private static byte[] bytesOf(InputStream message) throws IOException {
      if (!(message instanceof KnownLength)) {
        return message.readAllBytes();
      }
      byte[] bytes = LargeBuffers.allocate(message.available());
      if (message.readNBytes(bytes, 0, bytes.length) < bytes.length) {
        throw new IOException("the message is shorter than it says");
      }
      return bytes;
    }

    private Message markerLike(Message prototype) {
      return switch (prototype) {
        case RunRequest run -> MALFORMED_RUN;
        case SessionRequest session -> MALFORMED_SESSION;
        default -> onlyShort ? prototype.newBuilderForType().build() : null;
      };
    }
  }
}

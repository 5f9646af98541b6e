// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.grpc.BindableService;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.tapdb.proto.v1.RunRequest;
import io.tapdb.proto.v1.SessionRequest;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses the requests of a service for clients. Unknown fields are dropped: parsed, they would take
 * forty times their size.
 *
 * <p>gRPC itself treats bytes that cannot be parsed as a server fault: it logs a stack trace and
 * answers with status UNKNOWN. TapDB's service gets a marker message instead, and its client
 * INVALID_ARGUMENT.
 */
final class LenientRequests {
  /** Marks an unparseable RunRequest; compared by identity. */
  static final RunRequest MALFORMED_RUN = RunRequest.newBuilder().build();

  /** Marks an unparseable SessionRequest; compared by identity. */
  static final SessionRequest MALFORMED_SESSION = SessionRequest.newBuilder().build();

  /** The error text for the client. */
  static final String MALFORMED = "the request is not a message of this service's protocol";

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
    Marshaller<A> parsing = new Lenient<>((PrototypeMarshaller<A>) method.getRequestMarshaller());
    return ServerMethodDefinition.create(
        method.toBuilder().setRequestMarshaller(parsing).build(), strict.getServerCallHandler());
  }

  private static final class Lenient<T> implements Marshaller<T> {
    private final PrototypeMarshaller<T> strict;
    private final Parser<? extends Message> parser;

    Lenient(PrototypeMarshaller<T> strict) {
      this.strict = strict;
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
        return strict.getMessageClass().cast(parser.parseFrom(bytesOf(message)));
      } catch (IOException malformed) {
        return strict.getMessageClass().cast(marker(malformed));
      }
    }

    private static byte[] bytesOf(InputStream message) throws IOException {
      if (!(message instanceof KnownLength)) {
        return message.readAllBytes();
      }
      byte[] bytes = new byte[message.available()];
      if (message.readNBytes(bytes, 0, bytes.length) < bytes.length) {
        throw new IOException("the message is shorter than it says");
      }
      return bytes;
    }

    private Message marker(IOException malformed) {
      return switch (strict.getMessagePrototype()) {
        case RunRequest run -> MALFORMED_RUN;
        case SessionRequest session -> MALFORMED_SESSION;
        default ->
            throw Status.INTERNAL
                .withDescription(MALFORMED)
                .withCause(malformed)
                .asRuntimeException();
      };
    }
  }
}

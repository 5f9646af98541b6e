// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.Status;
import io.tapdb.invariant.io.LargeBuffers;
import io.tapdb.proto.v1.PeerMessage;
import io.tapdb.proto.v1.PeerReply;
import io.tapdb.proto.v1.PeerRequest;
import io.tapdb.proto.v1.ReplicationGrpc;
import io.tapdb.server.port.MessageBytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.function.Function;
import java.util.function.LongConsumer;

/**
 * Reads a large message that is one field of bytes straight into the array that its receiver keeps.
 * The usual marshaller copies it twice, which matters for chunks of files and batches of entries.
 *
 * @param holding makes the message that has those bytes
 * @param gate throws unless there is room for a large buffer of that size
 */
record BytesMarshaller<T>(Marshaller<T> usual, Function<ByteString, T> holding, LongConsumer gate)
    implements Marshaller<T> {
  /** The method {@code Open}, with this marshaller for the messages that it receives. */
  static final MethodDescriptor<PeerMessage, PeerMessage> OPEN =
      receiving(
          ReplicationGrpc.getOpenMethod(),
          bytes -> PeerMessage.newBuilder().setPayload(bytes).build(),
          bytes -> {});

  private static final int LARGE_BYTES = 64 << 10;

  /** Enough for the tag and the length of the first field. */
  private static final int HEAD_BYTES = 16;

  /** Field 1, with the wire type of bytes. */
  private static final int FIRST_TAG = 1 << 3 | 2;

  /** The method {@code Call}, with this marshaller for its replies. */
  static MethodDescriptor<PeerRequest, PeerReply> call(LongConsumer gate) {
    return receiving(
        ReplicationGrpc.getCallMethod(),
        bytes -> PeerReply.newBuilder().setReply(bytes).build(),
        gate);
  }

  private static <A, B> MethodDescriptor<A, B> receiving(
      MethodDescriptor<A, B> method, Function<ByteString, B> holding, LongConsumer gate) {
    return method.toBuilder()
        .setResponseMarshaller(new BytesMarshaller<>(method.getResponseMarshaller(), holding, gate))
        .build();
  }

  @Override
  public InputStream stream(T message) {
    return usual.stream(message);
  }

  @Override
  public T parse(InputStream message) {
    try {
      return message instanceof KnownLength && message.available() >= LARGE_BYTES
          ? parseLarge(message)
          : usual.parse(message);
    } catch (IOException damaged) {
      throw Status.INTERNAL
          .withDescription("a message is damaged")
          .withCause(damaged)
          .asRuntimeException();
    }
  }

  private T parseLarge(InputStream message) throws IOException {
    int size = message.available();
    if (size >= LargeBuffers.MIN_BYTES) {
      gate.accept(size);
    }
    byte[] head = message.readNBytes(HEAD_BYTES);
    CodedInputStream field = CodedInputStream.newInstance(head);
    if (field.readTag() != FIRST_TAG
        || field.readRawVarint32() != size - field.getTotalBytesRead()) {
      // a later version may send further fields
      return usual.parse(new SequenceInputStream(new ByteArrayInputStream(head), message));
    }
    int begin = field.getTotalBytesRead();
    byte[] bytes = LargeBuffers.copyOfRange(head, begin, size);
    message.readNBytes(bytes, HEAD_BYTES - begin, size - HEAD_BYTES);
    return holding.apply(MessageBytes.wrap(bytes));
  }
}

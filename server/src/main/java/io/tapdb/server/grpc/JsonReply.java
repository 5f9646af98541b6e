// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import com.google.protobuf.ByteString;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.invariant.io.LargeBuffers;
import io.tapdb.proto.v1.RunReply;
import io.tapdb.server.port.ConnectionMemory;
import java.io.BufferedWriter;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;

/**
 * Encodes one large reply as JSON within the connection's memory limit. The caller reserves memory
 * for a typical expansion of the BSON, and this class reserves more as the text outgrows it: a
 * control character takes six bytes, and an empty regular expression fifty.
 */
final class JsonReply {
  /**
   * The initial reservation in multiples of the BSON: two for text, one for the library's copies.
   */
  static final int USUAL_FACTOR = 3;

  /** Text up to this multiple of the BSON is never refused. A batch of dates expands that much. */
  private static final long GUARANTEED_FACTOR = 4;

  private static final int STEP_BYTES = 1 << 20;

  private final ConnectionMemory memory;
  private final boolean mayExceedLimit;
  private long reservedBytes;

  /** The length of text that the reservation suffices for. */
  private long textCapacity;

  /** The length of text up to which the reservation grows even beyond the limit. */
  private long guaranteedTextBytes;

  private static final class ReservationRefused extends RuntimeException {}

  /**
   * Takes over the initial reservation.
   *
   * @param reservedBytes what {@link ConnectionMemory#reserveReply} returned for this reply
   * @param mayExceedLimit whether to overdraw the account, because no error may replace the reply
   */
  JsonReply(ConnectionMemory memory, long reservedBytes, boolean mayExceedLimit) {
    this.memory = memory;
    this.reservedBytes = reservedBytes;
    this.mayExceedLimit = mayExceedLimit;
  }

  /** The bytes that the caller must release, whether or not the reply could be written. */
  long reservedBytes() {
    return reservedBytes;
  }

  /** Encodes the reply; null if the memory for it was refused. */
  RunReply write(Doc reply) {
    guaranteedTextBytes = GUARANTEED_FACTOR * reply.length();
    textCapacity = (USUAL_FACTOR - 1L) * reply.length();
    ByteString.Output text = ByteString.newOutput();
    FilterOutputStream charged =
        new FilterOutputStream(text) {
          @Override
          public void write(byte[] bytes, int from, int length) {
            ensureCapacity((long) text.size() + length);
            text.write(bytes, from, length);
          }
        };
    try {
      Writer letters = new BufferedWriter(new OutputStreamWriter(charged, StandardCharsets.UTF_8));
      return LargeBuffers.take(
          reservedBytes,
          () -> {
            Json.write(reply, letters);
            letters.flush();
            return RunReply.newBuilder().setJsonBytes(text.toByteString()).build();
          });
    } catch (ReservationRefused refused) {
      return null;
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  private void ensureCapacity(long bytes) {
    if (bytes > textCapacity) {
      long more = memory.reserveReply(STEP_BYTES, mayExceedLimit || bytes <= guaranteedTextBytes);
      if (more == ConnectionMemory.NO_ROOM) {
        throw new ReservationRefused();
      }
      reservedBytes += more;
      textCapacity += more;
    }
  }
}

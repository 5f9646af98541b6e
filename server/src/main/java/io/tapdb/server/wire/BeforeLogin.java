// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.wire;

import io.netty.buffer.ByteBuf;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.server.port.Caller;

/**
 * Reads the requests of a client that has to log in and has not. A long message, also one that is
 * long only once it is decompressed, is answered with Unauthorized without ever being in memory.
 */
final class BeforeLogin {
  /** A header, and the flags of an {@code OP_MSG} or the opcode and size of a compressed one. */
  private static final int BEGINNING_BYTES = Header.BYTES + 8;

  private static final Doc REFUSAL =
      new DocWriter()
          .put("ok", 0.0)
          .put(
              "errmsg",
              "log in first: until then, a message may have at most "
                  + Caller.BYTES_BEFORE_LOGIN
                  + " bytes")
          .put("code", ErrorCode.UNAUTHORIZED.code())
          .put("codeName", ErrorCode.UNAUTHORIZED.codeName())
          .build();

  private BeforeLogin() {}

  /**
   * The next request, or null if it has not arrived yet.
   *
   * @param maxBytes maximum length of a message after a login
   */
  static Request next(Inbox inbox, int maxBytes) throws MalformedMessage {
    ByteBuf beginning = inbox.peek(BEGINNING_BYTES);
    if (beginning != null && isLong(beginning, maxBytes)) {
      Request refused = refusal(beginning);
      inbox.skip(beginning.getIntLE(0));
      return refused;
    }
    ByteBuf message = inbox.next();
    return message == null ? null : MessageReader.read(message, Caller.BYTES_BEFORE_LOGIN);
  }

  /** Whether it is a message that would be taken only after a login. */
  private static boolean isLong(ByteBuf beginning, int maxBytes) {
    int length = beginning.getIntLE(0);
    boolean compressed = Header.opCode(beginning) == Header.OP_COMPRESSED;
    long unpacked = compressed ? (long) Header.BYTES + beginning.getIntLE(Header.BYTES + 4) : 0;
    return length >= BEGINNING_BYTES
        && length <= maxBytes
        && Math.max(length, unpacked) > Caller.BYTES_BEFORE_LOGIN;
  }

  private static Request refusal(ByteBuf beginning) throws MalformedMessage {
    int opCode = Header.opCode(beginning);
    int field = beginning.getIntLE(Header.BYTES);
    boolean answered =
        opCode == Header.OP_COMPRESSED
            ? field == Header.OP_MSG
            : opCode == Header.OP_MSG && (field & OpMsg.MORE_TO_COME) == 0;
    if (!answered) {
      throw new MalformedMessage(
          "more than " + Caller.BYTES_BEFORE_LOGIN + " bytes in a message before its login");
    }
    Request.Form form = new Request.Form(Header.OP_MSG, 0, null);
    return new Request(Header.id(beginning), form, "", new byte[0], REFUSAL);
  }
}

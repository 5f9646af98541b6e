// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tapdb.invariant.io.LargeBuffers;

/** Parses messages into requests. */
final class MessageReader {
  /** From this size on, copying a message would block an event loop too long. */
  static final int LONG_BYTES = 1 << 20;

  /** From this size on, compressing or decompressing one would. */
  static final int LONG_PACKED_BYTES = 64 * 1024;

  private static final int COMPRESSED_PREFIX = 9;

  private MessageReader() {}

  /** Whether parsing the message in the buffer would block an event loop too long. */
  static boolean isLong(ByteBuf message) {
    return message.readableBytes() > LONG_BYTES || unpackedBytes(message) > LONG_PACKED_BYTES;
  }

  /** The size that a compressed message claims to have unpacked, by its beginning; else 0. */
  static int unpackedBytes(ByteBuf message) {
    boolean packed =
        message.readableBytes() >= Header.BYTES + COMPRESSED_PREFIX
            && Header.opCode(message) == Header.OP_COMPRESSED;
    return packed ? Math.max(0, message.getIntLE(message.readerIndex() + Header.BYTES + 4)) : 0;
  }

  /**
   * Parses the message that fills the buffer. The buffer remains the caller's.
   *
   * @param maxBytes maximum length after decompression
   */
  static Request read(ByteBuf message, int maxBytes) throws MalformedMessage {
    return read(message, Header.opCode(message), null, maxBytes);
  }

  private static Request read(ByteBuf message, int opCode, Compression compression, int maxBytes)
      throws MalformedMessage {
    return switch (opCode) {
      case Header.OP_MSG -> OpMsg.read(message, compression);
      case Header.OP_QUERY -> OpQuery.read(message, compression);
      case Header.OP_GET_MORE ->
          Request.refused(Header.id(message), compression, LegacyOpcodes.reply("OP_GET_MORE"));
      case Header.OP_COMPRESSED -> {
        if (compression != null) {
          throw new MalformedMessage("a compressed message inside another one");
        }
        yield unpack(message, maxBytes);
      }
      default -> throw LegacyOpcodes.refused(opCode);
    };
  }

  private static Request unpack(ByteBuf message, int maxBytes) throws MalformedMessage {
    int at = message.readerIndex() + Header.BYTES;
    int packedBytes = message.readableBytes() - Header.BYTES - COMPRESSED_PREFIX;
    if (packedBytes < 0) {
      throw new MalformedMessage("an OP_COMPRESSED that is cut off");
    }
    int opCode = message.getIntLE(at);
    int size = message.getIntLE(at + 4);
    if (size < 0 || size > maxBytes - Header.BYTES) {
      throw new MalformedMessage("an OP_COMPRESSED of " + size + " bytes once it is unpacked");
    }
    Compression compression = Compression.of(message.getByte(at + 8));
    byte[] packed = LargeBuffers.allocate(packedBytes);
    message.getBytes(at + COMPRESSED_PREFIX, packed);
    byte[] whole = LargeBuffers.allocate(Header.BYTES + size);
    // the checksum inside was computed over the uncompressed message
    ByteBuf unpacked = Unpooled.wrappedBuffer(whole).writerIndex(0);
    int responseTo = message.getIntLE(message.readerIndex() + 8);
    Header.write(unpacked, whole.length, Header.id(message), responseTo, opCode);
    compression.unpack(packed, whole, Header.BYTES);
    return read(unpacked.writerIndex(whole.length), opCode, compression, maxBytes);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.tapdb.document.bson.Doc;
import io.tapdb.invariant.io.LargeBuffers;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Encodes replies, compressed like their requests. */
final class ReplyWriter {
  /** The field that marks an error in the reply to an OP_QUERY for documents. */
  static final String QUERY_ERROR = "$err";

  private static final int QUERY_FAILURE = 2;
  private static final int AWAIT_CAPABLE = 8;
  private static final int REPLY_PREFIX = 20;
  private static final int MSG_PREFIX = 5;
  private static final int COMPRESSED_PREFIX = 9;
  private static final int CHECKSUM_BYTES = 4;

  private ReplyWriter() {}

  /** Whether encoding such a reply would block an event loop too long. */
  static boolean isLong(Request request, Doc reply) {
    int max = isPacked(request) ? MessageReader.LONG_PACKED_BYTES : MessageReader.LONG_BYTES;
    return reply.length() > max;
  }

  /** The memory for encoding a reply; compressing takes its plain and its packed form. */
  static long memoryFor(Request request, Doc reply) {
    return memoryFactor(request) * reply.length();
  }

  /** The same in multiples of the reply. */
  static long memoryFactor(Request request) {
    return isPacked(request) ? 2 : 1;
  }

  private static boolean isPacked(Request request) {
    Compression compression = request.form().compression();
    return compression != null && compression != Compression.NOOP;
  }

  /**
   * Encodes a reply.
   *
   * @param id request id of the reply
   * @param moreToCome whether another reply follows without a request
   */
  static ByteBuf write(
      ByteBufAllocator memory, Request request, int id, Doc reply, boolean moreToCome) {
    Request.Form form = request.form();
    if (isPacked(request)) {
      return compressed(memory, request, id, reply, moreToCome);
    }
    boolean checked = form.has(OpMsg.CHECKSUM_PRESENT);
    int length =
        Header.BYTES + prefix(form) + reply.length() + (checked && !form.isQuery() ? 4 : 0);
    ByteBuf out = MessageBuffers.allocate(memory, length);
    Header.write(out, length, id, request.id(), opCode(form));
    body(out, form, reply, flags(checked, moreToCome));
    if (checked && !form.isQuery()) {
      out.writeIntLE(OpMsg.checksum(out, length - CHECKSUM_BYTES));
    }
    return out;
  }

  private static int opCode(Request.Form form) {
    return form.isQuery() ? Header.OP_REPLY : Header.OP_MSG;
  }

  private static int prefix(Request.Form form) {
    return form.isQuery() ? REPLY_PREFIX : MSG_PREFIX;
  }

  private static int flags(boolean checked, boolean moreToCome) {
    return (checked ? OpMsg.CHECKSUM_PRESENT : 0) | (moreToCome ? OpMsg.MORE_TO_COME : 0);
  }

  private static void body(ByteBuf out, Request.Form form, Doc reply, int flags) {
    if (form.isQuery()) {
      // no cursor, starting at document 0, one document
      out.writeIntLE(AWAIT_CAPABLE | (reply.has(QUERY_ERROR) ? QUERY_FAILURE : 0));
      out.writeLongLE(0).writeIntLE(0).writeIntLE(1);
    } else {
      out.writeIntLE(flags).writeByte(OpMsg.BODY);
    }
    out.writeBytes(reply.bytes(), reply.offset(), reply.length());
  }

  private static ByteBuf compressed(
      ByteBufAllocator memory, Request request, int id, Doc reply, boolean moreToCome) {
    Request.Form form = request.form();
    byte[] whole = LargeBuffers.allocate(prefix(form) + reply.length());
    body(
        io.netty.buffer.Unpooled.wrappedBuffer(whole).writerIndex(0),
        form,
        reply,
        flags(false, moreToCome));
    byte[] packed = pack(form.compression(), whole);
    int length = Header.BYTES + COMPRESSED_PREFIX + packed.length;
    ByteBuf out = memory.ioBuffer(length);
    Header.write(out, length, id, request.id(), Header.OP_COMPRESSED);
    out.writeIntLE(opCode(form)).writeIntLE(whole.length).writeByte(form.compression().number());
    return out.writeBytes(packed);
  }

  private static byte[] pack(Compression compression, byte[] whole) {
    try {
      return compression.pack(whole);
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }
}

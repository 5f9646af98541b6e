// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.tapdb.invariant.io.LargeBuffers;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * OP_MSG, which carries commands: flags, one document, optionally document sequences that stand for
 * arrays in it, and a checksum.
 *
 * <p>Sequences are inserted as arrays while the bytes are copied out of the network buffer, so a
 * command in this form costs no extra copy.
 */
final class OpMsg {
  static final int CHECKSUM_PRESENT = 1;
  static final int MORE_TO_COME = 1 << 1;
  static final int EXHAUST_ALLOWED = 1 << 16;

  static final byte BODY = 0;
  private static final byte SEQUENCE = 1;
  private static final int FLAGS_THAT_MUST_BE_KNOWN = 0xffff;
  private static final int CHECKSUM_BYTES = 4;
  private static final int MIN_DOCUMENT = 5;
  private static final byte ARRAY = 4;
  private static final byte DOCUMENT = 3;

  private final ByteBuf message;
  private final int end;
  private int body = -1;
  private int sequences;
  private int size;

  private OpMsg(ByteBuf message, int end) {
    this.message = message;
    this.end = end;
  }

  /** Parses the message that fills the buffer. */
  static Request read(ByteBuf message, Compression compression) throws MalformedMessage {
    if (message.readableBytes() < Header.BYTES + 4) {
      throw new MalformedMessage("an OP_MSG without flags");
    }
    int start = message.readerIndex() + Header.BYTES;
    int flags = message.getIntLE(start);
    if ((flags & FLAGS_THAT_MUST_BE_KNOWN & ~(CHECKSUM_PRESENT | MORE_TO_COME)) != 0) {
      throw new MalformedMessage("an OP_MSG with unknown flags " + Integer.toHexString(flags));
    }
    int end = message.writerIndex();
    if ((flags & CHECKSUM_PRESENT) != 0) {
      end -= CHECKSUM_BYTES;
      check(message, end);
    }
    OpMsg sections = new OpMsg(message, end);
    sections.measure(start + 4);
    return new Request(
        Header.id(message),
        new Request.Form(Header.OP_MSG, flags, compression),
        null,
        sections.command(start + 4));
  }

  private static void check(ByteBuf message, int end) throws MalformedMessage {
    if (end < message.readerIndex() + Header.BYTES + 4
        || message.getIntLE(end) != checksum(message, end - message.readerIndex())) {
      throw new MalformedMessage("an OP_MSG whose checksum is wrong");
    }
  }

  /** The checksum of that many bytes from the read position. */
  static int checksum(ByteBuf message, int bytes) {
    CRC32C checksum = new CRC32C();
    for (ByteBuffer part : message.nioBuffers(message.readerIndex(), bytes)) {
      checksum.update(part);
    }
    return (int) checksum.getValue();
  }

  /** Finds the body and computes the size of the command with all sequences in it. */
  private void measure(int from) throws MalformedMessage {
    int at = from;
    while (at < end) {
      byte kind = message.getByte(at++);
      if (kind == BODY) {
        if (body >= 0) {
          throw new MalformedMessage("an OP_MSG with two bodies");
        }
        body = at;
        int length = documentLength(at, end);
        size += length;
        at += length;
      } else if (kind == SEQUENCE) {
        at = measureSequence(at);
      } else {
        throw new MalformedMessage("an OP_MSG with a section of kind " + kind);
      }
    }
    if (body < 0) {
      throw new MalformedMessage("an OP_MSG without a body");
    }
  }

  private int measureSequence(int at) throws MalformedMessage {
    sequences++;
    int sectionEnd = sectionEnd(at);
    int nameEnd = nameEnd(at + 4, sectionEnd);
    size += 1 + nameEnd + 1 - (at + 4) + MIN_DOCUMENT;
    int document = nameEnd + 1;
    for (int index = 0; document < sectionEnd; index++) {
      int length = documentLength(document, sectionEnd);
      size += 2 + digits(index) + length;
      document += length;
    }
    return sectionEnd;
  }

  private int sectionEnd(int at) throws MalformedMessage {
    int length = end - at < 4 ? -1 : message.getIntLE(at);
    if (length < 5 || length > end - at) {
      throw new MalformedMessage("a document sequence whose length does not fit");
    }
    return at + length;
  }

  private int nameEnd(int from, int limit) throws MalformedMessage {
    int zero = ByteBufUtil.indexOf(message, from, limit, (byte) 0);
    if (zero < 0) {
      throw new MalformedMessage("a document sequence whose name has no end");
    }
    return zero;
  }

  private int documentLength(int at, int limit) throws MalformedMessage {
    int length = limit - at < MIN_DOCUMENT ? -1 : message.getIntLE(at);
    if (length < MIN_DOCUMENT || length > limit - at || message.getByte(at + length - 1) != 0) {
      throw new MalformedMessage("an OP_MSG with a document whose length does not fit");
    }
    return length;
  }

  /** Copies the body with the sequences as its last fields. */
  private byte[] command(int from) {
    byte[] command = LargeBuffers.allocate(size);
    int length = message.getIntLE(body);
    message.getBytes(body, command, 0, length);
    if (sequences > 0) {
      putLength(command, 0, size);
      int written = length - 1;
      int at = from;
      while (at < end) {
        if (message.getByte(at++) == BODY) {
          at += length;
        } else {
          written = copySequence(at, command, written);
          at += message.getIntLE(at);
        }
      }
    }
    return command;
  }

  /** Writes a sequence as an array field; returns the offset of the next field. */
  private int copySequence(int at, byte[] command, int from) {
    int sectionEnd = at + message.getIntLE(at);
    int name = at + 4;
    int document = ByteBufUtil.indexOf(message, name, sectionEnd, (byte) 0) + 1;
    int written = from;
    command[written++] = ARRAY;
    message.getBytes(name, command, written, document - name);
    written += document - name;
    final int array = written;
    written += 4;
    for (int index = 0; document < sectionEnd; index++) {
      command[written++] = DOCUMENT;
      written = putDecimal(command, written, index) + 1;
      int length = message.getIntLE(document);
      message.getBytes(document, command, written, length);
      written += length;
      document += length;
    }
    written++;
    putLength(command, array, written - array);
    return written;
  }

  private static void putLength(byte[] into, int at, int length) {
    into[at] = (byte) length;
    into[at + 1] = (byte) (length >> 8);
    into[at + 2] = (byte) (length >> 16);
    into[at + 3] = (byte) (length >> 24);
  }

  private static int digits(int number) {
    int digits = 1;
    for (int rest = number; rest >= 10; rest /= 10) {
      digits++;
    }
    return digits;
  }

  private static int putDecimal(byte[] into, int at, int number) {
    int end = at + digits(number);
    int rest = number;
    for (int i = end - 1; i >= at; i--) {
      into[i] = (byte) ('0' + rest % 10);
      rest /= 10;
    }
    return end;
  }
}

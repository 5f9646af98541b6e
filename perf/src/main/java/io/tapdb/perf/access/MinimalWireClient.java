// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.access;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.bson.codecs.DocumentCodec;

/** One connection over the wire protocol, without the threads and handshakes of a driver. */
final class MinimalWireClient implements AutoCloseable {
  private static final int HEADER_BYTES = 16;
  private static final int OP_MSG = 2013;
  private static final int BODY_PREFIX = 5;

  private final Socket socket;
  private final InputStream in;
  private final OutputStream out;

  /** Connects to a node on this machine. */
  MinimalWireClient(int port) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setTcpNoDelay(true);
    in = new BufferedInputStream(socket.getInputStream(), 1 << 16);
    out = socket.getOutputStream();
  }

  /** Encodes a command as a message. */
  private static byte[] message(Document command) {
    ByteBuffer document = new RawBsonDocument(command, new DocumentCodec()).getByteBuffer().asNIO();
    int length = HEADER_BYTES + BODY_PREFIX + document.remaining();
    return ByteBuffer.allocate(length)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putInt(length)
        .putInt(1)
        .putInt(0)
        .putInt(OP_MSG)
        .putInt(0)
        .put((byte) 0)
        .put(document)
        .array();
  }

  /** Runs a command and returns its reply. */
  Document run(Document command) throws IOException {
    out.write(message(command));
    int size = nextSize();
    in.skipNBytes(HEADER_BYTES + BODY_PREFIX - 4L);
    return new RawBsonDocument(in.readNBytes(size - HEADER_BYTES - BODY_PREFIX))
        .decode(new DocumentCodec());
  }

  private int nextSize() throws IOException {
    byte[] length = in.readNBytes(4);
    if (length.length < 4) {
      throw new EOFException("closed by the server");
    }
    return ByteBuffer.wrap(length).order(ByteOrder.LITTLE_ENDIAN).getInt();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}

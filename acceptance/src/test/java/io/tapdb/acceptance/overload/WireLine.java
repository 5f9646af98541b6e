// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.overload;

import io.tapdb.document.bson.Doc;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A line that speaks the MongoDB wire protocol. */
public final class WireLine implements Line {
  private static final int OP_MSG = 2013;

  /** The header, the flags and the kind of the only section. */
  private static final int BEFORE_BODY = 21;

  /** So that a test whose node hangs fails. */
  private static final int TIMEOUT_MILLIS = 300_000;

  private final Socket socket;
  private final DataInputStream in;

  /** A node stops reading from a client that does not read, so writing can block. */
  private final ExecutorService writer =
      Executors.newSingleThreadExecutor(Thread.ofVirtual().factory());

  public WireLine(int port) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    in = new DataInputStream(socket.getInputStream());
  }

  /** Sends a command and waits for its reply. */
  public Doc run(Doc command) throws IOException {
    write(command);
    return read();
  }

  @Override
  public synchronized void send(Doc command) {
    if (!writer.isShutdown()) {
      writer.execute(
          () -> {
            try {
              write(command);
            } catch (IOException closed) {
              // the reader notices it too
            }
          });
    }
  }

  @Override
  public Answer receive() throws IOException {
    return Answer.of(read());
  }

  private void write(Doc command) throws IOException {
    ByteBuffer message =
        ByteBuffer.allocate(BEFORE_BODY + command.length()).order(ByteOrder.LITTLE_ENDIAN);
    message.putInt(message.capacity()).putInt(1).putInt(0).putInt(OP_MSG).putInt(0).put((byte) 0);
    message.put(command.bytes(), command.offset(), command.length());
    socket.getOutputStream().write(message.array());
  }

  private Doc read() throws IOException {
    byte[] rest = new byte[Integer.reverseBytes(in.readInt()) - Integer.BYTES];
    in.readFully(rest);
    return Doc.at(rest, BEFORE_BODY - Integer.BYTES);
  }

  @Override
  public synchronized void close() {
    writer.shutdownNow();
    try {
      socket.close();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}

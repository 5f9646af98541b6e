// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.tapdb.document.bson.BsonCheck;
import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;

/**
 * A connection in MongoDB's wire protocol, without TLS, on which one thread runs one command at a
 * time. Any thread may close it. Deadlines are those of {@link System#nanoTime}.
 */
final class BlockingConnection implements Closeable {
  private static final int OP_MSG = 2013;

  /** The header, the flags, and the kind of the only section. */
  private static final int PREFIX_BYTES = 21;

  private static final int LEAST_BYTES = 5;
  private static final int MOST_BYTES = 16 << 20;
  private static final int CONNECT_MILLIS = 2000;
  private static final int NESTING = 20;

  private final Socket socket = new Socket(Proxy.NO_PROXY);
  private int requests;

  /**
   * Connects and logs in.
   *
   * @param login null for none
   * @throws io.tapdb.document.TapdbException if the login is refused
   */
  void open(HostPort to, RemoteLogin login, long deadline) throws IOException {
    socket.setTcpNoDelay(true);
    socket.connect(new InetSocketAddress(to.host(), to.port()), CONNECT_MILLIS);
    if (login != null) {
      MemberSecurity.Proof proof = login.begin();
      for (Doc step = proof.next(null); step != null; ) {
        step = proof.next(run(step, deadline));
      }
    }
  }

  /** Runs a command that has {@code $db}. After an exception the connection is of no more use. */
  Doc run(Doc command, long deadline) throws IOException {
    ByteBuffer request = littleEndian(new byte[PREFIX_BYTES + command.length()]);
    request.putInt(request.capacity()).putInt(++requests).putInt(0).putInt(OP_MSG);
    request.position(PREFIX_BYTES).put(command.bytes(), command.offset(), command.length());
    socket.getOutputStream().write(request.array());

    ByteBuffer prefix = littleEndian(read(PREFIX_BYTES, deadline));
    int length = prefix.getInt(0) - PREFIX_BYTES;
    boolean answers = prefix.getInt(8) == requests && prefix.getInt(12) == OP_MSG;
    if (!answers || length < LEAST_BYTES || length > MOST_BYTES) {
      throw new IOException("the other end does not speak the wire protocol");
    }
    byte[] reply = read(length, deadline);
    String problem = BsonCheck.problem(reply, 0, length, NESTING);
    if (problem != null) {
      throw new IOException("the reply is damaged: " + problem);
    }
    return new Doc(reply);
  }

  private byte[] read(int length, long deadline) throws IOException {
    byte[] bytes = new byte[length];
    InputStream in = socket.getInputStream();
    for (int done = 0; done < length; ) {
      long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
      if (left <= 0) {
        throw new SocketTimeoutException("no answer in time");
      }
      socket.setSoTimeout((int) Math.min(left, Integer.MAX_VALUE));
      int read = in.read(bytes, done, length - done);
      if (read < 0) {
        throw new EOFException("the other end closed the connection");
      }
      done += read;
    }
    return bytes;
  }

  private static ByteBuffer littleEndian(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException gone) {
      // nothing was left to send
    }
  }
}

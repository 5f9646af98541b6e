// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import io.tapdb.document.bson.BsonCheck;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.HostPort;
import io.tapdb.proto.silence.Silence;
import io.tapdb.server.peer.MemberSecurity;
import io.tapdb.server.peer.RemoteLogin;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/**
 * A connection in MongoDB's wire protocol, without TLS, on which one thread runs one command at a
 * time. It has no timeout: it notes when bytes move, and another thread ends a wait by closing it.
 */
final class BlockingConnection implements Closeable {
  private static final int OP_MSG = 2013;

  /** The header, the flags, and the kind of the only section. */
  private static final int PREFIX_BYTES = 21;

  private static final int MIN_BYTES = 5;
  private static final int MAX_BYTES = 64 << 20;
  private static final int CONNECT_MILLIS = 2000;
  private static final int NESTING = 200;
  private static final int WRITE_BYTES = 128 << 10;
  private static final Doc ON_ADMIN = new DocWriter().put("$db", "admin").build();

  private final Socket socket = new Socket(Proxy.NO_PROXY);
  private final Silence silence;
  private int requests;

  BlockingConnection(Silence silence) {
    this.silence = silence;
  }

  /**
   * Connects and logs in.
   *
   * @param login null for none
   * @throws io.tapdb.document.TapdbException if the login is refused
   */
  void open(HostPort to, RemoteLogin login) throws IOException {
    socket.setTcpNoDelay(true);
    socket.connect(new InetSocketAddress(to.host(), to.port()), CONNECT_MILLIS);
    if (login != null) {
      logIn(login);
    }
  }

  /** Logs in, also again; a refusal is thrown as by {@link #open}. */
  void logIn(RemoteLogin login) throws IOException {
    MemberSecurity.Proof proof = login.begin();
    for (Doc step = proof.next(null); step != null; ) {
      step = proof.next(run(step));
    }
  }

  /**
   * Runs a command on the database in its field {@code $db}, or else on {@code admin}. After an
   * exception the connection is of no more use.
   */
  Doc run(Doc command) throws IOException {
    send(command, command.has("$db") ? Doc.EMPTY : ON_ADMIN);
    ByteBuffer prefix = littleEndian(read(PREFIX_BYTES));
    int length = prefix.getInt(0) - PREFIX_BYTES;
    boolean answers = prefix.getInt(8) == requests && prefix.getInt(12) == OP_MSG;
    if (!answers || length < MIN_BYTES || length > MAX_BYTES) {
      throw new IOException("the other end does not speak the wire protocol");
    }
    byte[] reply = read(length);
    String problem = BsonCheck.problem(reply, 0, length, NESTING);
    if (problem != null) {
      throw new IOException("the reply is damaged: " + problem);
    }
    return new Doc(reply);
  }

  /** Sends the fields of two documents as one, without copying large ones. */
  private void send(Doc first, Doc second) throws IOException {
    int length = first.length() + second.length() - MIN_BYTES;
    byte[] head = new byte[PREFIX_BYTES + Integer.BYTES];
    ByteBuffer fields = littleEndian(head).putInt(PREFIX_BYTES + length).putInt(++requests);
    fields.putInt(0).putInt(OP_MSG).putInt(PREFIX_BYTES, length);
    OutputStream out = new BufferedOutputStream(socket.getOutputStream());
    out.write(head);
    for (Doc part : List.of(first, second)) {
      write(out, part.bytes(), part.offset() + Integer.BYTES, part.length() - MIN_BYTES);
    }
    out.write(0);
    out.flush();
  }

  /** The kernel takes a short request also on a dead line, so that is no movement. */
  private void write(OutputStream out, byte[] bytes, int from, int length) throws IOException {
    for (int done = 0; done < length; done += WRITE_BYTES) {
      if (done > 0) {
        silence.moved();
      }
      out.write(bytes, from + done, Math.min(WRITE_BYTES, length - done));
    }
  }

  private byte[] read(int length) throws IOException {
    byte[] bytes = new byte[length];
    for (int done = 0; done < length; ) {
      int read = socket.getInputStream().read(bytes, done, length - done);
      if (read < 0) {
        throw new EOFException("the other end closed the connection");
      }
      silence.moved();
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

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.proto.probe;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;

/**
 * One request and its reply on a blocking socket, within a deadline. It drives an engine, since
 * that is the form in which driver and server have their settings of TLS.
 */
final class Exchange implements Closeable {
  private static final int RECORD_BYTES = 64 << 10;

  private final Socket socket = new Socket(Proxy.NO_PROXY);
  private final ByteBuffer received = ByteBuffer.allocate(RECORD_BYTES);
  private final SSLEngine tls;
  private final long deadline;

  /** Without an engine, the connection is plain. */
  Exchange(SSLEngine tls, int timeoutMillis) {
    this.tls = tls;
    this.deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
  }

  private int millisLeft() throws IOException {
    long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
    if (left <= 0) {
      throw new IOException("no answer in time");
    }
    return (int) left;
  }

  void connect(InetSocketAddress address) throws IOException {
    socket.connect(address, millisLeft());
  }

  /** Takes the handshake, the request or the reply a step further. */
  void step(ByteBuffer request, ByteBuffer reply) throws IOException {
    socket.setSoTimeout(millisLeft());
    if (tls == null) {
      send(request);
      receive(reply);
      return;
    }
    HandshakeStatus status = tls.getHandshakeStatus();
    if (status == HandshakeStatus.NEED_TASK) {
      Optional.ofNullable(tls.getDelegatedTask()).ifPresent(Runnable::run);
    } else if (status == HandshakeStatus.NEED_WRAP
        || (status == HandshakeStatus.NOT_HANDSHAKING && request.hasRemaining())) {
      ByteBuffer records = ByteBuffer.allocate(RECORD_BYTES);
      check(tls.wrap(request, records));
      send(records.flip());
    } else {
      SSLEngineResult result = tls.unwrap(received.flip(), reply);
      received.compact();
      if (result.getStatus() == SSLEngineResult.Status.BUFFER_UNDERFLOW) {
        receive(received);
      } else {
        check(result);
      }
    }
  }

  private static void check(SSLEngineResult result) throws IOException {
    if (result.getStatus() != SSLEngineResult.Status.OK) {
      throw new IOException("TLS failed: " + result.getStatus());
    }
  }

  private void send(ByteBuffer from) throws IOException {
    byte[] bytes = new byte[from.remaining()];
    from.get(bytes);
    socket.getOutputStream().write(bytes);
  }

  private void receive(ByteBuffer into) throws IOException {
    int read =
        socket
            .getInputStream()
            .read(into.array(), into.arrayOffset() + into.position(), into.remaining());
    if (read <= 0) {
      throw new EOFException("the reply is cut off or too long");
    }
    into.position(into.position() + read);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.harness.set.Ports;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;

/**
 * A port that passes connections on to another one of this machine, as if that were far away. It
 * delays bytes, but neither limits nor loses them.
 */
final class DelayedPort implements Closeable {
  private static final int READ_BYTES = 256 << 10;
  private static final int BACKLOG = 50;

  private final ServerSocket listener;
  private final int target;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private volatile long oneWayNanos;

  /** Bytes on their way; none at the end of a connection. */
  private static final class Packet {
    final byte[] bytes;
    final long dueNanos;

    Packet(byte[] bytes, long dueNanos) {
      this.bytes = bytes;
      this.dueNanos = dueNanos;
    }
  }

  DelayedPort(int target) throws IOException {
    this.listener = new ServerSocket(Ports.next(), BACKLOG, InetAddress.getLoopbackAddress());
    this.target = target;
    start(this::accept);
  }

  String host() {
    return "127.0.0.1:" + listener.getLocalPort();
  }

  /** Sets the time of a round trip, and breaks the connections, as a new route would. */
  void roundTrip(Duration time) {
    oneWayNanos = time.toNanos() / 2;
    sockets.forEach(this::end);
  }

  private static void start(Runnable work) {
    Thread.ofPlatform().daemon().name("delay").start(work);
  }

  private void accept() {
    while (!listener.isClosed()) {
      Socket near = null;
      try {
        near = listener.accept();
        Socket far = new Socket(InetAddress.getLoopbackAddress(), target);
        carry(near, far);
        carry(far, near);
      } catch (IOException closedOrDown) {
        end(near);
      }
    }
  }

  private void carry(Socket from, Socket to) throws IOException {
    sockets.add(from);
    from.setTcpNoDelay(true);
    BlockingQueue<Packet> inFlight = new LinkedBlockingQueue<>();
    start(() -> receive(from, inFlight));
    start(() -> deliver(inFlight, to));
  }

  private void receive(Socket from, BlockingQueue<Packet> inFlight) {
    byte[] buffer = new byte[READ_BYTES];
    int count;
    do {
      try {
        count = Math.max(0, from.getInputStream().read(buffer));
      } catch (IOException broken) {
        count = 0;
      }
      inFlight.add(new Packet(Arrays.copyOf(buffer, count), System.nanoTime() + oneWayNanos));
    } while (count > 0);
  }

  private void deliver(BlockingQueue<Packet> inFlight, Socket to) {
    try {
      for (Packet next = inFlight.take(); next.bytes.length > 0; next = inFlight.take()) {
        while (next.dueNanos - System.nanoTime() > 0) {
          LockSupport.parkNanos(next.dueNanos - System.nanoTime());
        }
        to.getOutputStream().write(next.bytes);
      }
    } catch (IOException | InterruptedException broken) {
      // closing this side ends the other direction too
    }
    end(to);
  }

  private void end(Socket socket) {
    try {
      if (socket != null) {
        sockets.remove(socket);
        socket.close();
      }
    } catch (IOException ended) {
      // as it should
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    sockets.forEach(this::end);
  }
}

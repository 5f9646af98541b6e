// SPDX-License-Identifier: Apache-2.0
package io.tapdb.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A port on loopback that leads to another over a slow line. All connections share the line's rate
 * in each direction, and each has a queue before it.
 */
public final class NarrowLine implements AutoCloseable {
  private static final int PACKET_BYTES = 8 << 10;

  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final Direction up = new Direction();
  private final Direction down = new Direction();
  private final int target;
  private final long bytesPerSecond;
  private final int queueBytes;
  private volatile boolean dead;

  /** Begins to accept connections for that port of this machine. */
  public NarrowLine(int target, long bytesPerSecond, int queueBytes) throws IOException {
    this.target = target;
    this.bytesPerSecond = bytesPerSecond;
    this.queueBytes = queueBytes;
    start(this::accept);
  }

  private final class Direction {
    private final AtomicLong carried = new AtomicLong();
    private final AtomicLong freeNanos = new AtomicLong(System.nanoTime());

    void pass(int bytes) throws InterruptedException {
      long now = System.nanoTime();
      long takes = TimeUnit.SECONDS.toNanos(bytes) / bytesPerSecond;
      long due = freeNanos.updateAndGet(free -> (free - now > 0 ? free : now) + takes);
      TimeUnit.NANOSECONDS.sleep(due - now);
      carried.addAndGet(bytes);
    }
  }

  public int port() {
    return listener.getLocalPort();
  }

  /** The bytes that have passed towards the target. */
  public long bytesUp() {
    return up.carried.get();
  }

  /** The bytes that have passed from the target. */
  public long bytesDown() {
    return down.carried.get();
  }

  /** Delivers nothing from now on, and tells neither end. */
  public void die() {
    dead = true;
  }

  /** Breaks the open connections; new ones work. */
  public void reset() {
    sockets.forEach(this::end);
  }

  private static void start(Runnable work) {
    Thread.ofPlatform().daemon().name("narrow-line").start(work);
  }

  private void accept() {
    while (!listener.isClosed()) {
      Socket near = null;
      try {
        near = listener.accept();
        Socket far = new Socket(InetAddress.getLoopbackAddress(), target);
        carry(near, far, up);
        carry(far, near, down);
      } catch (IOException closedOrDown) {
        end(near);
      }
    }
  }

  private void carry(Socket from, Socket to, Direction direction) throws IOException {
    sockets.add(from);
    from.setTcpNoDelay(true);
    BlockingQueue<byte[]> queue = new LinkedBlockingQueue<>(1 + queueBytes / PACKET_BYTES);
    start(() -> receive(from, queue));
    start(() -> deliver(queue, to, direction));
  }

  /** An empty packet is the end. */
  private static void receive(Socket from, BlockingQueue<byte[]> queue) {
    byte[] buffer = new byte[PACKET_BYTES];
    try {
      int count;
      do {
        count = read(from, buffer);
        queue.put(Arrays.copyOf(buffer, count));
      } while (count > 0);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private static int read(Socket from, byte[] buffer) {
    try {
      return Math.max(0, from.getInputStream().read(buffer));
    } catch (IOException broken) {
      return 0;
    }
  }

  private void deliver(BlockingQueue<byte[]> queue, Socket to, Direction direction) {
    try {
      for (byte[] packet = queue.take(); packet.length > 0; packet = queue.take()) {
        if (!dead && !to.isClosed()) {
          direction.pass(packet.length);
          write(to, packet);
        }
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
    if (!dead) {
      end(to);
    }
  }

  private void write(Socket to, byte[] packet) {
    try {
      to.getOutputStream().write(packet);
    } catch (IOException broken) {
      end(to);
    }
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
    reset();
  }
}

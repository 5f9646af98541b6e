// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.backup.BackupRequests;
import io.tapdb.replica.peer.Peers;
import java.io.IOException;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Fetches the chunks of a backup on blocking connections of their own, and leaves all other calls
 * to the usual peers. In a tool that runs for seconds, gRPC is mostly interpreted, and costs more
 * than the bytes do. If such a connection fails, the usual peers take over for that node: they get
 * through where only HTTP/2 does, and can say what is wrong. Not for TLS. Thread-safe.
 */
public final class ChunkPeers extends CallsOnly implements AutoCloseable {
  private static final Executor THREADS =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("chunks-", 1).factory());

  private final Peers usual;
  private final RemoteLogin login;
  private final Set<BlockingConnection> open = ConcurrentHashMap.newKeySet();
  private final Map<HostPort, Deque<BlockingConnection>> idle = new ConcurrentHashMap<>();
  private final Set<HostPort> failed = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /**
   * Opens no connection yet.
   *
   * @param login that of the usual peers; null for none
   */
  public ChunkPeers(Peers usual, RemoteLogin login) {
    this.usual = usual;
    this.login = login;
  }

  @Override
  public void call(HostPort to, Doc command, long timeoutMillis, ReplyListener listener) {
    if (BackupRequests.isRead(command) && !failed.contains(to)) {
      long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
      THREADS.execute(() -> fetch(to, command, deadline, listener));
    } else {
      usual.call(to, command, timeoutMillis, listener);
    }
  }

  private void fetch(HostPort to, Doc command, long deadline, ReplyListener listener) {
    Doc reply;
    try {
      Doc request = new DocWriter().copyAll(command).put(IncomingLogin.DATABASE, "admin").build();
      reply = run(to, request, deadline);
    } catch (IOException | TapdbException broken) {
      failed.add(to);
      long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
      if (closed || left <= 0) {
        listener.failed("no answer from " + to + " in time");
      } else {
        usual.call(to, command, left, listener);
      }
      return;
    }
    listener.replied(reply);
  }

  private Doc run(HostPort to, Doc request, long deadline) throws IOException {
    Deque<BlockingConnection> free = idle.computeIfAbsent(to, any -> new ConcurrentLinkedDeque<>());
    BlockingConnection reused = free.poll();
    BlockingConnection connection = reused == null ? new BlockingConnection() : reused;
    try {
      if (reused == null) {
        open.add(connection);
        if (closed) {
          throw new IOException("the peers are closed");
        }
        connection.open(to, login, deadline);
      }
      Doc reply = connection.run(request, deadline);
      free.push(connection);
      return reply;
    } catch (IOException | TapdbException broken) {
      open.remove(connection);
      connection.close();
      throw broken;
    }
  }

  /** Closes its own connections, not the usual peers. */
  @Override
  public void close() {
    closed = true;
    open.forEach(BlockingConnection::close);
  }
}

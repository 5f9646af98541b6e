// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.election.config.HostPort;
import io.tapdb.proto.silence.Silence;
import io.tapdb.replica.peer.Line;
import io.tapdb.replica.peer.Peers;
import io.tapdb.server.peer.CallsOnly;
import io.tapdb.server.peer.RemoteLogin;
import java.io.IOException;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Makes a tool's calls that carry data on blocking connections of their own, and leaves all others
 * to the usual peers. In a process that runs for seconds, gRPC is mostly interpreted, and costs
 * more than the bytes do. If such a connection fails, the usual peers repeat the call and take over
 * for that node: they get through where only HTTP/2 does, and can say what is wrong. A call's time
 * limit counts only while no byte moves on any of the connections to its node. Not for TLS.
 * Thread-safe.
 */
final class BulkPeers extends CallsOnly implements AutoCloseable {
  private static final Executor THREADS =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("bulk-call-", 1).factory());

  /** A node drops large replies while those of its other wire clients fill their budget. */
  private static final Value DROPPED = Value.of(ErrorCode.RESOURCE_EXHAUSTED.code());

  private final Peers usual;
  private final RemoteLogin login;
  private final Predicate<Doc> isBulk;
  private final Set<BlockingConnection> open = ConcurrentHashMap.newKeySet();
  private final Map<HostPort, Deque<BlockingConnection>> idle = new ConcurrentHashMap<>();
  private final Map<HostPort, Silence> silences = new ConcurrentHashMap<>();
  private final Set<HostPort> failed = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /**
   * Opens no connection yet.
   *
   * @param login that of the usual peers; null for none
   * @param isBulk selects the commands that carry data; they must be idempotent
   */
  BulkPeers(Peers usual, RemoteLogin login, Predicate<Doc> isBulk) {
    this.isBulk = isBulk;
    this.usual = usual;
    this.login = login;
  }

  @Override
  public void call(HostPort to, Doc command, long timeoutMillis, ReplyListener listener) {
    if (isBulk.test(command) && !failed.contains(to)) {
      Silence silence = silences.computeIfAbsent(to, any -> new Silence(System::nanoTime));
      Limit limit =
          new Limit(silence, System.nanoTime(), TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
      THREADS.execute(() -> callWithin(limit, to, command, listener));
    } else {
      usual.call(to, command, timeoutMillis, listener);
    }
  }

  @Override
  public Optional<Line> line(HostPort to) {
    return usual.line(to);
  }

  private record Limit(Silence silence, long begunNanos, long nanos) {
    long leftNanos() {
      return silence.leftNanos(begunNanos, nanos);
    }
  }

  private void callWithin(Limit limit, HostPort to, Doc command, ReplyListener listener) {
    Doc reply;
    try {
      reply = run(to, command, limit);
    } catch (IOException | TapdbException broken) {
      failed.add(to);
      reply = null;
    }
    long left = TimeUnit.NANOSECONDS.toMillis(limit.leftNanos());
    if (reply != null && !reply.get("code").sameBytes(DROPPED) && !hasExpired(reply)) {
      listener.replied(reply);
    } else if (closed || left <= 0) {
      listener.failed("no answer from " + to + " in time");
    } else {
      usual.call(to, command, left, listener);
    }
  }

  private boolean hasExpired(Doc reply) {
    return login != null && login.hasExpiredBy(reply);
  }

  private Doc run(HostPort to, Doc command, Limit limit) throws IOException {
    Deque<BlockingConnection> free = idle.computeIfAbsent(to, any -> new ConcurrentLinkedDeque<>());
    BlockingConnection reused = free.poll();
    BlockingConnection connection =
        reused == null ? new BlockingConnection(limit.silence()) : reused;
    CompletableFuture<Void> ended = new CompletableFuture<>();
    limit.silence().watch(limit.begunNanos(), limit.nanos(), ended, connection::close);
    try {
      if (reused == null) {
        open.add(connection);
        if (closed) {
          throw new IOException("the peers are closed");
        }
        connection.open(to, login);
      }
      Doc reply = connection.run(command);
      if (hasExpired(reply)) {
        connection.logIn(login);
        reply = connection.run(command);
      }
      free.push(connection);
      return reply;
    } catch (IOException | TapdbException broken) {
      open.remove(connection);
      connection.close();
      throw broken;
    } finally {
      ended.complete(null);
    }
  }

  /** Closes its own connections, not the usual peers. */
  @Override
  public void close() {
    closed = true;
    open.forEach(BlockingConnection::close);
  }
}

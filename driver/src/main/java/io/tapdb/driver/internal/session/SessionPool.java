// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.session;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.bson.BsonDocument;

/** A pool of idle sessions, most recently used first. Thread-safe. */
public final class SessionPool {
  /** Servers drop a session after 30 idle minutes; one close to that age is not reused. */
  private static final long USABLE_NANOS = TimeUnit.MINUTES.toNanos(29);

  /** Maximum number of sessions in one endSessions command. */
  private static final int MAX_KEPT = 10_000;

  private final Deque<ServerSession> idle = new ArrayDeque<>();

  /** Takes a session out of the pool, or creates one. */
  public ServerSession acquire() {
    long now = System.nanoTime();
    synchronized (idle) {
      ServerSession newest = idle.pollFirst();
      if (newest != null && !newest.isIdleFor(USABLE_NANOS, now)) {
        return newest;
      }
      // the rest is older still
      idle.clear();
    }
    return new ServerSession(UUID.randomUUID());
  }

  /**
   * Returns a session to the pool.
   *
   * @param broken whether one of its commands may still be running somewhere, so that it must not
   *     be reused
   */
  public void release(ServerSession session, boolean broken) {
    if (broken) {
      return;
    }
    session.used(System.nanoTime());
    synchronized (idle) {
      if (idle.size() < MAX_KEPT) {
        idle.addFirst(session);
      }
    }
  }

  /** Empties the pool and returns the session ids. */
  public List<BsonDocument> empty() {
    synchronized (idle) {
      List<BsonDocument> ids = idle.stream().map(ServerSession::id).toList();
      idle.clear();
      return ids;
    }
  }

  /** Number of idle sessions. */
  public int size() {
    synchronized (idle) {
      return idle.size();
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.Workers;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Decides how long a member of an origin may take to begin its answer; one that has begun is up to
 * {@link Peers#call}. A member that misses its time but answers a ping is slow, not gone: it builds
 * an expensive round, or proves that it is the primary. It is then waited for while it answers
 * pings. Thread-safe.
 */
final class OriginCalls {
  private static final long ANSWER_MILLIS = 3000;

  /**
   * Also covers the election timeout, which a primary with only an arbiter left has to wait out.
   */
  private static final long SLOW_MILLIS = 200_000;

  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final Doc PING = new DocWriter().put("ping", 1).build();

  private final Peers peers;
  private final Workers workers;
  private final NodeClock clock;
  private final Set<HostPort> slow = ConcurrentHashMap.newKeySet();

  OriginCalls(Peers peers, Workers workers, NodeClock clock) {
    this.peers = peers;
    this.workers = workers;
    this.clock = clock;
  }

  /** Sends a command with which the member waits so long if it has nothing to send. */
  void call(HostPort host, Doc command, long waitMillis, Peers.ReplyListener listener) {
    new Call(host, waitMillis + ANSWER_MILLIS, listener).send(command);
  }

  private final class Call implements Peers.ReplyListener {
    private final HostPort host;
    private final long usualMillis;
    private final Peers.ReplyListener listener;
    private final boolean isPatient;
    private final long sentNanos = clock.nanos();
    private final AtomicBoolean ended = new AtomicBoolean();

    Call(HostPort host, long usualMillis, Peers.ReplyListener listener) {
      this.host = host;
      this.usualMillis = usualMillis;
      this.listener = listener;
      this.isPatient = slow.contains(host);
    }

    void send(Doc command) {
      if (isPatient) {
        watch();
      }
      peers.call(host, command, isPatient ? SLOW_MILLIS : usualMillis, this);
    }

    private void watch() {
      workers.schedule(
          usualMillis - ANSWER_MILLIS / 2,
          () -> {
            if (!ended.get()) {
              peers.call(
                  host, PING, ANSWER_MILLIS, Peers.ReplyListener.of(pong -> watch(), this::failed));
            }
          });
    }

    private boolean isLate() {
      return (clock.nanos() - sentNanos) / NANOS_PER_MILLI >= usualMillis - usualMillis / 10;
    }

    @Override
    public void begun(Doc preface) {
      if (!ended.get()) {
        listener.begun(preface);
      }
    }

    @Override
    public boolean isWanted() {
      return listener.isWanted();
    }

    @Override
    public boolean isCharged(long bytes) {
      return listener.isCharged(bytes);
    }

    @Override
    public void foundNoRoom(long bytes, String reason) {
      if (ended.compareAndSet(false, true)) {
        listener.foundNoRoom(bytes, reason);
      }
    }

    @Override
    public void replied(Doc reply) {
      if (ended.compareAndSet(false, true)) {
        if (!isLate()) {
          slow.remove(host);
        }
        listener.replied(reply);
      }
    }

    @Override
    public void failed(String reason) {
      if (!ended.compareAndSet(false, true)) {
        return;
      }
      if (isPatient) {
        slow.remove(host);
      } else if (isLate()) {
        peers.call(
            host, PING, ANSWER_MILLIS, Peers.ReplyListener.of(pong -> slow.add(host), gone -> {}));
      }
      listener.failed(reason);
    }
  }
}

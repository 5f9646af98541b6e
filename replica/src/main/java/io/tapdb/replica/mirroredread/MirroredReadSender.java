// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.mirroredread;

import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.peer.Peers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/**
 * Sends mirrored reads to secondaries and ignores the replies. The number of reads in flight to
 * each member is limited, so that they do not pile up if it hangs. Thread-safe.
 */
final class MirroredReadSender {
  /** A member gets some time beyond its own limit before the call is given up. */
  private static final int GRACE_MILLIS = 200;

  private final Peers peers;
  private final int maxInFlight;
  private final Map<HostPort, AtomicInteger> inFlight = new ConcurrentHashMap<>();
  final LongAdder sent = new LongAdder();
  final LongAdder failed = new LongAdder();
  final LongAdder answered = new LongAdder();
  final LongAdder heldBack = new LongAdder();

  MirroredReadSender(Peers peers, int maxInFlight) {
    this.peers = peers;
    this.maxInFlight = maxInFlight;
  }

  void send(HostPort to, List<Doc> copies, int maxTimeMillis) {
    int count = copies.size();
    AtomicInteger now = inFlight.computeIfAbsent(to, host -> new AtomicInteger());
    if (now.addAndGet(count) > maxInFlight) {
      now.addAndGet(-count);
      heldBack.add(count);
      return;
    }
    sent.add(count);
    peers.call(
        to,
        MirroredReadBuilder.message(copies, maxTimeMillis),
        (long) maxTimeMillis + GRACE_MILLIS,
        new Peers.ReplyListener() {
          @Override
          public void replied(Doc reply) {
            now.addAndGet(-count);
            answered.add(count);
          }

          @Override
          public void failed(String reason) {
            now.addAndGet(-count);
            failed.add(count);
          }
        });
  }

  /** Mirrored reads that were sent and not answered yet. */
  long pending() {
    return inFlight.values().stream().mapToLong(AtomicInteger::get).sum();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.mirroredread;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.mirrorreads.MirrorQueue;
import io.tapdb.mirrorreads.MirrorSampler;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.parameter.Parameters;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.port.Workers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.random.RandomGenerator;

/**
 * Mirrors some reads of the primary to the electable secondaries, so that their caches are warm
 * when one of them becomes primary. Fire and forget: a mirrored read waits in a bounded queue to be
 * sent in a batch, or is dropped. Thread-safe.
 */
public final class ReadMirror {
  private static final int CAPACITY = 2048;

  /** Larger reads cost more to mirror than they are worth. */
  private static final int MAX_BYTES = 8 * 1024;

  private static final int PER_CONNECTION = 256;

  /**
   * The maximum number of reads in one message. Few large messages are better: each costs both
   * sides as much as running a hundred mirrored reads, because rarely used code is cold, and delays
   * clients if members share processors.
   */
  private static final int BATCH = 1024;

  /** How long the first read of a batch waits for more while reads are rare. */
  private static final int GATHER_MILLIS = 500;

  /** How long it waits if the last batch had {@link #MANY} reads: warming caches is not urgent. */
  private static final int GATHER_MANY_MILLIS = 1000;

  private static final int MANY = 50;

  /** A mirrored read that could not be sent for this long no longer reflects the workload. */
  private static final int STALE_MILLIS = 5000;

  private static final String LOCAL = "local";

  private record Copy(String database, Doc command, List<HostPort> to) {}

  private record Targets(Optional<SetConfig> config, int self, List<HostPort> hosts) {}

  private final Membership member;
  private final Parameters parameters;
  private final NodeClock clock;
  private final Workers workers;
  private final MirrorSampler sampler;
  private final MirroredReadSender sender;
  private final Object lock = new Object();
  private final MirrorQueue<Copy> queue = new MirrorQueue<>(CAPACITY);
  private final int batch;
  private final AtomicBoolean timed = new AtomicBoolean();
  private final LongAdder offer = new LongAdder();
  private final LongAdder processed = new LongAdder();
  private volatile int gatherMillis = GATHER_MILLIS;
  private volatile Targets targets = new Targets(Optional.empty(), -1, List.of());

  /**
   * The mirror of a member.
   *
   * @param random source of randomness; thread-safe
   */
  public ReadMirror(
      Membership member,
      Peers peers,
      Parameters parameters,
      NodeClock clock,
      Workers workers,
      RandomGenerator random) {
    this.member = member;
    this.parameters = parameters;
    this.clock = clock;
    this.workers = workers;
    this.sampler = new MirrorSampler(random);
    int connections = parameters.mirrorReadsMaxConnPoolSize.get().intValue();
    int inFlight = connections * PER_CONNECTION;
    this.batch = Math.min(BATCH, inFlight);
    this.sender = new MirroredReadSender(peers, inFlight);
  }

  /** Offers a read, or a write that begins with one. Never blocks and never fails. */
  public void offer(String database, Doc command) {
    if (!member.isInSet()) {
      return;
    }
    SetView view = member.view();
    if (!view.isWritable() || database.equals(LOCAL) || !MirroredReadBuilder.reads(command)) {
      return;
    }
    offer.increment();
    double rate = parameters.mirrorReads.get().samplingRate();
    List<HostPort> picked = sampler.pick(rate, targets(view));
    if (picked.isEmpty() || command.length() > MAX_BYTES) {
      return;
    }
    Copy copy = new Copy(database, command, picked);
    boolean full;
    synchronized (lock) {
      boolean taken = queue.offer(copy, clock.instant().plusMillis(STALE_MILLIS));
      full = taken && queue.size() == batch;
    }
    if (full) {
      workers.execute(this::drain);
    } else if (timed.compareAndSet(false, true)) {
      workers.schedule(gatherMillis, this::drainInTime);
    }
  }

  /** The electable members that are visible to clients. */
  private List<HostPort> targets(SetView view) {
    Targets known = targets;
    Optional<SetConfig> config = view.config();
    if (known.self() != view.core().selfId() || !known.config().equals(config)) {
      int self = view.core().selfId();
      List<HostPort> hosts =
          config.stream()
              .flatMap(each -> each.members().stream())
              .filter(each -> each.id() != self && each.isElectable() && !each.options().hidden())
              .map(Member::host)
              .toList();
      known = new Targets(config, self, hosts);
      targets = known;
    }
    return known.hosts();
  }

  private void drainInTime() {
    synchronized (lock) {
      gatherMillis = queue.size() < MANY ? GATHER_MILLIS : GATHER_MANY_MILLIS;
    }
    timed.set(false);
    drain();
  }

  /** Sends what is queued. Two threads may do so at once: each read is taken by one of them. */
  private void drain() {
    Map<HostPort, List<Doc>> batches = new HashMap<>();
    for (Optional<Copy> next = poll(); next.isPresent(); next = poll()) {
      Doc copy = MirroredReadBuilder.of(next.get().database(), next.get().command());
      if (copy != null) {
        next.get().to().forEach(host -> add(host, copy, batches));
      }
    }
    batches.forEach(this::send);
  }

  private void add(HostPort host, Doc copy, Map<HostPort, List<Doc>> batches) {
    List<Doc> copies = batches.computeIfAbsent(host, any -> new ArrayList<>());
    copies.add(copy);
    if (copies.size() == batch) {
      send(host, batches.remove(host));
    }
  }

  private Optional<Copy> poll() {
    synchronized (lock) {
      return queue.poll(clock.instant());
    }
  }

  private void send(HostPort host, List<Doc> copies) {
    sender.send(host, copies, parameters.mirrorReads.get().maxTimeMs());
  }

  /** Counts a mirrored read that was run here for a primary. */
  public void processed() {
    processed.increment();
  }

  /** The number of mirrored reads that were run here. */
  public long processedCount() {
    return processed.sum();
  }

  /** Writes the {@code mirroredReads} section of {@code serverStatus}. */
  public void write(DocWriter into) {
    MirrorQueue.Counts counts;
    synchronized (lock) {
      counts = queue.counts();
    }
    into.put("seen", offer.sum())
        .put("sent", sender.sent.sum())
        .put("erroredDuringSend", sender.failed.sum())
        .put("processedAsSecondary", processed.sum())
        .put("resolved", sender.answered.sum() + sender.failed.sum())
        .put("pending", sender.pending())
        .put("dropped", counts.droppedFull() + counts.droppedLate() + sender.heldBack.sum())
        .put("mirrored", counts.accepted());
  }
}

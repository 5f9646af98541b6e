// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.election.config.Member;
import io.tapdb.election.message.Position;
import io.tapdb.oplog.Divergence;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.peer.PeerStream;
import io.tapdb.replica.peer.StreamListener;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * A stream from the sync source: receives batches that continue the local oplog, appends them, and
 * reports progress. Confined to one executor, except for the callbacks of the stream.
 *
 * <p>Entries for which the oplog has no room yet wait here; the source stops sending when there is
 * no progress.
 */
final class OplogReceiver implements StreamListener {
  /** Decides what follows from the messages; called on the executor. */
  interface Owner {
    /** The source has the last local entry: entries will follow. */
    void matched(OplogReceiver follower);

    /** The source does not have it. */
    void mismatched(OplogReceiver follower, SourceMessage.Mismatch what);

    /** The source is on an abandoned branch, which lacks a committed entry. */
    void diverged(OplogReceiver follower);

    /** The source sent its state. */
    void received(OplogReceiver follower, SourceFacts facts, boolean withEntries);

    /** Bytes of a long message have arrived. */
    void arriving(OplogReceiver follower);

    /** Entries were appended. */
    void appended(OplogReceiver follower);

    /**
     * The oplog has no room at present; {@link OplogReceiver#resumeIfWaiting} continues when there
     * may be.
     */
    void waitingForRoom(OplogReceiver follower);

    /** The stream cannot be used any longer. */
    void ended(OplogReceiver follower, String reason, boolean nonsense);

    /** An entry arrived that is too large for the local oplog. */
    void tooLarge(RawEntry entry);
  }

  private final PlaneContext context;
  private final Owner owner;
  private final Member source;
  private final Deque<SourceMessage.Batch> inbox = new ArrayDeque<>();
  private PeerStream stream;
  private SourceFacts facts;
  private int nextOfBatch;
  private FollowerReport reported;
  private boolean matched;
  private boolean starved;
  private boolean onlyDurable;
  private long round;
  private long receivedAtNanos;
  private long reportedAtNanos;
  private boolean ended;

  OplogReceiver(PlaneContext context, Owner owner, Member source, long nowNanos) {
    this.context = context;
    this.owner = owner;
    this.source = source;
    this.receivedAtNanos = nowNanos;
    this.reportedAtNanos = nowNanos;
  }

  void stream(PeerStream opened) {
    stream = opened;
  }

  Member source() {
    return source;
  }

  /** The last state that the source sent, or null. */
  SourceFacts facts() {
    return facts;
  }

  boolean isMatched() {
    return matched;
  }

  /** Whether entries wait for room in the oplog. */
  boolean isWaitingForRoom() {
    return starved && !ended;
  }

  long receivedAtNanos() {
    return receivedAtNanos;
  }

  void receivedAt(long nowNanos) {
    receivedAtNanos = nowNanos;
  }

  long reportedAtNanos() {
    return reportedAtNanos;
  }

  /** Closes the stream; nothing is appended after this. */
  void end() {
    if (!ended) {
      ended = true;
      inbox.forEach(batch -> forget(batch, nextOfBatch(batch)));
      inbox.clear();
      stream.close();
    }
  }

  @Override
  public void message(byte[] bytes) {
    context.replicationExecutor().execute(() -> take(bytes));
  }

  @Override
  public void arriving() {
    context.replicationExecutor().execute(() -> owner.arriving(this));
  }

  @Override
  public void ended(String reason) {
    context.replicationExecutor().execute(() -> fail(reason, false));
  }

  private void fail(String reason, boolean nonsense) {
    if (!ended) {
      end();
      owner.ended(this, reason, nonsense);
    }
  }

  private void take(byte[] bytes) {
    if (ended) {
      return;
    }
    try {
      switch (SourceMessage.decode(bytes)) {
        case SourceMessage.Batch batch -> take(batch, bytes.length);
        case SourceMessage.Mismatch mismatch -> {
          hear(mismatch.facts(), false);
          end();
          owner.mismatched(this, mismatch);
        }
        case SourceMessage.Refusal refusal -> fail(refusal.reason(), false);
      }
    } catch (WireReader.WireFault nonsense) {
      fail(nonsense.getMessage(), true);
    }
  }

  private void hear(SourceFacts said, boolean withEntries) {
    facts = said;
    // update the term before its entries: a report about them must not carry an older term
    context.progress().enterTerm(said.term());
    owner.received(this, said, withEntries);
  }

  private void take(SourceMessage.Batch batch, int bytes) throws WireReader.WireFault {
    OpTime before = inbox.isEmpty() ? context.oplog().last() : inbox.getLast().last();
    if (!batch.previous().equals(before)) {
      throw new WireReader.WireFault(
          "the source continues after "
              + batch.previous()
              + " and the local oplog after "
              + before);
    }
    count(batch, bytes);
    boolean wantsMore = onlyDurable && !batch.onlyDurable();
    onlyDurable = batch.onlyDurable();
    hear(batch.facts(), !batch.entries().isEmpty());
    if (ended) {
      return;
    }
    boolean asks = batch.round() != round;
    round = batch.round();
    context.progress().enterRound(facts.term(), round);
    if (!matched) {
      matched = true;
      owner.matched(this);
    } else if (asks) {
      report(receivedAtNanos);
    }
    // rounds keep coming while entries wait for room, and must not pile up behind them
    if (!batch.entries().isEmpty()) {
      inbox.add(batch);
    }
    for (RawEntry entry : batch.entries()) {
      context.metrics().entriesWaiting.increment();
      context.metrics().bytesWaiting.add(entry.bytes().length);
    }
    work();
    if (wantsMore) {
      reportNews(receivedAtNanos);
    }
  }

  private int nextOfBatch(SourceMessage.Batch batch) {
    return batch == inbox.peek() ? nextOfBatch : 0;
  }

  /** Drops the waiting entries from there on, because they will not be appended. */
  private void forget(SourceMessage.Batch batch, int from) {
    for (RawEntry entry : batch.entries().subList(from, batch.entries().size())) {
      taken(entry);
    }
  }

  private void taken(RawEntry entry) {
    context.metrics().entriesWaiting.decrement();
    context.metrics().bytesWaiting.add(-entry.bytes().length);
  }

  private void count(SourceMessage.Batch batch, int bytes) {
    DataMetrics metrics = context.metrics();
    metrics.batchesReceived.increment();
    metrics.bytesReceived.add(bytes);
    metrics.entriesReceived.add(batch.entries().size());
    if (batch.entries().isEmpty()) {
      metrics.emptyBatchesReceived.increment();
    }
  }

  void resumeIfWaiting() {
    if (isWaitingForRoom()) {
      work();
    }
  }

  /** Appends the entries for which there is room. */
  void work() {
    if (!ended) {
      context.progress().beginBatch();
      boolean open = context.oplog().data().use(this::append);
      context.progress().endBatch();
      if (!open) {
        fail("the data of this member are closed at present", false);
      }
    }
  }

  private void append() {
    boolean any = false;
    starved = false;
    while (!inbox.isEmpty() && !starved && !ended) {
      List<RawEntry> entries = inbox.peek().entries();
      if (nextOfBatch == entries.size()) {
        inbox.remove();
        nextOfBatch = 0;
      } else if (skipsCommitPoint(entries.get(nextOfBatch))) {
        end();
        owner.diverged(this);
      } else if (context.isHeldBack(entries.get(nextOfBatch))) {
        starved = true;
      } else if (context.canAcceptMore() && context.oplog().hasRoomFor(entries.get(nextOfBatch))) {
        RawEntry entry = entries.get(nextOfBatch++);
        context.oplog().append(entry);
        taken(entry);
        context.metrics().entriesUnapplied.increment();
        context.metrics().bytesUnapplied.add(entry.bytes().length);
        any = true;
      } else if (context.oplog().isTooLarge(entries.get(nextOfBatch))) {
        owner.tooLarge(entries.get(nextOfBatch));
        end();
      } else {
        starved = true;
      }
    }
    if (any) {
      context.oplog().appended();
      // writers may be waiting for this member, so its long reads give way
      context.setup().ports().workers().admission().served(false, receivedAtNanos);
    }
    if (!ended) {
      learnCommitted();
      if (any) {
        owner.appended(this);
      }
      if (starved) {
        owner.waitingForRoom(this);
      }
    }
  }

  /**
   * A heartbeat can put the commit point beyond the end of the local oplog. A source that passes
   * over it is on an abandoned branch, whose entries must not count as committed.
   */
  private boolean skipsCommitPoint(RawEntry next) {
    OpTime committed = context.progress().committed().opTime();
    return Divergence.mayBeAbandoned(facts.last(), context.progress().term())
        && committed.isAfter(context.oplog().last())
        && next.opTime().isAfter(committed);
  }

  private void learnCommitted() {
    Position received = context.oplog().positions().written();
    context.progress().learnFromSource(facts.committed(), received);
  }

  /** Reports the progress of this member and its followers to the source, if it has changed. */
  void reportNews(long nowNanos) {
    OpTime durable = context.oplog().positions().durable().opTime();
    FollowerReport report = new FollowerReport(context.oplog().last(), context.progress().rows());
    // an fsync in progress leads to another report
    boolean canWait = onlyDurable && report.received().isAfter(durable);
    if (report.hasNews(reported, !canWait)) {
      send(report, nowNanos);
    }
  }

  /** Reports the progress to the source, which also serves as a keepalive. */
  void report(long nowNanos) {
    send(new FollowerReport(context.oplog().last(), context.progress().rows()), nowNanos);
  }

  private void send(FollowerReport report, long nowNanos) {
    if (matched && !ended) {
      reported = report;
      reportedAtNanos = nowNanos;
      stream.send(report.encode());
      context.metrics().reportsSent.increment();
    }
  }
}

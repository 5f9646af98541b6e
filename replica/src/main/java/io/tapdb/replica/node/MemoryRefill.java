// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.node;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.election.config.Member;
import io.tapdb.engine.Engine;
import io.tapdb.engine.store.HeldRecords;
import io.tapdb.engine.write.MemoryApplier;
import io.tapdb.engine.write.MemoryPart;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.SetView;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Gets the documents of collections in memory back from other members, after a restart or an
 * initial sync, round by round. A primary that finds no member with them gives them up, for all.
 */
public final class MemoryRefill {
  private static final int LOG_REFILLED = 60101;
  private static final int LOG_GIVEN_UP = 60102;
  private static final long CALL_MILLIS = 5000;
  private static final long POLL_MILLIS = 20;

  /** How long a primary waits for members that do not answer, and may have the documents. */
  private static final long TIMEOUT_NANOS = 10_000_000_000L;

  private final NodeContext node;
  private final Peers peers;
  private final AtomicBoolean busy = new AtomicBoolean();

  /** When a member last had the documents, or this one was no primary; one round at a time. */
  private volatile long hopeNanos;

  private volatile boolean stopped;

  public MemoryRefill(NodeContext node, Peers peers) {
    this.node = node;
    this.peers = peers;
    this.hopeNanos = node.clock().nanos();
  }

  /** Begins a round if documents may be missing and none is in progress; cheap otherwise. */
  public void check() {
    Engine engine = node.engine();
    if (engine.memory().mayLackDocuments() && !stopped && busy.compareAndSet(false, true)) {
      new Round(engine).begin();
    }
  }

  public void stop() {
    stopped = true;
  }

  /** One part of one collection. Its steps follow each other, on any thread. */
  private final class Round implements Peers.ReplyListener {
    private final Engine engine;
    private final Deque<Member> toAsk = new ArrayDeque<>();
    private MemoryApplier.Need need;
    private Member asked;

    /** Whether a member has the documents, but not as of an entry that is of use yet. */
    private boolean hope;

    private boolean unanswered;

    Round(Engine engine) {
      this.engine = engine;
    }

    void begin() {
      step(() -> engine.memory().nextNeed(this::found));
    }

    /** Runs the next step, unless the data have been closed or reopened. */
    private void step(Runnable next) {
      if (stopped
          || !node.data()
              .use(() -> (node.engine() == engine ? next : (Runnable) this::end).run())) {
        end();
      }
    }

    /** The same for a caller that must not do the work itself; a node alone has no such callers. */
    private void later(Runnable next) {
      if (node.member().isInSet()) {
        node.workers().execute(() -> step(next));
      } else {
        step(next);
      }
    }

    private void end() {
      busy.set(false);
    }

    private void found(MemoryApplier.Need found) {
      need = found;
      if (need == null) {
        end();
      } else {
        later(this::askAll);
      }
    }

    private void askAll() {
      if (node.member().isInSet()) {
        SetView view = node.member().view();
        view.config().ifPresent(config -> config.members().forEach(member -> add(member, view)));
      }
      askNext();
    }

    private void add(Member member, SetView view) {
      if (member.options().arbiterOnly() || member.id() == view.core().selfId()) {
        return;
      }
      if (view.primary().filter(member::equals).isPresent()) {
        toAsk.addFirst(member);
      } else {
        toAsk.addLast(member);
      }
    }

    private void askNext() {
      asked = toAsk.poll();
      if (asked == null) {
        nobodyHasThem();
      } else {
        peers.call(asked.host(), MemoryMessages.request(need), CALL_MILLIS, this);
      }
    }

    @Override
    public void failed(String reason) {
      unanswered = true;
      later(this::askNext);
    }

    @Override
    public void replied(Doc reply) {
      if (Numbers.toDouble(reply.get("ok")) != 1) {
        failed(reply.toString());
        return;
      }
      later(() -> received(MemoryMessages.part(reply)));
    }

    private void received(MemoryPart part) {
      if (part == null || need.since().isAfter(part.at())) {
        // a delayed member would keep the collection closed for its whole delay
        hope |= part != null && asked.options().secondaryDelaySecs() == 0;
        askNext();
      } else {
        hopeNanos = node.clock().nanos();
        take(part);
      }
    }

    /** Waits until this member has come as far as the other one had. */
    private void take(MemoryPart part) {
      if (part.at().isAfter(engine.published())) {
        node.workers().schedule(POLL_MILLIS, () -> step(() -> take(part)));
      } else if (isOwnHistory(part.at())) {
        engine.memory().refill(need, part, taken -> later(() -> refilled(part, taken)));
      } else {
        // one of the two is about to roll back
        hope = true;
        askNext();
      }
    }

    private boolean isOwnHistory(OpTime entry) {
      try {
        return entry.equals(engine.published()) || node.oplog().has(entry);
      } catch (IOException dropped) {
        return false;
      }
    }

    private void refilled(MemoryPart part, boolean taken) {
      if (taken && asked != null && part.upTo() == HeldRecords.ALL) {
        node.log()
            .info(
                NodeLog.Component.REPL,
                LOG_REFILLED,
                "Got the documents of a collection in memory back from another member",
                facts().put("from", asked.host().toString()));
      }
      end();
      if (taken) {
        check();
      }
    }

    private DocWriter facts() {
      return new DocWriter().put("ns", String.valueOf(engine.memory().nameOf(need.collection())));
    }

    private void nobodyHasThem() {
      boolean inSet = node.member().isInSet();
      long now = node.clock().nanos();
      if (hope || (inSet && !node.member().view().isWritable())) {
        hopeNanos = now;
        end();
      } else if (unanswered && now - hopeNanos < TIMEOUT_NANOS) {
        end();
      } else {
        engine.memory().giveUp(need.collection(), new GivenUp(inSet));
      }
    }

    private final class GivenUp implements WriteListener<Boolean> {
      private final boolean inSet;

      GivenUp(boolean inSet) {
        this.inSet = inSet;
      }

      @Override
      public void committed(Boolean lost, OpTime at) {
        if (lost) {
          node.log()
              .warn(
                  NodeLog.Component.REPL,
                  LOG_GIVEN_UP,
                  "No member that can be reached has the documents of a collection in memory; it is empty now",
                  facts());
        }
        end();
        later(MemoryRefill.this::check);
      }

      @Override
      public void failed(RuntimeException failure) {
        if (inSet
            || !(failure instanceof TapdbException refused)
            || refused.code() != ErrorCode.ILLEGAL_OPERATION) {
          end();
          return;
        }
        // a node that never writes, so its log needs no entry that says so
        MemoryPart nothing = new MemoryPart(need.since(), HeldRecords.ALL, new TreeMap<>());
        engine.memory().refill(need, nothing, taken -> refilled(nothing, taken));
      }
    }
  }
}

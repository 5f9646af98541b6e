// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

import io.tapdb.document.MemoryAccount;
import io.tapdb.document.Reservation;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.admission.HeapShortage;
import io.tapdb.replica.peer.Line;
import io.tapdb.replica.port.Workers;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * Charges a reader for a {@link FeedMessage#isLarge large} round until it is done with it. A round
 * that does not fit, into the account or into the heap, is dropped, and asked for again once its
 * memory is reserved. So any number of links can lag behind large transactions, and a node that
 * starts with them has memory to apply them. Thread-safe.
 */
final class ChargedSource implements FeedSource {
  private static final long PAUSE_MILLIS = 50;
  private static final long LONGEST_PAUSE_MILLIS = 5000;

  private final FeedSource source;
  private final Turns turns;
  private final Workers workers;
  private final Reservation memory;
  private volatile boolean closed;

  /** The memory for the large rounds of all readers, and the order of those that wait for it. */
  static final class Turns {
    private final MemoryAccount account;
    private final SequencedSet<Reservation> waiting = new LinkedHashSet<>();

    Turns(MemoryAccount account) {
      this.account = account;
    }

    /**
     * Reserves so many bytes in all, or keeps the reader's place. A round alone always fits. A
     * reader that has its turn may take more, since a round needs more than the bytes of its reply.
     */
    private synchronized boolean tryReserve(Reservation memory, long bytes) {
      long more = bytes - memory.bytes();
      if (more <= 0) {
        return true;
      }
      waiting.add(memory);
      if (memory.bytes() == 0 && !waiting.getFirst().equals(memory)) {
        return false;
      }
      if (account.used() == memory.bytes()) {
        memory.growAnyway(more);
      } else if (!memory.tryGrow(more)) {
        return false;
      }
      return waiting.remove(memory);
    }

    private synchronized void leave(Reservation memory) {
      waiting.remove(memory);
    }
  }

  ChargedSource(FeedSource source, Turns turns, Workers workers) {
    this.source = source;
    this.turns = turns;
    this.workers = workers;
    this.memory = turns.account.open();
  }

  @Override
  public void ask(FeedRequest request, Listener listener) {
    giveBack();
    source.ask(request, new Charging(request, listener));
  }

  private boolean tryReserve(long bytes) {
    boolean reserved = turns.tryReserve(memory, bytes);
    if (closed) {
      turns.leave(memory);
    }
    return reserved;
  }

  @Override
  public void release() {
    giveBack();
    source.release();
  }

  @Override
  public Optional<Line> line() {
    return source.line();
  }

  private void giveBack() {
    memory.shrink(memory.bytes());
  }

  @Override
  public void close() {
    closed = true;
    memory.close();
    turns.leave(memory);
    source.close();
  }

  private final class Charging implements Listener {
    private final FeedRequest request;
    private final Listener listener;
    private long shortagePauseMillis = PAUSE_MILLIS;

    Charging(FeedRequest request, Listener listener) {
      this.request = request;
      this.listener = listener;
    }

    @Override
    public void received(FeedMessage round) {
      long bytes = round.isLarge() ? round.heapBytes() : 0;
      if (bytes == 0) {
        giveBack();
      }
      if (bytes == 0 || tryReserve(bytes)) {
        listener.received(round);
      } else {
        giveBack();
        awaitMemory(bytes);
      }
    }

    /** A reply that is asked for again may have grown by later changes. */
    @Override
    public boolean isCharged(long bytes) {
      return bytes <= 2 * memory.bytes();
    }

    /** A turn helps neither a usual round nor one that has just had it: the heap is full. */
    @Override
    public void foundNoRoom(long bytes) {
      boolean hadTurn = isCharged(bytes);
      boolean isLarge = FeedMessage.isLarge(bytes);
      giveBack();
      if (hadTurn || !isLarge) {
        listener.silent(HeapShortage.refusal(bytes).getMessage());
        shortagePauseMillis = Math.min(LONGEST_PAUSE_MILLIS, 2 * shortagePauseMillis);
        askInTurn(isLarge ? bytes : 0, shortagePauseMillis);
      } else {
        awaitMemory(bytes);
      }
    }

    private void awaitMemory(long bytes) {
      // a shortage that lasts stays in the link's report, and ends a clone
      if (shortagePauseMillis < LONGEST_PAUSE_MILLIS) {
        listener.waitsForMemory();
      }
      askInTurn(bytes, PAUSE_MILLIS);
    }

    private void askInTurn(long bytes, long pauseMillis) {
      workers.schedule(
          pauseMillis,
          () -> {
            if (closed) {
              return;
            }
            if (tryReserve(bytes)) {
              source.ask(request, this);
            } else {
              awaitMemory(bytes);
            }
          });
    }

    @Override
    public void refused(TapdbException why) {
      giveBack();
      listener.refused(why);
    }

    /** An origin that is gone must not keep the memory from other links. */
    @Override
    public void silent(String reason) {
      giveBack();
      listener.silent(reason);
    }
  }
}

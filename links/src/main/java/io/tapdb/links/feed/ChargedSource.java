// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

import io.tapdb.document.MemoryAccount;
import io.tapdb.document.Reservation;
import io.tapdb.document.TapdbException;
import io.tapdb.replica.port.Workers;

/**
 * Charges a reader for a {@link FeedMessage#isLarge large} round until it is done with it. A round
 * that does not fit is dropped, and asked for again once its memory is reserved. So any number of
 * links can lag behind large transactions, and a node that starts with them has memory to apply
 * them. Thread-safe.
 */
final class ChargedSource implements FeedSource {
  private static final long PAUSE_MILLIS = 50;

  private final FeedSource source;
  private final MemoryAccount account;
  private final Workers workers;
  private final Reservation memory;
  private volatile boolean closed;

  /**
   * A source that reads from another.
   *
   * @param account of the large rounds of all readers, and of nothing else
   */
  ChargedSource(FeedSource source, MemoryAccount account, Workers workers) {
    this.source = source;
    this.account = account;
    this.workers = workers;
    this.memory = account.open();
  }

  @Override
  public void ask(FeedRequest request, Listener listener) {
    release();
    source.ask(request, new Charging(request, listener));
  }

  /** A round always fits when it is alone. */
  private boolean tryReserve(long bytes) {
    synchronized (account) {
      if (account.used() == memory.bytes()) {
        memory.growAnyway(bytes - memory.bytes());
        return true;
      }
      return bytes <= memory.bytes() || memory.tryGrow(bytes - memory.bytes());
    }
  }

  @Override
  public void release() {
    memory.shrink(memory.bytes());
  }

  @Override
  public void close() {
    closed = true;
    memory.close();
    source.close();
  }

  private final class Charging implements Listener {
    private final FeedRequest request;
    private final Listener listener;

    Charging(FeedRequest request, Listener listener) {
      this.request = request;
      this.listener = listener;
    }

    @Override
    public void received(FeedMessage round) {
      long bytes = round.isLarge() ? round.heapBytes() : 0;
      if (bytes == 0) {
        release();
      }
      if (bytes == 0 || tryReserve(bytes)) {
        listener.received(round);
      } else {
        silent("this member waits for memory for a large round");
        awaitMemory(bytes);
      }
    }

    private void awaitMemory(long bytes) {
      workers.schedule(
          PAUSE_MILLIS,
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
      release();
      listener.refused(why);
    }

    /** An origin that is gone must not keep the memory from other links. */
    @Override
    public void silent(String reason) {
      release();
      listener.silent(reason);
    }
  }
}

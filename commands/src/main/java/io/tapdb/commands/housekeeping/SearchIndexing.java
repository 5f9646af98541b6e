// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.housekeeping;

import io.tapdb.document.MemoryAccount;
import io.tapdb.document.Reservation;
import io.tapdb.engine.admission.io.Preemption;
import io.tapdb.engine.searchindex.SearchIndexes;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.port.InternalErrors;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.NodePorts;
import io.tapdb.replica.port.Workers;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Runs the indexer of the search indexes, on a thread that is started with the first of them, and
 * keeps their account of memory. Thread-safe.
 */
public final class SearchIndexing {
  /** While nothing is urgent, the indexer looks at its indexes after so many ticks. */
  private static final int TICKS_PER_PASS = 2;

  private final NodeData data;
  private final NodeClock clock;
  private final InternalErrors bugs;
  private final NodePorts.Threads threads;
  private final Workers workers;
  private final AtomicBoolean running = new AtomicBoolean();
  private final Reservation memory;
  private @Nullable Executor thread;
  private int ticks;
  private volatile boolean stopped;

  public SearchIndexing(
      NodeData data,
      NodeClock clock,
      InternalErrors bugs,
      MemoryAccount nodeMemory,
      NodePorts.Threads threads,
      Workers workers) {
    this.data = data;
    this.clock = clock;
    this.bugs = bugs;
    this.threads = threads;
    this.workers = workers;
    // buffers, overlays, synonyms, dictionaries and one large merge
    this.memory = nodeMemory.child("search", data.heapBytes() / 4).open();
  }

  /** Called several times a second by one thread at a time, while the data are open. */
  public void tick(SearchIndexes indexes) {
    long more = indexes.heapBytes() + indexes.dictionaryBytes() - memory.bytes();
    memory.growAnyway(Math.max(0, more));
    memory.shrink(Math.max(0, -more));
    if (!indexes.areNone() && ++ticks % TICKS_PER_PASS == 0 && running.compareAndSet(false, true)) {
      thread = thread == null ? threads.serial("search") : thread;
      passOn(thread);
    }
  }

  private void passOn(Executor own) {
    own.execute(
        () -> {
          if (pass()) {
            passOn(own);
          } else {
            running.set(false);
          }
        });
  }

  private synchronized boolean pass() {
    if (stopped) {
      return false;
    }
    boolean[] more = {false};
    Preemption.Scope yielding = workers.yieldUnless(() -> stopped);
    try {
      var unused =
          data.use(() -> more[0] = data.search().work(data.engine(), data.oplog(), clock.millis()));
    } catch (RuntimeException bug) {
      var unused = bugs.errorFor("the indexer of search indexes", bug);
    } finally {
      yielding.exit();
    }
    return more[0];
  }

  /** Begins no further pass, and waits for the one that the engine has been told to end. */
  public void stop() {
    stopped = true;
    synchronized (this) {
      memory.close();
    }
  }
}

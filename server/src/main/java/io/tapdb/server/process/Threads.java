// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import io.tapdb.engine.io.Flusher;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.oplog.SyncListener;
import io.tapdb.oplog.io.Committer;
import io.tapdb.replica.port.NodePorts;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The threads for a node's background work. */
final class Threads implements NodePorts.Threads {
  private static final int STOP_SECONDS = 30;

  private final Consumer<Throwable> onFault;
  private final List<ExecutorService> serial = new CopyOnWriteArrayList<>();

  Threads(Consumer<Throwable> onFault) {
    this.onFault = onFault;
  }

  @Override
  public Executor serial(String name) {
    ExecutorService thread =
        new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name(name).factory(),
            new ThreadPoolExecutor.DiscardPolicy());
    serial.add(thread);
    return task ->
        thread.execute(
            () -> {
              try {
                task.run();
              } catch (Throwable fault) {
                onFault.accept(fault);
              }
            });
  }

  /** Ends the serial threads after the tasks that they have; false if that takes too long. */
  boolean stop() {
    serial.forEach(ExecutorService::shutdown);
    try {
      for (ExecutorService each : serial) {
        if (!each.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
          return false;
        }
      }
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public Background committer(
      Oplog oplog, SyncListener syncs, Consumer<OpTime> onDurable, Consumer<Throwable> onFault) {
    Committer committer = new Committer(oplog, syncs, onDurable, onFault);
    return new Background() {
      @Override
      public void wake() {
        committer.wake();
      }

      @Override
      public void close() {
        committer.close();
      }
    };
  }

  @Override
  public Background flusher(
      Flusher.Maintenance maintenance, Flusher.Listener listener, Consumer<Throwable> onFault) {
    Flusher flusher = new Flusher(maintenance, listener, onFault);
    return new Background() {
      @Override
      public void wake() {
        flusher.wake();
      }

      @Override
      public void close() {
        flusher.close();
      }
    };
  }
}

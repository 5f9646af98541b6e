// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The threads for traffic between members. They are separate from those that serve clients, so that
 * a flood of requests does not delay heartbeats and votes.
 */
final class PeerThreads implements AutoCloseable {
  /**
   * Number of listeners that can run at a time; one that writes to disk does not delay the others.
   */
  private static final int LISTENERS = 8;

  private final Consumer<Throwable> onFault;
  private final ReplyGate replyGate;
  private final EventLoopGroup loop =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("peer-network", true), NioIoHandler.newFactory());
  private final ThreadPoolExecutor listeners =
      new ThreadPoolExecutor(
          LISTENERS,
          LISTENERS,
          10,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Thread.ofPlatform().daemon().name("peer-", 1).factory(),
          // tasks submitted after the shutdown are dropped
          new ThreadPoolExecutor.DiscardPolicy());

  /** At most one thread per member. They wait for name servers, which can take many seconds. */
  private final ThreadPoolExecutor waiting =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          10,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform().daemon().name("peer-name-", 1).factory(),
          new ThreadPoolExecutor.DiscardPolicy());

  /**
   * Threads that run until they are closed.
   *
   * @param onFault called with exceptions that escape a listener
   */
  PeerThreads(Consumer<Throwable> onFault) {
    this(onFault, ReplyGate.OPEN);
  }

  /** Threads for the traffic with other sets, which has no reserve of memory. */
  PeerThreads(Consumer<Throwable> onFault, ReplyGate replyGate) {
    this.replyGate = replyGate;
    this.onFault = onFault;
    listeners.allowCoreThreadTimeOut(true);
  }

  ReplyGate replyGate() {
    return replyGate;
  }

  EventLoopGroup loop() {
    return loop;
  }

  /** Runs listeners. */
  Executor listeners() {
    return listeners;
  }

  /** Runs name lookups, which may block. */
  Executor waiting() {
    return waiting;
  }

  /** Runs a listener's task on this thread; an exception that escapes it stops the node. */
  void guarded(Runnable task) {
    try {
      task.run();
    } catch (Throwable fault) {
      onFault.accept(fault);
    }
  }

  /** Runs a listener's task on a thread for listeners. */
  void soon(Runnable task) {
    listeners.execute(() -> guarded(task));
  }

  /** Runs a listener's task on a thread for listeners after a delay. */
  void later(long millis, Runnable task) {
    var unused = timer(TimeUnit.MILLISECONDS.toNanos(millis), task);
  }

  /** The same for a task that may be cancelled. */
  Future<?> timer(long nanos, Runnable task) {
    return loop.isShuttingDown()
        ? CompletableFuture.completedFuture(null)
        : loop.schedule(() -> soon(task), nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void close() {
    listeners.shutdown();
    waiting.shutdownNow();
    try {
      // gRPC may be running the end of a channel on these threads, which needs the loop
      listeners.awaitTermination(1, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.stream;

import io.tapdb.driver.TapException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.bson.Document;

/** Change streams, or other cursors that wait for more, which are read until they are closed. */
public final class StreamReaders implements AutoCloseable {
  /** Number of streams that are opened or closed at the same time. */
  private static final int AT_ONCE = 16;

  private final int waitMillis;
  private final Receiver receiver;
  private final List<CommandStream> streams;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final AtomicReference<RuntimeException> failure = new AtomicReference<>();
  private volatile boolean closed;

  /** What happens with the events; called by a thread for each stream. */
  @FunctionalInterface
  public interface Receiver {
    /** A stream with that number has shown an event. */
    void received(int stream, Document event);
  }

  /**
   * Opens the streams and begins to read them.
   *
   * @param waitMillis how long a request waits for an event
   */
  public StreamReaders(
      int count, int waitMillis, IntFunction<CommandStream> open, Receiver receiver) {
    this.waitMillis = waitMillis;
    this.receiver = receiver;
    this.streams =
        inParallel(
            IntStream.range(0, count)
                .<Callable<CommandStream>>mapToObj(i -> () -> open.apply(i))
                .toList());
    for (int i = 0; i < count; i++) {
      int number = i;
      threads.execute(() -> read(number));
    }
  }

  private static <T> List<T> inParallel(List<Callable<T>> calls) {
    try (ExecutorService some = Executors.newFixedThreadPool(AT_ONCE)) {
      List<Future<T>> running = calls.stream().map(some::submit).toList();
      for (Future<T> each : running) {
        each.get();
      }
      return running.stream().map(Future::resultNow).toList();
    } catch (ExecutionException failed) {
      throw new IllegalStateException("a stream cannot be opened", failed.getCause());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  private void read(int number) {
    try {
      while (!closed) {
        streams.get(number).next(waitMillis).forEach(event -> receiver.received(number, event));
      }
    } catch (TapException failed) {
      // closing a stream ends its request with an error
      if (!closed) {
        failure.compareAndSet(null, failed);
      }
    } catch (RuntimeException failed) {
      failure.compareAndSet(null, failed);
    }
  }

  /**
   * Makes sure that all streams are still read.
   *
   * @throws IllegalStateException if one has failed
   */
  public void check() {
    if (failure.get() != null) {
      throw new IllegalStateException("a stream has failed", failure.get());
    }
  }

  @Override
  public void close() {
    closed = true;
    var unused =
        inParallel(
            streams.stream()
                .<Callable<Boolean>>map(
                    stream ->
                        () -> {
                          stream.close();
                          return true;
                        })
                .toList());
    threads.close();
  }
}

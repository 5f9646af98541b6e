// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Several kinds of request in turn, at a constant rate. Any free thread sends the next one, so a
 * slow request delays no other until all threads wait.
 */
final class OpenLoop implements AutoCloseable {
  static final int THREADS = 96;

  record Request(String kind, Runnable send) {}

  private final List<Request> requests;
  private final long intervalNanos;
  private final Latencies latencies;
  private final long begun = System.nanoTime();
  private final AtomicLong taken = new AtomicLong();
  private final List<CompletableFuture<Void>> senders;
  private volatile long closedAt = Long.MAX_VALUE;

  OpenLoop(int perSecond, List<Request> requests, Latencies latencies) {
    this.requests = requests;
    this.latencies = latencies;
    intervalNanos = TimeUnit.SECONDS.toNanos(1) / perSecond;
    senders =
        Stream.generate(
                () -> CompletableFuture.runAsync(this::send, Thread.ofPlatform().daemon()::start))
            .limit(THREADS)
            .toList();
  }

  private void send() {
    while (true) {
      long number = taken.getAndIncrement();
      long due = number * intervalNanos;
      if (due > closedAt) {
        return;
      }
      Request request = requests.get((int) (number % requests.size()));
      Traffic.pauseUntil(begun + due);
      request.send().run();
      latencies.add(request.kind(), due, now());
    }
  }

  /** Runs a task, and counts the requests that are due meanwhile. */
  void during(Meter.Task task) throws IOException {
    long from = now();
    task.run();
    latencies.countBetween(from, now());
  }

  private long now() {
    return System.nanoTime() - begun;
  }

  /** Waits for all requests that are due, and fails if one has failed. */
  @Override
  public void close() {
    closedAt = now();
    senders.forEach(CompletableFuture::join);
  }
}

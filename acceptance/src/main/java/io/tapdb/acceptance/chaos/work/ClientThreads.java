// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.work;

import io.tapdb.driver.TapException;
import io.tapdb.harness.set.TestCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/** The clients of all workloads, with a thread for each. */
public final class ClientThreads {
  private static final long LONGEST_THOUGHT_NANOS = 20_000_000;
  private static final int ENOUGH = 20;

  /** Longer than any request may take. */
  private static final long TIMEOUT_MILLIS = 60_000;

  private final List<Workload> workloads;
  private final WorkloadStatistics tally = new WorkloadStatistics(System.nanoTime());
  private final List<Thread> threads = new ArrayList<>();
  private final List<String> problems = new CopyOnWriteArrayList<>();
  private final long longestThoughtNanos;
  private volatile boolean over;

  /**
   * Starts the clients; the seed determines what they do.
   *
   * @param rate the most operations per second of all clients together; 0 for hardly any limit
   */
  public ClientThreads(List<Workload> workloads, long seed, int rate) {
    this.workloads = List.copyOf(workloads);
    int clients = workloads.stream().mapToInt(Workload::clients).sum();
    this.longestThoughtNanos =
        rate == 0 ? LONGEST_THOUGHT_NANOS : 2 * TimeUnit.SECONDS.toNanos(clients) / rate;
    for (Workload workload : workloads) {
      for (int i = 0; i < workload.clients(); i++) {
        int client = i;
        RandomGenerator random =
            RandomGeneratorFactory.of("L64X128MixRandom").create(seed + threads.size());
        threads.add(
            Thread.ofPlatform()
                .name(workload.name() + client)
                .daemon()
                .start(() -> run(workload, client, random)));
      }
    }
  }

  private void run(Workload workload, int client, RandomGenerator random) {
    try {
      while (!over) {
        try {
          if (workload.step(client, random)) {
            tally.written(System.nanoTime());
          }
          tally.done(workload.name());
        } catch (TapException failed) {
          tally.failed(failed);
        }
        LockSupport.parkNanos(random.nextLong(longestThoughtNanos));
      }
    } catch (RuntimeException broken) {
      problems.add(workload.name() + " broke off: " + broken);
    }
  }

  /** Waits until every workload makes progress. */
  public void awaitProgress() {
    for (Workload workload : workloads) {
      int before = tally.count(workload.name());
      TestCluster.await(
          workload.name() + " to go on", () -> tally.count(workload.name()) > before + ENOUGH);
    }
  }

  /** Stops starting operations and waits for the running ones. */
  public void stop() throws InterruptedException {
    over = true;
    for (Thread thread : threads) {
      thread.join(TIMEOUT_MILLIS);
      if (thread.isAlive()) {
        problems.add(
            "a request of " + thread.getName() + " hangs: " + List.of(thread.getStackTrace()));
      }
    }
  }

  /** Violated guarantees. */
  public List<String> problems() {
    return List.copyOf(problems);
  }

  /** Number of operations by workload. */
  public Map<String, Integer> done() {
    return tally.done();
  }

  /** Number of failures by error name. */
  public Map<String, Integer> failed() {
    return tally.failed();
  }

  /** The longest time without a majority-acknowledged write. */
  public double longestStallSeconds() {
    return tally.longestStallSeconds();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.harness.load.Targets;
import io.tapdb.harness.set.TestCluster;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.bson.Document;

/**
 * Samples the optimes of the members twice a second until it is closed. A sample that one member
 * does not answer is skipped, and a second without any sample invalidates the whole series.
 */
final class LagSampler implements AutoCloseable {
  private static final long EVERY_MILLIS = 500;
  private static final int MAX_FAILURES_SHOWN = 5;

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("lag-watch").factory());
  private final TestCluster set;
  private final Looks looks;
  private final int primary;
  private final long begun = System.nanoTime();
  private final BitSet seconds = new BitSet();
  private final List<String> failures = new ArrayList<>();
  private int passed;

  /** Receives the samples. */
  interface Looks {
    /**
     * One sample.
     *
     * @param second time since the beginning
     * @param others the {@code optimes} of the other running members, requested before the
     *     primary's
     */
    void add(double second, List<Document> others, Document primary);
  }

  LagSampler(TestCluster set, Looks looks) {
    this.set = set;
    this.looks = looks;
    this.primary = set.primary();
    var unused =
        thread.scheduleAtFixedRate(this::look, EVERY_MILLIS, EVERY_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void look() {
    double second = (System.nanoTime() - begun) / 1e9;
    try {
      List<Document> others = new ArrayList<>();
      for (int i = 0; i < set.size(); i++) {
        if (i != primary && set.isAlive(i)) {
          others.add(optimes(i));
        }
      }
      looks.add(second, others, optimes(primary));
      seconds.set((int) second);
    } catch (RuntimeException failed) {
      // reported at the end; an exception thrown here would end the schedule
      failures.add(
          String.format(Locale.ROOT, "no sample after %.1f s: %s", second, failed.getMessage()));
    }
  }

  private Document optimes(int member) {
    Document optimes = set.status(member).get("optimes", Document.class);
    if (optimes == null) {
      throw new IllegalStateException("member " + member + " does not report its optimes");
    }
    return optimes;
  }

  /** The first failure, to be checked after closing. */
  List<String> failures() {
    return failures.subList(0, Math.min(failures.size(), MAX_FAILURES_SHOWN));
  }

  /** Checks that there was a sample in every second; to be called after closing. */
  void judge(Targets targets, String name) {
    int with = seconds.get(0, passed).cardinality();
    String found = with + " of " + passed;
    targets.judge(name + ": seconds in which the lag was read", "all", with == passed, found);
  }

  /** Waits for the last sample. */
  @Override
  public void close() {
    passed = (int) ((System.nanoTime() - begun) / 1_000_000_000);
    thread.shutdown();
    try {
      if (!thread.awaitTermination(1, TimeUnit.MINUTES)) {
        throw new IllegalStateException("the members do not answer");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos;

import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Injects faults into a set until it is stopped, with one thread for each schedule. */
final class FaultInjector {
  private final TestCluster set;
  private final Consumer<String> log;
  private final FaultTargets victims;
  private final List<Thread> threads = new ArrayList<>();
  private final CountDownLatch over = new CountDownLatch(1);
  private final Map<String, Integer> struck = new TreeMap<>();
  private final List<String> problems = new ArrayList<>();

  /** Starts. */
  FaultInjector(TestCluster set, List<Schedule> schedules, Consumer<String> log) {
    this.set = set;
    this.log = log;
    this.victims = new FaultTargets(set);
    for (Schedule schedule : schedules) {
      threads.add(Thread.ofPlatform().name("storm").start(() -> run(schedule)));
    }
  }

  private void run(Schedule schedule) {
    try {
      while (!rests(1)) {
        PlannedFault strike = schedule.next();
        if (!rests(strike.peaceMillis())) {
          strike(strike);
        }
      }
    } catch (IOException | RuntimeException | InterruptedException failed) {
      problem("the storm broke off: " + failed);
    }
  }

  /** Waits this long, or until the end; returns whether it has ended. */
  private boolean rests(long millis) throws InterruptedException {
    return over.await(millis, TimeUnit.MILLISECONDS);
  }

  private void strike(PlannedFault strike) throws IOException, InterruptedException {
    int victim = victims.take(strike);
    if (victim == FaultTargets.NONE) {
      return;
    }
    log.accept("m" + victim + ": " + strike.fault() + " for " + strike.lastsMillis() + " ms");
    if (strike.fault().begin(set, victim)) {
      count(strike.fault().kind());
      boolean unused = rests(strike.lastsMillis());
      log.accept("m" + victim + ": " + strike.fault().kind() + " ends");
      strike.fault().end(set, victim);
    }
    victims.release(victim);
    for (int dead : victims.deadWithoutReason()) {
      problem("the process of m" + dead + " ended by itself");
    }
  }

  private synchronized void count(String kind) {
    struck.merge(kind, 1, Integer::sum);
  }

  private synchronized void problem(String what) {
    if (!problems.contains(what)) {
      problems.add(what);
      log.accept(what);
    }
  }

  /** Stops injecting faults and waits until all are over. */
  void calm() throws InterruptedException {
    over.countDown();
    for (Thread thread : threads) {
      thread.join();
    }
  }

  /** Number of faults by kind. */
  synchronized Map<String, Integer> struck() {
    return new TreeMap<>(struck);
  }

  /** Unexpected events. */
  synchronized List<String> problems() {
    return List.copyOf(problems);
  }
}

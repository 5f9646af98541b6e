// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.sim.net.MessageObserver;
import io.tapdb.sim.net.NetworkFaultRates;
import io.tapdb.sim.net.SimNetwork;
import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.time.DriftingClock;
import io.tapdb.sim.time.Timeline;
import io.tapdb.sim.time.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/**
 * One timeline and one network for the sets of a test. Nothing fails unless the test says so:
 * messages, threads and disks always take the least time they can.
 */
final class TestWorld {
  /** Always the least of a range, and never an event that has a probability. */
  private static final RandomGenerator MIN = () -> 0;

  private static final long MICROS_PER_MILLI = 1000;

  final Trace trace = new Trace();
  final Timeline timeline = new Timeline(MIN, trace);
  final Coverage coverage = new Coverage();
  final DriftingClock clock = new DriftingClock(timeline);
  final SimNetwork network = new SimNetwork(timeline, MIN, coverage, new Sent());
  final RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(1);
  final RandomGenerator scheduling = MIN;
  private final List<TestSet> sets = new ArrayList<>();
  private final Map<String, Long> sent = new HashMap<>();

  TestWorld() {
    network.faultRates(NetworkFaultRates.NONE);
  }

  private final class Sent implements MessageObserver {
    @Override
    public void asked(int asker, int asked, Doc command) {
      sent.merge(asker + " " + command.firstName(), 1L, Long::sum);
    }

    @Override
    public void answered(int asker, int answerer, Doc command, Doc reply) {
      // of no interest
    }
  }

  /** How many commands of that name a member has sent so far. */
  long sent(TestMember from, String command) {
    return sent.getOrDefault(from.place() + " " + command, 0L);
  }

  void add(TestSet set) {
    sets.add(set);
  }

  /** Lets that much time pass. */
  void advance(long millis) {
    long end = timeline.now() + millis * MICROS_PER_MILLI;
    while (timeline.step(end)) {
      checkFaults();
    }
  }

  /** Lets events happen until the condition holds; fails when it does not in that time. */
  void until(BooleanSupplier condition, long maxMillis) {
    long end = timeline.now() + maxMillis * MICROS_PER_MILLI;
    while (!condition.getAsBoolean()) {
      boolean happened = timeline.step(end);
      checkFaults();
      assertThat(happened).as("it does not hold after %s ms; %s", maxMillis, sets).isTrue();
    }
  }

  private void checkFaults() {
    sets.forEach(TestSet::checkFaults);
  }
}

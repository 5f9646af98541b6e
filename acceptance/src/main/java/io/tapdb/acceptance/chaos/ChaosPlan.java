// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos;

import io.tapdb.harness.node.SmallDisk;
import io.tapdb.harness.set.SetShape;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.IntStream;

/**
 * What a run does.
 *
 * @param length how long faults are injected
 * @param rate the most operations per second of all clients together; 0 for hardly any limit
 * @param peace the longest time between two faults of a schedule
 */
record ChaosPlan(long seed, SetKind kind, Duration length, int rate, Duration peace) {
  private static final List<Integer> ELECTION_MILLIS = List.of(1000, 2000, 4000);
  private static final int HEAP_MEGABYTES = 512;
  private static final int OPLOG_MEGABYTES = 512;

  /** A random generator for one purpose, derived from the seed. */
  private RandomGenerator random(int use) {
    return RandomGeneratorFactory.of("L64X128MixRandom").create(seed * 31 + use);
  }

  private int electionMillis() {
    return ELECTION_MILLIS.get(random(0).nextInt(ELECTION_MILLIS.size()));
  }

  SetShape shape() {
    return kind.shape()
        .withHeap(HEAP_MEGABYTES)
        .withOplog(OPLOG_MEGABYTES)
        .withSetting("electionTimeoutMillis", electionMillis())
        .withSetting("heartbeatIntervalMillis", electionMillis() / 4)
        .withParameter("enableTestCommands", 1);
  }

  /**
   * The faults of a set: a schedule for each member that may have one at a time.
   *
   * @param set counts the sets of the run, from 0
   * @param disk the disk that can be filled up, or null
   */
  List<Schedule> schedules(int set, SmallDisk disk) {
    return IntStream.rangeClosed(1, kind.victims())
        .mapToObj(i -> new Schedule(random(set * kind.victims() + i), electionMillis(), disk))
        .map(schedule -> schedule.withPeace(peace.toMillis()))
        .toList();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.net;

import io.tapdb.sim.report.Coverage;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** The links between any two places, one for each direction, and the faults on them. */
public final class Links {
  private static final long MIN_MICROS = 50;
  private static final long RESEND_MICROS = 400_000;
  private static final long SILENCE_AT_LEAST_MICROS = 3_000_000;
  private static final long SILENCE_AT_MOST_MICROS = 15_000_000;

  private final RandomGenerator random;
  private final Coverage coverage;
  private final List<List<Link>> links = new ArrayList<>();
  private NetworkFaultRates faultRates = NetworkFaultRates.FAIR;
  private int largestMessage = Integer.MAX_VALUE;

  /** One direction between two places. */
  private static final class Link {
    private boolean cut;
    private boolean pinned;
    private int cuts;
    private long newestArrival;
    private long slowMicros;
  }

  Links(RandomGenerator random, Coverage coverage) {
    this.random = random;
    this.coverage = coverage;
  }

  /** Connects one more place with all others. */
  void grow() {
    links.forEach(row -> row.add(new Link()));
    List<Link> row = new ArrayList<>();
    links.add(row);
    for (int to = 0; to < links.size(); to++) {
      row.add(new Link());
    }
  }

  private Link link(int from, int to) {
    return links.get(from).get(to);
  }

  void faultRates(NetworkFaultRates next) {
    faultRates = next;
  }

  /** Adds a random delay up to this much to the messages on a link. */
  void slow(int from, int to, long micros) {
    link(from, to).slowMicros = micros;
  }

  private long slowness(int from, int to) {
    long maxMicros = link(from, to).slowMicros;
    return maxMicros == 0 ? 0 : random.nextLong(maxMicros);
  }

  boolean isCut(int from, int to) {
    return link(from, to).cut;
  }

  /** The number of the current partition of a link, to tell it from later ones. */
  int cutNumber(int from, int to) {
    return link(from, to).cuts;
  }

  /** Partitions a link; false if it was already. */
  boolean cut(int from, int to) {
    Link link = link(from, to);
    if (link.cut) {
      return false;
    }
    link.cut = true;
    link.cuts++;
    return true;
  }

  boolean heal(int from, int to) {
    Link link = link(from, to);
    boolean heals = link.cut && !link.pinned;
    link.cut &= !heals;
    return heals;
  }

  /** Sets whether {@link #heal} leaves the link as it is. */
  void pin(int from, int to, boolean pinned) {
    link(from, to).pinned = pinned;
  }

  /** Whether a message that is sent now arrives. */
  boolean passes(int from, int to) {
    if (isCut(from, to)) {
      return false;
    }
    boolean lost = from != to && random.nextDouble() < faultRates.loss();
    if (lost) {
      coverage.count(Coverage.Event.MESSAGE_LOST);
    }
    return !lost;
  }

  void largestMessage(int bytes) {
    largestMessage = bytes;
  }

  /** Whether a message of a stream is small enough to arrive. */
  boolean fits(byte[] message) {
    return message.length <= largestMessage;
  }

  boolean isDoubled() {
    boolean doubled = random.nextDouble() < faultRates.duplication();
    if (doubled) {
      coverage.count(Coverage.Event.MESSAGE_DOUBLED);
    }
    return doubled;
  }

  boolean breaks() {
    return random.nextDouble() < faultRates.breaking();
  }

  /** The delay of a message that may overtake others. */
  long delay(int from, int to, long now) {
    long delay = delay() + slowness(from, to);
    Link link = link(from, to);
    if (now + delay < link.newestArrival) {
      coverage.count(Coverage.Event.MESSAGE_OVERTOOK);
    } else {
      link.newestArrival = now + delay;
    }
    return delay;
  }

  /** The delay of a message on an ordered connection, which is sent again when lost. */
  long delayInRow(int from, int to) {
    boolean again = random.nextDouble() < faultRates.loss();
    return delay() + slowness(from, to) + (again ? random.nextLong(RESEND_MICROS) : 0);
  }

  private long delay() {
    long maxMicros = faultRates.delayMicros();
    if (random.nextDouble() < faultRates.straying()) {
      coverage.count(Coverage.Event.MESSAGE_DELAYED);
      maxMicros = faultRates.strayMicros();
    }
    return random.nextLong(MIN_MICROS, Math.max(maxMicros, MIN_MICROS + 1));
  }

  /** The time after which a silent connection is considered dead. */
  long timeout() {
    return random.nextLong(SILENCE_AT_LEAST_MICROS, SILENCE_AT_MOST_MICROS);
  }
}

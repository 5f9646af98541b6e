// SPDX-License-Identifier: Apache-2.0
package io.tapdb.flowcontrol;

import io.tapdb.flowcontrol.FlowState.Sustainer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Adjusts the limit in small steps, however often it is called.
 *
 * <p>The pace is that of the slowest member needed to commit; in a set of two that is the
 * secondary. Members that do not advance are ignored. If too few advance to commit anything,
 * throttling does not help and is switched off; then only the space for uncommitted data limits
 * writes.
 */
final class SmoothRule implements FlowRule {
  /** The shortest interval over which the pace is measured. */
  private static final long MEASURE_MILLIS = 1000;

  /**
   * The longest such interval, for a member that is too slow to reach the next sample in the
   * shortest one.
   */
  private static final long LONGEST_MEASURE_MILLIS = 10_000;

  /** How fast the limit approaches the wanted rate: two thirds of the way in this time. */
  private static final double SETTLE_MILLIS = 500;

  /** Fraction of the threshold at which the limit begins to approach the pace. */
  private static final double EASE_FROM = 0.5;

  /**
   * How far above the threshold a growing lag still lowers the limit, in multiples of the
   * threshold. Beyond that the limit stays, so that the set remains writable while a member that
   * was away for hours catches up.
   */
  private static final double MAX_EXCESS = 2;

  /** Below this fraction of the threshold a backlog is noise, and its length is ignored. */
  private static final double PROJECT_FROM = 0.25;

  private static final double FREED_PER_SECOND = 1.5;

  @Override
  public Finding nextLimit(FlowState state, Reading reading, OpSamples samples, Pace pace) {
    List<Reading.Place> moving = advancing(reading, pace.parameters().lag());
    int needed = reading.members().needed();
    if (needed < 1 || moving.size() < needed) {
      Sustainer nobody = new Sustainer(0, reading.atMillis(), -1, List.of());
      return new Finding(FlowState.UNLIMITED, nobody, false);
    }
    Reading.Place place = moving.get(needed - 1);
    Sustainer sustainer = measure(state.sustainer(), reading, place, samples);
    double threshold = pace.parameters().lag().thresholdMillis();
    double lag = lag(reading, place, samples, sustainer, threshold);
    if (lag < threshold * EASE_FROM) {
      double grown = grown(state, reading, pace.parameters());
      double freed = lag < threshold * PROJECT_FROM ? extraGrowth(state, reading) : 1;
      return new Finding(grown * freed, sustainer, false);
    }
    if (sustainer.opsPerSecond() == 0) {
      // a lower limit does not help a member that does not advance; it is soon ignored
      return new Finding(state.limit(), sustainer, lag >= threshold);
    }
    boolean lagged = lag >= threshold;
    if (sustainer.opsPerSecond() < 0) {
      return new Finding(movedTowards(state, reading, 0, 0), sustainer, lagged);
    }
    double wanted = wanted(sustainer.opsPerSecond(), lag, pace);
    double share = 1 - Math.exp(-elapsed(state, reading) / SETTLE_MILLIS);
    return new Finding(movedTowards(state, reading, wanted, share), sustainer, lagged);
  }

  /**
   * The lag of the majority, or the time that it needs to apply its backlog, if that is longer: a
   * backlog is noticeable earlier than the lag that it causes.
   */
  private static double lag(
      Reading reading,
      Reading.Place place,
      OpSamples samples,
      Sustainer sustainer,
      double threshold) {
    Reading.Place own = reading.own();
    Reading.Place reached = Reading.earlier(reading.committed(), place);
    if (samples.isSameBucket(own.timestamp(), reached.timestamp())) {
      return 0;
    }
    double lag = Math.max(reading.commitLagMillis(), own.wallMillis() - place.wallMillis());
    OptionalLong backlog = samples.opsBetween(place.timestamp(), own.timestamp());
    if (lag < threshold * PROJECT_FROM || backlog.isEmpty() || sustainer.opsPerSecond() <= 0) {
      return lag;
    }
    return Math.max(lag, backlog.getAsLong() * 1000 / sustainer.opsPerSecond());
  }

  /**
   * The rate that the limit approaches: it falls from twice the pace, at {@link #EASE_FROM}, to the
   * sustainable rate, at the threshold.
   */
  private static double wanted(double opsPerSecond, double lag, Pace pace) {
    double threshold = pace.parameters().lag().thresholdMillis();
    double counted = Math.clamp(lag, threshold, threshold * (1 + MAX_EXCESS));
    double sustainable = pace.sustainable(opsPerSecond, counted);
    if (lag >= threshold) {
      return sustainable;
    }
    double twice = 2 * opsPerSecond * pace.ticketsPerOp();
    double way = (lag / threshold - EASE_FROM) / (1 - EASE_FROM);
    return twice + (sustainable - twice) * way;
  }

  /** The data-bearing voters that are not stuck, the most advanced first. */
  private static List<Reading.Place> advancing(Reading reading, FlowParameters.Lag lag) {
    List<Reading.Place> places = new ArrayList<>();
    for (Reading.Progress each : reading.members().each()) {
      long still = reading.atMillis() - each.movedAtMillis();
      if (each.dataVoter() && still <= 1000L * lag.targetSeconds()) {
        places.add(each.applied());
      }
    }
    places.sort((one, other) -> Long.compareUnsigned(other.timestamp(), one.timestamp()));
    return places;
  }

  /** The pace since the last measurement, if that is long enough ago. */
  private static Sustainer measure(
      Sustainer old, Reading reading, Reading.Place place, OpSamples samples) {
    List<Integer> ids = reading.members().ids();
    boolean comparable =
        ids.equals(old.memberIds())
            && Long.compareUnsigned(place.timestamp(), old.timestamp()) >= 0;
    if (!comparable) {
      return new Sustainer(place.timestamp(), reading.atMillis(), -1, ids);
    }
    long elapsed = reading.atMillis() - old.atMillis();
    if (elapsed < MEASURE_MILLIS) {
      return old;
    }
    OptionalLong ops = samples.opsBetween(old.timestamp(), place.timestamp());
    boolean betweenSamples =
        ops.isPresent() && ops.getAsLong() == 0 && place.timestamp() != old.timestamp();
    if (betweenSamples && elapsed < LONGEST_MEASURE_MILLIS) {
      return old;
    }
    double pace = ops.isEmpty() ? -1 : ops.getAsLong() * 1000.0 / elapsed;
    return new Sustainer(place.timestamp(), reading.atMillis(), pace, ids);
  }

  /**
   * Moves the limit part of the way to the wanted rate. A limit above both that rate and the actual
   * rate of writes is first lowered to the higher of the two.
   */
  private static double movedTowards(
      FlowState state, Reading reading, double wanted, double share) {
    double elapsed = elapsed(state, reading);
    double used = elapsed > 0 ? reading.ticketsTaken() * 1000.0 / elapsed : state.limit();
    double from = Math.min(state.limit(), Math.max(used, wanted));
    return from + (wanted - from) * share;
  }

  private static double grown(FlowState state, Reading reading, FlowParameters parameters) {
    double seconds = elapsed(state, reading) / 1000;
    FlowParameters.Tickets growth = parameters.tickets();
    return (state.limit() + growth.adder() * seconds) * Math.pow(growth.multiplier(), seconds);
  }

  /** An additional growth factor that applies while there is almost no lag. */
  private static double extraGrowth(FlowState state, Reading reading) {
    return Math.pow(FREED_PER_SECOND, elapsed(state, reading) / 1000);
  }

  private static double elapsed(FlowState state, Reading reading) {
    return state.atMillis() == 0 ? 0 : Math.max(reading.atMillis() - state.atMillis(), 0);
  }
}

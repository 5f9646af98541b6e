// SPDX-License-Identifier: Apache-2.0
package io.tapdb.flowcontrol;

import static io.tapdb.flowcontrol.ParameterRefusedException.require;

/**
 * All parameters of flow control; any of them can be set while the node runs, see {@link
 * FlowParameterNames}.
 */
public record FlowParameters(
    boolean enabled,
    Strategy strategy,
    Lag lag,
    Tickets tickets,
    Braking braking,
    Sampling sampling) {
  /** The rule that derives the limit from the lag. */
  public enum Strategy {
    /** MongoDB's formula: one budget a second. */
    CLASSIC,
    /** A rate that is adjusted in small steps. */
    SMOOTH
  }

  /**
   * How far a majority may lag.
   *
   * @param targetSeconds the lag that should not be exceeded
   * @param thresholdShare fraction of the target at which throttling begins
   * @param warnSeconds shortest time between two warnings that the sustainer point is stuck while
   *     writes are throttled
   */
  public record Lag(int targetSeconds, double thresholdShare, int warnSeconds) {
    public Lag {
      require(targetSeconds > 0, "flowControlTargetLagSeconds", "above 0", targetSeconds);
      require(
          thresholdShare > 0 && thresholdShare <= 1,
          "flowControlThresholdLagPercentage",
          "above 0 and at most 1",
          thresholdShare);
      require(warnSeconds >= 0, "flowControlWarnThresholdSeconds", "at least 0", warnSeconds);
    }

    /** The lag at which throttling begins. */
    public double thresholdMillis() {
      return 1000.0 * thresholdShare * targetSeconds;
    }
  }

  /**
   * The lower bound of the limit, and how it grows while there is no lag.
   *
   * @param minPerSecond the limit never falls below this
   * @param adder added to the limit each second
   * @param multiplier factor applied to the limit each second after the adder
   */
  public record Tickets(int minPerSecond, int adder, double multiplier) {
    public Tickets {
      require(minPerSecond > 0, "flowControlMinTicketsPerSecond", "above 0", minPerSecond);
      require(adder > 0, "flowControlTicketAdderConstant", "above 0", adder);
      require(
          multiplier >= 1 && Double.isFinite(multiplier),
          "flowControlTicketMultiplierConstant",
          "at least 1",
          multiplier);
    }
  }

  /**
   * How far the limit stays below what the members can sustain.
   *
   * @param decay factor by which the limit shrinks with every further multiple of the threshold
   *     that the lag reaches
   * @param fudge factor that always applies, so that lagging members catch up
   */
  public record Braking(double decay, double fudge) {
    public Braking {
      require(decay > 0 && decay <= 1, "flowControlDecayConstant", "above 0 and at most 1", decay);
      require(fudge > 0 && fudge <= 1, "flowControlFudgeFactor", "above 0 and at most 1", fudge);
    }
  }

  /**
   * How the pace of writes is sampled.
   *
   * @param max number of samples that are kept
   * @param period number of operations between two samples
   */
  public record Sampling(int max, int period) {
    public Sampling {
      require(max >= 2, "flowControlMaxSamples", "at least 2", max);
      require(period > 0, "flowControlSamplePeriod", "above 0", period);
    }
  }

  public static final FlowParameters DEFAULT =
      new FlowParameters(
          true,
          Strategy.SMOOTH,
          new Lag(10, 0.5, 10),
          new Tickets(100, 1000, 1.05),
          new Braking(0.5, 0.95),
          new Sampling(1_000_000, 1000));

  public FlowParameters withEnabled(boolean isEnabled) {
    return new FlowParameters(isEnabled, strategy, lag, tickets, braking, sampling);
  }

  public FlowParameters with(Strategy newStrategy) {
    return new FlowParameters(enabled, newStrategy, lag, tickets, braking, sampling);
  }

  public FlowParameters with(Lag newLag) {
    return new FlowParameters(enabled, strategy, newLag, tickets, braking, sampling);
  }

  public FlowParameters with(Tickets newTickets) {
    return new FlowParameters(enabled, strategy, lag, newTickets, braking, sampling);
  }

  public FlowParameters with(Braking newBraking) {
    return new FlowParameters(enabled, strategy, lag, tickets, newBraking, sampling);
  }

  public FlowParameters with(Sampling newSampling) {
    return new FlowParameters(enabled, strategy, lag, tickets, braking, newSampling);
  }
}

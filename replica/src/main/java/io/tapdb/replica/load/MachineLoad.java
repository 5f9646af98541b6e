// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.load;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.port.Machine.Figure;
import io.tapdb.replica.port.ProcessFacts;
import java.util.function.ToLongFunction;

/**
 * What the machine has done between two readings. A figure that is not known for both is NaN, and
 * so is everything computed from it; no comparison with such a figure holds.
 */
public final class MachineLoad {
  private static final double NANOS_PER_MILLI = 1e6;
  private static final double NANOS_PER_SECOND = 1e9;

  private final Reading from;
  private final Reading to;
  private final long longestSyncNanos;

  MachineLoad(Reading from, Reading to, long longestSyncNanos) {
    this.from = from;
    this.to = to;
    this.longestSyncNanos = longestSyncNanos;
  }

  long nanos() {
    return to.nanos() - from.nanos();
  }

  /**
   * By how much a total has grown. One that has fallen, as in another control group, is unknown.
   */
  double growth(Figure total) {
    double growth = present(total) - value(from, total);
    return growth < 0 ? Double.NaN : growth;
  }

  double present(Figure figure) {
    return value(to, figure);
  }

  private static double value(Reading reading, Figure figure) {
    Long value = reading.machine().get(figure);
    return value == null ? Double.NaN : (double) value;
  }

  private double growthOfUsage(ToLongFunction<ProcessFacts.Usage> total) {
    return from.usage().isEmpty() || to.usage().isEmpty()
        ? Double.NaN
        : (double) (total.applyAsLong(to.usage().get()) - total.applyAsLong(from.usage().get()));
  }

  double processors() {
    return to.usage().map(usage -> (double) usage.processors()).orElse(Double.NaN);
  }

  double cpuLimit() {
    return present(Figure.QUOTA_MILLICPUS) / 1000;
  }

  /** Of the time of the node's processors. */
  double cpuUsedPercent() {
    return 100 * growthOfUsage(ProcessFacts.Usage::cpuNanos) / processors() / (double) nanos();
  }

  /** On the same scale, so it exceeds 100 if more threads wait than there are processors. */
  public double cpuWaitingPercent() {
    return 100 * growth(Figure.CPU_WAIT_NANOS) / processors() / (double) nanos();
  }

  /** Of the periods of the quota in which the control group has run. */
  public double cpuThrottledPercent() {
    return 100 * growth(Figure.THROTTLED_PERIODS) / Math.max(1, growth(Figure.QUOTA_PERIODS));
  }

  /** Of the time of all CPUs of the machine. */
  public double cpuBusyPercent() {
    return percentOfMachine(Figure.BUSY_NANOS);
  }

  /** On the same scale. */
  public double cpuStolenPercent() {
    return percentOfMachine(Figure.STOLEN_NANOS);
  }

  private double percentOfMachine(Figure part) {
    return 100
        * growth(part)
        / (growth(Figure.BUSY_NANOS) + growth(Figure.IDLE_NANOS) + growth(Figure.STOLEN_NANOS));
  }

  public double ioWaitingPercent() {
    return Math.min(100, 100 * growth(Figure.IO_STALL_NANOS) / (double) nanos());
  }

  double gcPausedNanos() {
    return growthOfUsage(ProcessFacts.Usage::pausedNanos);
  }

  double gcPausedPercent() {
    return Math.min(100, 100 * gcPausedNanos() / (double) nanos());
  }

  public double swapInsPerSecond() {
    return perSecond(Figure.SWAP_INS);
  }

  double perSecond(Figure total) {
    return growth(total) * NANOS_PER_SECOND / (double) nanos();
  }

  public double syncMeanMillis() {
    long count = to.syncs().count() - from.syncs().count();
    return (double) (to.syncs().nanos() - from.syncs().nanos()) / NANOS_PER_MILLI / (double) count;
  }

  /** It includes a sync that has not ended. */
  public double syncMaxMillis() {
    return longestSyncNanos == 0 ? Double.NaN : (double) longestSyncNanos / NANOS_PER_MILLI;
  }

  /** Writes the rates that are known. */
  void writeRates(DocWriter into) {
    put("cpuUsedPercent", cpuUsedPercent(), into);
    put("cpuWaitingPercent", cpuWaitingPercent(), into);
    put("cpuThrottledPercent", cpuThrottledPercent(), into);
    put("cpuBusyPercent", cpuBusyPercent(), into);
    put("cpuStolenPercent", cpuStolenPercent(), into);
    put("ioWaitingPercent", ioWaitingPercent(), into);
    put("gcPausedPercent", gcPausedPercent(), into);
    put("swapInsPerSecond", swapInsPerSecond(), into);
    put("syncMeanMillis", syncMeanMillis(), into);
    put("syncMaxMillis", syncMaxMillis(), into);
  }

  /** Writes the totals and states that are known, as of the later reading. */
  void writeTotals(DocWriter into) {
    putWhole("cpuWaitMicros", Figure.CPU_WAIT_NANOS, 1000, into);
    putWhole("cpuThrottledMicros", Figure.THROTTLED_NANOS, 1000, into);
    putWhole("cpuStolenMicros", Figure.STOLEN_NANOS, 1000, into);
    putWhole("ioWaitMicros", Figure.IO_STALL_NANOS, 1000, into);
    putWhole("swapIns", Figure.SWAP_INS, 1, into);
    putWhole("swappedBytes", Figure.SWAPPED_BYTES, 1, into);
    put("cpuLimit", cpuLimit(), into);
  }

  private void putWhole(String name, Figure figure, long divisor, DocWriter into) {
    Long value = to.machine().get(figure);
    if (value != null) {
      into.put(name, value / divisor);
    }
  }

  private static void put(String name, double value, DocWriter into) {
    if (Double.isFinite(value)) {
      into.put(name, Math.rint(value * 1000) / 1000);
    }
  }
}

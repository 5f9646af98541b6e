// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.load;

import java.util.Locale;
import org.HdrHistogram.Histogram;
import org.bson.Document;

/**
 * The result of one measurement.
 *
 * @param name what was measured
 * @param operations number of operations
 * @param perSecond operations per second
 * @param p50Micros median latency
 * @param p99Micros 99th percentile of the latency
 * @param maxMicros maximum latency
 */
public record LoadResult(
    String name,
    long operations,
    double perSecond,
    double p50Micros,
    double p99Micros,
    double maxMicros) {

  /**
   * Computes the result from the latencies in nanoseconds of all operations completed in this many
   * seconds.
   */
  public static LoadResult of(String name, Histogram latencies, double seconds) {
    return new LoadResult(
        name,
        latencies.getTotalCount(),
        latencies.getTotalCount() / seconds,
        latencies.getValueAtPercentile(50) / 1e3,
        latencies.getValueAtPercentile(99) / 1e3,
        latencies.getMaxValue() / 1e3);
  }

  public Document toDocument() {
    return new Document("name", name)
        .append("operations", operations)
        .append("perSecond", Math.round(perSecond))
        .append("p50Micros", Math.round(p50Micros))
        .append("p99Micros", Math.round(p99Micros))
        .append("maxMicros", Math.round(maxMicros));
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%-34s %,10.0f/s   p50 %,9.0f us   p99 %,9.0f us",
        name,
        perSecond,
        p50Micros,
        p99Micros);
  }
}

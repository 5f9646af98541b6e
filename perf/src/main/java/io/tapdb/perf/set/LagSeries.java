// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.bson.Document;

/**
 * The replication lag over time for each stage, in milliseconds: always that of the member that is
 * furthest behind.
 */
final class LagSeries implements LagSampler.Looks {
  /** The stages: received, on disk, applied, committed. */
  private static final List<String> STAGES = List.of("received", "durable", "applied", "committed");

  private static final String WRITTEN = "lastWrittenWallTime";
  private static final String APPLIED = "lastAppliedWallTime";
  private static final int PARTS = 4;

  /** An increase of at most this much is not considered growth. */
  private static final double SLACK_MILLIS = 100;

  private static final double SLACK_FACTOR = 1.5;

  private final List<Document> samples = new ArrayList<>();

  @Override
  public void add(double second, List<Document> others, Document primary) {
    long newest = millis(primary, WRITTEN);
    samples.add(
        new Document("second", Math.round(10 * second) / 10.0)
            .append("received", newest - min(others, WRITTEN, newest))
            .append("durable", newest - min(others, "lastDurableWallTime", newest))
            .append("applied", newest - min(others, APPLIED, newest))
            .append("committed", newest - millis(primary, "lastCommittedWallTime")));
  }

  /**
   * The majority lag in seconds: of the applied entries, or of the commit point if that is further
   * behind.
   *
   * @param needed number of members in a majority, including the primary
   */
  static double ofMajority(int needed, List<Document> others, Document primary) {
    long newest = millis(primary, APPLIED);
    List<Long> applied =
        others.stream()
            .map(each -> millis(each, APPLIED))
            .sorted(Comparator.reverseOrder())
            .toList();
    long committed = millis(primary, "lastCommittedWallTime");
    // the primary itself is part of the majority
    long reached = Math.min(committed, needed < 2 ? newest : applied.get(needed - 2));
    return Math.max(0, newest - reached) / 1000.0;
  }

  private static long min(List<Document> members, String position, long newest) {
    long min = newest;
    for (Document each : members) {
      min = Math.min(min, millis(each, position));
    }
    return min;
  }

  private static long millis(Document fields, String name) {
    return fields.getDate(name).toInstant().toEpochMilli();
  }

  List<Document> samples() {
    return samples;
  }

  /** The mean of a stage in each quarter of the run. */
  private double[] quarters(String stage) {
    double[] sums = new double[PARTS];
    int[] counts = new int[PARTS];
    for (int i = 0; i < samples.size(); i++) {
      int part = i * PARTS / samples.size();
      sums[part] += samples.get(i).getLong(stage);
      counts[part]++;
    }
    for (int part = 0; part < PARTS; part++) {
      sums[part] /= Math.max(1, counts[part]);
    }
    return sums;
  }

  /**
   * Whether a stage lags further in the last quarter than in the second one. True if there are too
   * few samples.
   */
  boolean grows() {
    if (samples.size() < PARTS) {
      return true;
    }
    for (String stage : STAGES) {
      double[] quarters = quarters(stage);
      if (quarters[PARTS - 1] > SLACK_FACTOR * quarters[1] + SLACK_MILLIS) {
        return true;
      }
    }
    return false;
  }

  /** One line per stage. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (String stage : STAGES) {
      double[] means = quarters(stage);
      long max = samples.stream().mapToLong(each -> each.getLong(stage)).max().orElse(0);
      lines.add(
          String.format(
              Locale.ROOT,
              "    lag until %-9s ms, by quarters: %.0f, %.0f, %.0f, %.0f; most %d",
              stage,
              means[0],
              means[1],
              means[2],
              means[3],
              max));
    }
    return lines;
  }
}

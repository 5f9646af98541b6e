// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.slow.Buckets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.DoubleStream;

/**
 * The metrics that come from lists in {@code serverStatus}: durations, errors, jobs, lines and
 * search indexes. They go past Micrometer, which has no histogram whose buckets somebody else has
 * counted.
 */
final class ListedMetrics implements MultiCollector {
  private static final double MICROS_PER_SECOND = 1e6;
  private static final double MILLIS_PER_SECOND = 1e3;

  /** The upper bounds of the buckets: those of the node, from 32 microseconds to 67 seconds. */
  private static final long[] BOUNDS =
      Buckets.lowerBounds().filter(micros -> micros >= 1 << 5 && micros <= 1 << 26).toArray();

  private static final double[] BOUNDS_IN_SECONDS =
      DoubleStream.concat(
              Arrays.stream(BOUNDS).mapToDouble(micros -> (double) micros / MICROS_PER_SECOND),
              DoubleStream.of(Double.POSITIVE_INFINITY))
          .toArray();

  private volatile Doc status = Doc.EMPTY;

  /** Takes a new reply. */
  void update(Doc reply) {
    status = reply;
  }

  @Override
  public MetricSnapshots collect() {
    MetricSnapshots.Builder all =
        MetricSnapshots.builder().metricSnapshot(durations()).metricSnapshot(errors());
    jobMetrics().forEach(all::metricSnapshot);
    SearchIndexMetrics.of(rows("searchIndexes.all")).forEach(all::metricSnapshot);
    new LineMetrics(rows("repl.lines")).all().forEach(all::metricSnapshot);
    return all.build();
  }

  private List<GaugeSnapshot> jobMetrics() {
    return List.of(
        jobs("tapdb_job_failed", "failed", 1, "1 if the last run of the job has failed"),
        jobs("tapdb_job_running", "running", 1, "1 while the job runs"),
        jobs(
            "tapdb_job_age_seconds",
            "ageMillis",
            MILLIS_PER_SECOND,
            "time since its last run began"),
        jobs(
            "tapdb_job_duration_seconds",
            "tookMillis",
            MILLIS_PER_SECOND,
            "how long that run took"));
  }

  private List<Doc> rows(String path) {
    Value found = NodeMetrics.find(status, path);
    return found.isArray() ? found.doc().documents() : List.of();
  }

  private HistogramSnapshot durations() {
    HistogramSnapshot.Builder all =
        HistogramSnapshot.builder()
            .name("tapdb_request_duration_seconds")
            .help("durations of requests, without those that wait for news");
    for (String type : List.of("reads", "writes", "commands")) {
      String path = "requestDurations." + type;
      Value micros = NodeMetrics.find(status, path + ".latency");
      if (micros.isNumber()) {
        all.dataPoint(
            HistogramDataPointSnapshot.builder()
                .labels(Labels.of("type", type))
                .classicHistogramBuckets(buckets(rows(path + ".histogram")))
                .sum(Numbers.toDouble(micros) / MICROS_PER_SECOND)
                .build());
      }
    }
    return all.build();
  }

  /** The node names a bucket by its lower bound, and Prometheus by its upper one. */
  private static ClassicHistogramBuckets buckets(List<Doc> histogram) {
    long[] counts = new long[BOUNDS_IN_SECONDS.length];
    for (Doc bucket : histogram) {
      int found = Arrays.binarySearch(BOUNDS, bucket.get("micros").int64());
      counts[Math.abs(found + 1)] += bucket.get("count").int64();
    }
    return ClassicHistogramBuckets.of(BOUNDS_IN_SECONDS, counts);
  }

  private CounterSnapshot errors() {
    CounterSnapshot.Builder all =
        CounterSnapshot.builder()
            .name("tapdb_errors_by_code")
            .help("errors that clients were sent");
    for (Doc row : rows("errors.byCode")) {
      Labels labels =
          Labels.of(
              "kind", row.get("kind").string(),
              "code", Integer.toString(row.get("code").int32()),
              "name", row.get("codeName").string());
      all.dataPoint(
          CounterDataPointSnapshot.builder()
              .labels(labels)
              .value(Numbers.toDouble(row.get("count")))
              .build());
    }
    return all.build();
  }

  private GaugeSnapshot jobs(String name, String field, double perUnit, String help) {
    GaugeSnapshot.Builder all = GaugeSnapshot.builder().name(name).help(help);
    // names that are not UTF-8 can read alike, and a repeated label would fail the whole scrape
    Set<String> names = new HashSet<>();
    for (Doc job : rows("jobs.all")) {
      if (names.add(job.get("name").string()) && job.has(field)) {
        // Prometheus has taken the label "job" for the target
        all.dataPoint(
            GaugeDataPointSnapshot.builder()
                .labels(Labels.of("name", job.get("name").string()))
                .value(Numbers.toDouble(job.get(field)) / perUnit)
                .build());
      }
    }
    return all.build();
  }
}

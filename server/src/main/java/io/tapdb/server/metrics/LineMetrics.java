// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.metrics;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import java.util.List;

/** The metrics of the network from each other member, from {@code repl.lines}. */
record LineMetrics(List<Doc> lines) {
  List<MetricSnapshot> all() {
    return List.of(
        gauge("tapdb_line_round_trip_seconds", "roundTripMillis", 1e3, "round trip to the member"),
        gauge("tapdb_line_busy_ratio", "busyPercent", 100, "share of time in which data arrive"),
        counter("tapdb_line_received_bytes", "bytesIn", "bytes fetched from the member"),
        counter("tapdb_line_sent_bytes", "bytesOut", "bytes of requests and reports to the member"),
        counter("tapdb_line_saved_bytes", "bytesSaved", "bytes that compression has saved"));
  }

  private GaugeSnapshot gauge(String name, String field, double perUnit, String help) {
    GaugeSnapshot.Builder all = GaugeSnapshot.builder().name(name).help(help);
    for (Doc line : lines) {
      double value = Numbers.toDouble(line.get(field)) / perUnit;
      all.dataPoint(GaugeDataPointSnapshot.builder().labels(labels(line)).value(value).build());
    }
    return all.build();
  }

  private CounterSnapshot counter(String name, String field, String help) {
    CounterSnapshot.Builder all = CounterSnapshot.builder().name(name).help(help);
    for (Doc line : lines) {
      double value = Numbers.toDouble(line.get(field));
      all.dataPoint(CounterDataPointSnapshot.builder().labels(labels(line)).value(value).build());
    }
    return all.build();
  }

  private static Labels labels(Doc line) {
    return Labels.of("peer", line.get("host").string());
  }
}

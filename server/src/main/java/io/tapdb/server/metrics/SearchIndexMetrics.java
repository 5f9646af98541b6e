// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.metrics;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.tapdb.document.Printable;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The metrics of each search index. An index has no series for a figure that it lacks. */
final class SearchIndexMetrics {
  /** The paths are those in a row of {@code searchIndexes.all}. */
  static final List<MetricDefinition> DEFINITIONS =
      List.of(
          gauge("state", "state", "0 ready, 1 updating, 2 building, 3 failing"),
          gauge("progress", "progress", "how much of its build is done, from 0 to 1"),
          gauge("disk_bytes", "diskBytes", "size of its files"),
          gauge("lag_seconds", "lagSeconds", "how far its files are behind the data"),
          gauge("recall", "recall", "share of the nearest vectors that its searches find"),
          gauge(
              "incomplete_documents",
              "incompleteDocuments",
              "documents of which it has left out a field"));

  private static final List<String> STATES = List.of("READY", "UPDATING", "BUILDING", "FAILING");

  private SearchIndexMetrics() {}

  private static MetricDefinition gauge(String name, String field, String description) {
    return MetricDefinition.gauge("tapdb_search_index_" + name, field, description);
  }

  static List<GaugeSnapshot> of(List<Doc> rows) {
    // names that are not UTF-8 can read alike, and a repeated label would fail the whole scrape
    Map<Labels, Doc> indexes = new HashMap<>();
    for (Doc row : rows) {
      // Kubernetes has taken the label "namespace"
      indexes.putIfAbsent(Labels.of("ns", label(row, "ns"), "index", label(row, "name")), row);
    }
    return DEFINITIONS.stream().map(metric -> snapshot(metric, indexes)).toList();
  }

  private static String label(Doc row, String field) {
    return Printable.name(row.get(field).string());
  }

  private static GaugeSnapshot snapshot(MetricDefinition metric, Map<Labels, Doc> indexes) {
    GaugeSnapshot.Builder all =
        GaugeSnapshot.builder().name(metric.name()).help(metric.description());
    indexes.forEach(
        (labels, row) -> {
          Value figure = row.get(metric.path());
          if (!figure.isMissing()) {
            double value =
                figure.isString() ? STATES.indexOf(figure.string()) : Numbers.toDouble(figure);
            all.dataPoint(GaugeDataPointSnapshot.builder().labels(labels).value(value).build());
          }
        });
    return all.build();
  }
}

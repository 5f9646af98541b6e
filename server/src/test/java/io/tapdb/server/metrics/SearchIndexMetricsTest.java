// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Metrics that follow the search indexes in {@code serverStatus}. */
class SearchIndexMetricsTest {
  @Test
  void anIndexHasOneSeriesForEachFigureThatItReports() {
    Doc vectors = Json.parse("{ns: 'a.b', name: 'v', state: 'READY', recall: 0.5}");
    Doc words = Json.parse("{ns: 'a.b', name: 'w', state: 'FAILING', diskBytes: 7}");

    List<String> series = new ArrayList<>();
    for (GaugeSnapshot metric : SearchIndexMetrics.of(List.of(vectors, words, words))) {
      for (GaugeDataPointSnapshot point : metric.getDataPoints()) {
        series.add(
            metric.getMetadata().getName()
                + " "
                + point.getLabels().get("index")
                + " "
                + point.getValue());
      }
    }

    assertThat(series)
        .containsExactly(
            "tapdb_search_index_state v 0.0",
            "tapdb_search_index_state w 3.0",
            "tapdb_search_index_disk_bytes w 7.0",
            "tapdb_search_index_recall v 0.5");
  }

  @Test
  void eachIsInTheManualAndOnTheDashboard() {
    Path docs = Path.of(System.getProperty("user.dir")).resolveSibling("docs");
    for (MetricDefinition metric : SearchIndexMetrics.DEFINITIONS) {
      assertThat(docs.resolve("reference/metrics.md"))
          .content()
          .contains("`" + metric.name() + "`");
      assertThat(docs.resolve("grafana.json")).content().contains(metric.name() + "{");
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The problems that {@code replSetHealth} lists, as metrics that come and go with them. */
final class HealthMetrics {
  private final MultiGauge problems;
  private volatile double healthy = Double.NaN;
  private volatile Doc health = Doc.EMPTY;

  HealthMetrics(MeterRegistry registry) {
    problems =
        MultiGauge.builder("tapdb.health.problems")
            .description("problems of the set that this member or its primary reports")
            .register(registry);
    Gauge.builder("tapdb.healthy", this, metrics -> metrics.healthy)
        .description("1 if neither this member nor its primary reports a problem")
        .register(registry);
    compared(
        registry,
        "differences",
        "differences",
        "documents and keys known to differ between members");
    compared(
        registry, "age.seconds", "last.ageSeconds", "time since a comparison of the members ended");
    compared(
        registry,
        "gaps",
        "last.notCompared",
        "collections and indexes in which it left out a member");
  }

  private void compared(MeterRegistry registry, String name, String path, String description) {
    Gauge.builder("tapdb.comparison." + name, this, metrics -> metrics.number("comparison." + path))
        .description(description)
        .register(registry);
  }

  private double number(String path) {
    Value found = NodeMetrics.find(health, path);
    return found.isNumber() ? Numbers.toDouble(found) : Double.NaN;
  }

  /** Takes a reply; any other document leaves the health unknown. */
  void update(Doc reply) {
    health = reply;
    Value listed = reply.get("problems");
    Map<String, Integer> counts = new TreeMap<>();
    for (Doc each : (listed.isArray() ? listed.doc() : Doc.EMPTY).documents()) {
      counts.merge(each.get("problem").string(), 1, Integer::sum);
    }
    List<MultiGauge.Row<?>> rows = new ArrayList<>();
    counts.forEach((name, count) -> rows.add(MultiGauge.Row.of(Tags.of("problem", name), count)));
    problems.register(rows, true);
    healthy = listed.isArray() ? (counts.isEmpty() ? 1 : 0) : Double.NaN;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.tapdb.document.Printable;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The metrics of each link. They come and go with their links. */
final class LinkMetrics {
  /** The paths are those in a row of {@code links.all}. */
  static final List<MetricDefinition> DEFINITIONS =
      List.of(
          MetricDefinition.gauge("tapdb.link.lag.documents", "lag", "documents behind the origin"),
          MetricDefinition.gauge("tapdb.link.lag.seconds", "lagSeconds", "time behind the origin"),
          MetricDefinition.gauge("tapdb.link.state", "state", "0 enabled, 1 disabled, 2 stopped"),
          MetricDefinition.counter("tapdb.link.tasks", "tasks", "finished tasks"),
          MetricDefinition.counter("tapdb.link.documents", "documents", "documents written"),
          MetricDefinition.counter("tapdb.link.bytes", "bytes", "size of the documents written"),
          MetricDefinition.counter("tapdb.link.missed", "missed", "changes that were left out"),
          MetricDefinition.counter("tapdb.link.failures", "failures", "failed attempts at tasks"));

  private static final List<String> STATES = List.of("ENABLED", "DISABLED", "STOPPED");

  private final MeterRegistry registry;
  private final Map<Tags, List<Meter>> meters = new HashMap<>();
  private volatile Map<Tags, Doc> links = Map.of();

  LinkMetrics(MeterRegistry registry) {
    this.registry = registry;
  }

  /** Takes the links of a reply of {@code serverStatus}. */
  synchronized void update(Doc status) {
    Map<Tags, Doc> now = new HashMap<>();
    Value all = NodeMetrics.find(status, "links.all");
    FieldCursor each = (all.isArray() ? all.doc() : Doc.EMPTY).fields();
    while (each.next()) {
      Doc link = each.value().doc();
      now.put(Tags.of("target", label(link, "target"), "origin", label(link, "origin")), link);
    }
    links = now;
    for (Tags gone : meters.keySet().stream().filter(tags -> !now.containsKey(tags)).toList()) {
      meters.remove(gone).forEach(registry::remove);
    }
    for (Tags tags : now.keySet()) {
      meters.computeIfAbsent(
          tags, any -> DEFINITIONS.stream().map(metric -> register(metric, tags)).toList());
    }
  }

  private static String label(Doc link, String field) {
    return Printable.name(link.get(field).string());
  }

  private Meter register(MetricDefinition metric, Tags tags) {
    if (metric.isCounter()) {
      return FunctionCounter.builder(metric.name(), this, all -> all.value(metric, tags))
          .tags(tags)
          .description(metric.description())
          .register(registry);
    }
    return Gauge.builder(metric.name(), this, all -> all.value(metric, tags))
        .tags(tags)
        .description(metric.description())
        .register(registry);
  }

  private double value(MetricDefinition metric, Tags tags) {
    Value found = links.getOrDefault(tags, Doc.EMPTY).get(metric.path());
    if (found.isString()) {
      return STATES.indexOf(found.string());
    }
    return found.isNumber() ? Numbers.toDouble(found) : Double.NaN;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;

/**
 * The metrics of a node, read from a single {@code serverStatus} reply, so that they are consistent
 * with each other and with that command.
 */
final class NodeMetrics implements MeterBinder {
  private volatile Doc status = Doc.EMPTY;
  private volatile LinkMetrics links;

  /** Takes a new reply. */
  void update(Doc reply) {
    status = reply;
    links.update(status);
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    links = new LinkMetrics(registry);
    for (MetricDefinition each : MetricDefinitions.all()) {
      if (each.isCounter()) {
        FunctionCounter.builder(each.name(), this, figures -> figures.value(each))
            .tags(each.tags())
            .description(each.description())
            .register(registry);
      } else {
        Gauge.builder(each.name(), this, figures -> figures.value(each))
            .tags(each.tags())
            .description(each.description())
            .register(registry);
      }
    }
  }

  /** The value of the metric; NaN if the node does not report it. */
  private double value(MetricDefinition figure) {
    Value found = find(status, figure.path());
    return found.isNumber() ? Numbers.toDouble(found) * figure.scale() : Double.NaN;
  }

  /** The value at a dotted path, or a missing value. */
  static Value find(Doc document, String path) {
    Value at = Value.of(document);
    for (int begin = 0; begin <= path.length() && at.isDocument(); ) {
      int dot = path.indexOf('.', begin);
      int end = dot < 0 ? path.length() : dot;
      at = at.doc().get(path.substring(begin, end));
      if (dot < 0) {
        return at;
      }
      begin = end + 1;
    }
    return Value.MISSING;
  }
}

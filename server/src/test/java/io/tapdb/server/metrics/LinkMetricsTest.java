// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tapdb.document.bson.Json;
import org.junit.jupiter.api.Test;

/** Metrics that follow the links in {@code serverStatus}. */
class LinkMetricsTest {
  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final LinkMetrics metrics = new LinkMetrics(registry);

  private void links(String all) {
    metrics.update(Json.parse("{links: {all: [" + all + "]}}"));
  }

  private double gauge(String name, String origin) {
    return registry.get("tapdb.link." + name).tag("origin", origin).gauge().value();
  }

  @Test
  void labelsHaveNoControlCharactersAndStayDifferent() {
    links(
        "{target: 'a.T', origin: 'a.b\\u0007\\r', lag: 1},"
            + "{target: 'a.T', origin: 'a.b\\\\u0007\\r', lag: 2}");
    assertThat(gauge("lag.documents", "a.b\\u0007\\u000d")).isEqualTo(1);
    assertThat(gauge("lag.documents", "a.b\\u005cu0007\\u000d")).isEqualTo(2);
  }

  @Test
  void eachLinkHasMetricsForAsLongAsItExists() {
    links(
        "{target: 'a.T', origin: 'a.X', state: 'STOPPED', lag: 7, tasks: 3},"
            + "{target: 'a.T', origin: 'a.Y', state: 'ENABLED', lag: null}");
    assertThat(gauge("lag.documents", "a.X")).isEqualTo(7);
    assertThat(gauge("state", "a.X")).isEqualTo(2);
    assertThat(gauge("lag.documents", "a.Y")).isNaN();
    assertThat(registry.get("tapdb.link.tasks").tag("origin", "a.X").functionCounter().count())
        .isEqualTo(3);
    links("{target: 'a.T', origin: 'a.Y', state: 'ENABLED', lag: 1}");
    assertThat(gauge("lag.documents", "a.Y")).isEqualTo(1);
    assertThat(registry.getMeters()).hasSameSizeAs(LinkMetrics.DEFINITIONS);
  }
}

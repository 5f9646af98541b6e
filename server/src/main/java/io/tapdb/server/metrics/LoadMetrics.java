// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.metrics;

import io.tapdb.replica.load.Bottleneck;
import io.tapdb.replica.slow.TimeSpent.Stage;
import java.util.ArrayList;
import java.util.List;

/** The metrics of a node's machine, and of where the time of its slow requests goes. */
final class LoadMetrics {
  private static final double MICROS = 1e-6;

  private LoadMetrics() {}

  /** Those that a system may not tell. */
  static List<MetricDefinition> ofSystem() {
    return List.of(
        seconds("cpu.wait", "cpuWait", "time that the node's threads have waited for a CPU"),
        seconds("cpu.throttled", "cpuThrottled", "time that its container was throttled"),
        seconds("cpu.stolen", "cpuStolen", "CPU time that the hypervisor has withheld"),
        seconds("io.wait", "ioWait", "time in which some task has waited for a disk"),
        MetricDefinition.gauge(
            "tapdb.machine.cpu.limit", "machine.cpuLimit", "CPU quota of its container, in CPUs"),
        MetricDefinition.gauge(
            "tapdb.machine.swapped.bytes", "machine.swappedBytes", "memory of the node in swap"),
        MetricDefinition.counter(
            "tapdb.machine.swap.ins", "machine.swapIns", "pages read back from swap"));
  }

  private static MetricDefinition seconds(String name, String field, String description) {
    return MetricDefinition.counter(
            "tapdb.machine." + name + ".seconds", "machine." + field + "Micros", description)
        .scaled(MICROS);
  }

  static List<MetricDefinition> all() {
    List<MetricDefinition> all = new ArrayList<>(ofSystem());
    all.add(MetricDefinition.counter("tapdb.oplog.syncs", "machine.syncs", "syncs of the oplog"));
    all.add(
        MetricDefinition.counter(
                "tapdb.oplog.sync.seconds", "machine.syncMicros", "total time of these syncs")
            .scaled(MICROS));
    all.add(
        MetricDefinition.counter(
            "tapdb.slow.requests", "slowRequests.count", "reads and writes that were slow"));
    for (Stage each : Stage.ALL) {
      all.add(
          MetricDefinition.counter(
                  "tapdb.slow.request.seconds",
                  "slowRequests.micros." + each.field(),
                  "where the time of slow requests went")
              .scaled(MICROS)
              .with("stage", each.field()));
    }
    for (Bottleneck each : Bottleneck.values()) {
      all.add(
          MetricDefinition.gauge(
                  "tapdb.bottleneck",
                  "slowRequests.bottleneck." + each.shown(),
                  "1 while requests are slow for this cause")
              .with("cause", each.shown()));
    }
    return all;
  }
}

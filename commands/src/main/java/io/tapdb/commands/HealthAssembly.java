// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands;

import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.health.HealthCheck;
import io.tapdb.commands.health.SymptomsProbe;
import io.tapdb.commands.health.WritePathProbe;
import io.tapdb.commands.replset.ReplSetHealthCommand;
import io.tapdb.links.report.LinkHealth;
import io.tapdb.replica.compare.Comparison;
import io.tapdb.replica.health.Exposure;
import io.tapdb.replica.load.LoadWatch;
import io.tapdb.replica.node.NodeContext;
import java.util.Optional;

/** Connects the health checks to the parts of a node that they examine. */
final class HealthAssembly {
  private HealthAssembly() {}

  static Command command(
      NodeContext node, LinkHealth links, Comparison comparison, LoadWatch load) {
    SymptomsProbe symptoms =
        new SymptomsProbe(
            node.member(),
            node.requestHooks().flow(),
            node.concerns().waiters(),
            writePath(node),
            node.levels(),
            node.clock());
    HealthCheck check =
        new HealthCheck(
            symptoms,
            node.member(),
            node.data(),
            node.concerns(),
            node.access(),
            node.process(),
            load);
    return new ReplSetHealthCommand(
        node.member(), node.workers(), check, links, comparison, node.peers());
  }

  static WritePathProbe writePath(NodeContext node) {
    return new WritePathProbe(node.data(), node.requestHooks().writeLock(), node.operations());
  }

  static Optional<Exposure> exposure(NodeContext node) {
    return Exposure.of(node.access().settings(), node.member().isInSet(), node.process());
  }
}

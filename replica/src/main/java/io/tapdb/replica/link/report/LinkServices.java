// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.link.report;

import io.tapdb.engine.follow.LinkRules;
import io.tapdb.replica.link.run.LinkControl;
import io.tapdb.replica.link.run.Links;
import io.tapdb.replica.node.NodeContext;
import io.tapdb.replica.port.NodePorts;

/** The links of a node and the reports about them, as its commands use them. */
public record LinkServices(Links links, LinkControl control, Reports reports, LinkHealth health) {
  /** Builds the parts; the links do not run until they are started. */
  public static LinkServices of(
      NodeContext node, NodePorts ports, LinkRules rules, boolean inMemory) {
    Links links = new Links(node, rules);
    MemberReport own = new MemberReport(node, links, ports.stores().rollbackFiles(), inMemory);
    return new LinkServices(
        links,
        new LinkControl(node, links),
        new Reports(node, own, ports.peers()),
        new LinkHealth(node, links, ports.peers()));
  }
}

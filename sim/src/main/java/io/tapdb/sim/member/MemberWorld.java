// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.member;

import io.tapdb.oplog.OplogSettings;
import io.tapdb.replica.port.AccessSettings;
import io.tapdb.replica.port.Limits;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.NodeSettings;
import io.tapdb.sim.net.SimNetwork;
import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.time.Timeline;
import io.tapdb.sim.time.Trace;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/**
 * What the members of a set share.
 *
 * @param network may be shared with the hosts of other sets
 * @param random randomness of what nodes decide
 * @param scheduling randomness of thread scheduling and disk speed
 * @param settings how nodes are started, unless a member has settings of its own
 * @param strategies behavior that tests may replace by a faulty one
 * @param log receives what members write to their logs
 */
public record MemberWorld(
    Timeline timeline,
    SimNetwork network,
    RandomGenerator random,
    RandomGenerator scheduling,
    Trace trace,
    Coverage coverage,
    NodeSettings settings,
    Strategies strategies,
    BiConsumer<SimMember, NodeLog.Event> log) {
  /** The heap size that is reported to a simulated node. */
  private static final long HEAP = 64L << 20;

  /** Settings of a node; it looks for damage only if the parameters say how often. */
  public static NodeSettings settings(
      String setName, OplogSettings oplog, Map<String, String> parameters) {
    Map<String, String> all = new LinkedHashMap<>(parameters);
    all.putIfAbsent("scrubIntervalSecs", "0");
    return new NodeSettings(
        setName, HEAP, oplog, 0, false, Limits.ofHeap(HEAP), all, AccessSettings.OFF);
  }

  void logged(SimMember member, NodeLog.Event event) {
    log.accept(member, event);
  }
}

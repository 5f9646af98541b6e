// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.explorer;

import static io.tapdb.election.explorer.Bounds.Kind.CATCH_UP;
import static io.tapdb.election.explorer.Bounds.Kind.CRASH;
import static io.tapdb.election.explorer.Bounds.Kind.EVIDENCE;
import static io.tapdb.election.explorer.Bounds.Kind.LOST_DISK;
import static io.tapdb.election.explorer.Bounds.Kind.LOST_OPLOG;
import static io.tapdb.election.explorer.Bounds.Kind.READ;

import io.tapdb.election.VoteRecord;
import io.tapdb.election.config.Configs;
import io.tapdb.election.config.MemberOptions;
import io.tapdb.election.config.NextConfig;
import io.tapdb.election.config.SetConfig;
import java.util.ArrayList;
import java.util.List;

/** The sets that are explored, each with a small and a large bound. */
enum Model {
  NEW_SET,
  FORKED_LOGS,
  LOST_DISKS,
  LOST_OPLOGS,
  ARBITER,
  RECONFIGURED,
  FIVE_MEMBERS;

  int explore(boolean isLarge) {
    return new Explorer(start(), isLarge ? large() : small()).explore();
  }

  private Bounds small() {
    return switch (this) {
      case NEW_SET -> Bounds.of(2, 3, CRASH, CATCH_UP, EVIDENCE, READ);
      case FORKED_LOGS -> Bounds.of(3, 2, CRASH, CATCH_UP);
      case LOST_DISKS -> Bounds.of(2, 3, CRASH, LOST_DISK, READ).withFaults(1);
      case LOST_OPLOGS -> Bounds.of(2, 3, LOST_OPLOG).withFaults(1);
      case ARBITER -> Bounds.of(2, 3, CRASH, LOST_DISK, READ).withFaults(1);
      case RECONFIGURED -> Bounds.of(2, 3).withReconfigurations(2);
      case FIVE_MEMBERS -> Bounds.of(2, 2, LOST_DISK).withFaults(1);
    };
  }

  private Bounds large() {
    return switch (this) {
      case NEW_SET -> Bounds.of(3, 4, CRASH, CATCH_UP, EVIDENCE, READ);
      case FORKED_LOGS -> Bounds.of(4, 4, CRASH, CATCH_UP, READ);
      case LOST_DISKS -> Bounds.of(3, 3, CRASH, LOST_DISK, READ).withFaults(1);
      case LOST_OPLOGS -> Bounds.of(2, 3, LOST_DISK, LOST_OPLOG).withFaults(2);
      case ARBITER -> Bounds.of(3, 3, CRASH, LOST_DISK, LOST_OPLOG).withFaults(2);
      case RECONFIGURED -> Bounds.of(2, 3, CRASH, LOST_DISK).withFaults(1).withReconfigurations(1);
      case FIVE_MEMBERS -> small();
    };
  }

  private ModelState start() {
    MemberOptions data = MemberOptions.ORDINARY;
    return switch (this) {
      case NEW_SET -> initiated();
      case FORKED_LOGS -> forked();
      case ARBITER -> led(Configs.of(data, data, MemberOptions.ARBITER));
      case LOST_DISKS, LOST_OPLOGS, RECONFIGURED -> led(Configs.ordinary(3));
      case FIVE_MEMBERS -> challenged();
    };
  }

  private static List<Node> nodes(SetConfig config) {
    List<Node> nodes = new ArrayList<>();
    config.members().forEach(member -> nodes.add(new Node(member.id(), config)));
    return nodes;
  }

  private static void voted(Node node, int term, String log) {
    node.term = term;
    node.vote = new VoteRecord(term, 0);
    node.log = node.isArbiter() ? "" : log;
  }

  /** Member 0 has initiated the set, and the others have only the configuration. */
  private static ModelState initiated() {
    List<Node> nodes = nodes(NextConfig.initiated(Configs.ordinary(3)));
    nodes.getFirst().log = "0";
    return new ModelState(nodes, "", 0, 0, 0);
  }

  /** Members 0 and 2 have led in turns, and each has left an entry that nobody else has. */
  private static ModelState forked() {
    List<Node> nodes = nodes(NextConfig.initiated(Configs.ordinary(3)));
    voted(nodes.get(0), 1, "01");
    voted(nodes.get(1), 2, "0");
    voted(nodes.get(2), 2, "02");
    return new ModelState(nodes, "", 0, 0, 0).withLed(1).withLed(2);
  }

  /** Member 0 is primary, and all have its first entry. */
  private static ModelState led(SetConfig config) {
    List<Node> nodes = nodes(Configs.versioned(config, 1, 1));
    nodes.forEach(node -> voted(node, 1, "01"));
    Node primary = nodes.getFirst();
    primary.role = Node.Role.PRIMARY;
    primary.committed = 2;
    nodes.forEach(node -> primary.raiseRow(node.id, node.log.length()));
    return new ModelState(nodes, "01", 1, 0, 0).withLed(1);
  }

  /** Member 4 runs against the primary, and has the vote of member 3. */
  private static ModelState challenged() {
    ModelState state = led(Configs.ordinary(5));
    Node candidate = state.nodes().get(4);
    voted(state.nodes().get(3), 2, "01");
    voted(candidate, 2, "01");
    candidate.role = Node.Role.CANDIDATE;
    candidate.granted = 1 << 3 | 1 << 4;
    return state;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.node;

import io.tapdb.election.message.MemberState;
import io.tapdb.replica.health.Readiness;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.member.Refusals;
import io.tapdb.replica.port.SetView;
import java.util.Optional;

/** Says why a node cannot serve. Thread-safe; it never waits for a worker or the disk. */
public final class NodeReadiness {
  private static final String NO_USER = "this node does not have its first user yet";

  private final NodeContext node;
  private final Readiness inSet = new Readiness();

  public NodeReadiness(NodeContext node) {
    this.node = node;
  }

  /**
   * The reason; empty if the node is ready.
   *
   * @param withHosts whether the reason may name other nodes and their faults
   */
  public Optional<String> objection(boolean withHosts) {
    Membership member = node.member();
    if (node.shutdownState().hasBegun()) {
      return Optional.of("this node is shutting down");
    }
    boolean lacksUser = node.access().awaitsFirstUser();
    if (!lacksUser
        && (!member.isInSet()
            || inSet.check(member.view().core(), member.progress().own().applied()))) {
      return Optional.of(member.role().whyUnready()).filter(why -> !why.isEmpty());
    }
    if (!member.whyUnplaced().isEmpty()) {
      return Optional.of(Refusals.UNPLACED + (withHosts ? ": " + member.whyUnplaced() : ""));
    }
    String unformed = member.whyUnformed();
    if (!unformed.isEmpty()) {
      return Optional.of(
          "the set has not formed, or this node has not joined it: "
              + (withHosts ? unformed : "its log says why, and so does /ready on its own machine"));
    }
    return Optional.of(member.isInSet() ? ofMember(member.view(), lacksUser) : NO_USER);
  }

  private static String ofMember(SetView view, boolean lacksUser) {
    if (view.config().isEmpty()) {
      return "this node is in no set yet: initiate one, or add it to one";
    }
    if (!view.isReadable() && view.state() != MemberState.ARBITER) {
      return "this member is in the state " + view.state().name();
    }
    if (view.primary().isEmpty()) {
      return "the set has no primary";
    }
    return lacksUser ? NO_USER : "this member is catching up";
  }
}

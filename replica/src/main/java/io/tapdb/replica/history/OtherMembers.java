// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.history;

import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.Member;
import io.tapdb.election.view.MemberView;
import io.tapdb.replica.node.NodeContext;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.sync.PeerCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Names the members of the set, and calls them where a lost answer does no harm. */
record OtherMembers(NodeContext node, Peers peers, Containment contained) {
  private static final long CALL_MILLIS = 5000;

  /** Whether this node has found itself in a configuration. */
  boolean isListed() {
    return node.member().view().self().isPresent();
  }

  /** The name of this node, which may change when it {@link #isListed}. */
  String self() {
    return node.member()
        .view()
        .self()
        .map(self -> self.host().toString())
        .orElseGet(node.process()::hostAndPort);
  }

  Optional<HostPort> byId(int id) {
    return node.member().view().config().flatMap(config -> config.byId(id)).map(Member::host);
  }

  /** Those that answer heartbeats. */
  List<HostPort> up() {
    List<HostPort> hosts = new ArrayList<>();
    for (MemberView member : node.member().view().core().members()) {
      if (!member.self() && member.isUp()) {
        byId(member.id()).ifPresent(hosts::add);
      }
    }
    return hosts;
  }

  /** Ignores failures, such as that of an earlier version which does not know the command. */
  void call(HostPort to, Doc command, Consumer<Doc> replied) {
    Consumer<Doc> taken = reply -> contained.run(() -> replied.accept(reply));
    new PeerCalls(peers, node.workers()).ask(to, command, CALL_MILLIS, taken, failure -> {});
  }
}

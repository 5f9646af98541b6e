// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.replica.changestream.OplogTail;
import io.tapdb.replica.changestream.WaitingRequests;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.port.NodePorts;
import io.tapdb.replica.port.SetView;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The node as its feeds see it; shared by all classes that serve them.
 *
 * @param tail the stable entries of the oplog, which are all that a feed may send
 * @param waiting requests that wait for entries
 * @param roundDocuments the most documents, and the most entries, in one round
 */
public record FeedContext(
    NodeData data,
    Membership member,
    OplogTail tail,
    WaitingRequests waiting,
    int roundDocuments,
    NodePorts ports) {

  /**
   * This member and its set, with the newest entry that it may send.
   *
   * @param serverName by which the reader has reached this member, which chooses the horizon
   */
  FeedOrigin origin(String serverName) {
    SetView view = member.view();
    Optional<SetConfig> config = view.config();
    Function<Member, HostPort> address =
        view.self().map(self -> self.addressesFor(serverName)).orElse(Member::host);
    return new FeedOrigin(
        config.map(SetConfig::name).orElse(""),
        config.flatMap(set -> set.settings().replicaSetId()).map(Object::toString).orElse(""),
        view.processId().toString(),
        view.self().map(self -> address.apply(self).toString()).orElse(""),
        view.primary().map(primary -> address.apply(primary).toString()).orElse(""),
        config.map(SetConfig::members).orElse(List.of()).stream()
            .filter(each -> !each.isArbiter())
            .map(each -> address.apply(each).toString())
            .toList(),
        tail.stableEntry());
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.watch;

import io.tapdb.document.bson.Doc;
import io.tapdb.replica.peer.Peers;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.net.SimNetwork;
import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.time.ProcessRun;
import io.tapdb.sim.time.Timeline;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Where watchers live.
 *
 * @param random randomness of what they decide
 * @param hosts where members may run
 */
public record WatchWorld(
    Timeline timeline,
    SimNetwork network,
    RandomGenerator random,
    Coverage coverage,
    List<SimMember> hosts) {
  /** The error of creating a collection that exists. */
  static final int EXISTS = 48;

  /** Sends a command; the reply is null if there was none. */
  void send(ProcessRun from, int to, SimNetwork.Request request, Consumer<Doc> onReply) {
    network.request(
        from, to, request, Peers.ReplyListener.of(onReply, reason -> onReply.accept(null)));
  }

  static boolean isOk(Doc reply) {
    return reply != null && reply.get("ok").isNumber() && reply.get("ok").float64() == 1;
  }

  /** The error code, 0 for none. */
  static int code(Doc reply) {
    return reply != null && reply.get("code").isNumber() ? reply.get("code").int32() : 0;
  }

  /** The host at that place. */
  SimMember host(int place) {
    return SimMember.at(hosts, place);
  }

  /** The place of a random host, which may have no member. */
  int anyHost() {
    return hosts.get(random.nextInt(hosts.size())).place();
  }
}

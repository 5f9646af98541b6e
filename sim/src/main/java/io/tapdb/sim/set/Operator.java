// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.config.SetConfig;
import io.tapdb.replica.data.BsonDocuments;
import io.tapdb.replica.peer.Peers;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.net.SimNetwork;
import io.tapdb.sim.time.ProcessRun;
import java.util.function.Consumer;

/** The administrator of the set, who sends commands over the same network. */
final class Operator {
  private static final long TIMEOUT_MILLIS = 8000;

  private final SimSet set;
  private final ProcessRun run;

  Operator(SimSet set, int place) {
    this.set = set;
    this.run = new ProcessRun(place, 1);
  }

  ProcessRun run() {
    return run;
  }

  /** Sends a command; the reply is null if there was none. */
  void send(SimMember to, String database, Doc command, Consumer<Doc> onReply) {
    set.network.request(
        run,
        to.place(),
        new SimNetwork.Request(database, command, TIMEOUT_MILLIS),
        Peers.ReplyListener.of(onReply, reason -> onReply.accept(null)));
  }

  static boolean isOk(Doc reply) {
    return reply != null && reply.get("ok").isNumber() && reply.get("ok").float64() == 1;
  }

  /** Initiates the set. */
  void initiate(SetConfig config, Consumer<Doc> onReply) {
    send(
        set.hosts.getFirst(),
        "admin",
        new DocWriter().put("replSetInitiate", BsonDocuments.bytes(config.toPublicBson())).build(),
        onReply);
  }

  /** Reconfigures the set through its primary. */
  void reconfigure(SimMember primary, SetConfig next, Consumer<Doc> onReply) {
    ConfigVersion version = new ConfigVersion(next.version().version() + 1, next.version().term());
    send(
        primary,
        "admin",
        new DocWriter()
            .put("replSetReconfig", BsonDocuments.bytes(next.withVersion(version).toPublicBson()))
            .put("maxTimeMS", 5000)
            .build(),
        onReply);
  }

  /** Forces a member to install that configuration. */
  void force(SimMember host, SetConfig next) {
    send(
        host,
        "admin",
        new DocWriter()
            .put("replSetReconfig", BsonDocuments.bytes(next.toPublicBson()))
            .put("force", true)
            .build(),
        reply -> {});
  }

  /** Asks a member to run for election. */
  void stepUp(SimMember rival, boolean skipDryRun) {
    send(
        rival,
        "admin",
        new DocWriter().put("replSetStepUp", 1).put("skipDryRun", skipDryRun).build(),
        reply -> {});
  }

  /** Asks a primary to step down. */
  void stepDown(SimMember primary) {
    send(
        primary,
        "admin",
        new DocWriter()
            .put("replSetStepDown", 3 + set.random.nextInt(8))
            .put("secondaryCatchUpPeriodSecs", 1)
            .put("force", set.random.nextBoolean())
            .build(),
        reply -> {});
  }
}

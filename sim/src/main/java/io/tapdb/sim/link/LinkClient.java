// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.link;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.replica.peer.Peers;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.net.SimNetwork;
import java.util.function.Consumer;

/** Sends commands to the primary of a set, over the network and as its operator. */
final class LinkClient {
  static final int OK = 0;

  /** The code if there was no reply, or the write concern was not met. */
  static final int UNKNOWN = -1;

  private static final long TIMEOUT_MILLIS = 8000;
  private static final long RETRY_MILLIS = 500;
  private static final Doc SAFE = Json.parse("{w: 'majority', j: true, wtimeout: 5000}");

  private final LinkWorld world;
  private final LinkedSet set;
  private String waitingFor = "";

  LinkClient(LinkWorld world, LinkedSet set) {
    this.world = world;
    this.set = set;
  }

  /** The error code of a reply. */
  static int code(Doc reply) {
    if (reply.has("code")) {
      return reply.get("code").int32();
    }
    return reply.has("writeConcernError") ? UNKNOWN : OK;
  }

  /** Runs a task after a random time up to that long. */
  void within(long millis, Runnable task) {
    world.timeline().afterMillis(world.random().nextLong(1, millis), set.operator(), task);
  }

  /** Sends a command once, to any host if there is no primary. */
  void send(String database, Doc command, Consumer<Doc> onReply) {
    SimMember primary = set.primary().get();
    send(primary == null ? anyHost() : primary, database, command, onReply);
  }

  /** Sends a command to that host; a failure is reported as a reply with {@link #UNKNOWN}. */
  void send(SimMember to, String database, Doc command, Consumer<Doc> onReply) {
    world
        .network()
        .request(
            set.operator(),
            to.place(),
            new SimNetwork.Request(database, command, TIMEOUT_MILLIS),
            Peers.ReplyListener.of(
                onReply,
                reason ->
                    onReply.accept(
                        new DocWriter().put("code", UNKNOWN).put("errmsg", reason).build())));
  }

  SimMember anyHost() {
    return set.hosts().get(world.random().nextInt(set.hosts().size()));
  }

  /** Repeats an idempotent command until a majority has acknowledged it. */
  void insist(String database, String json, Runnable then) {
    waitingFor = json;
    send(
        database,
        new DocWriter().copyAll(Json.parse(json)).put("writeConcern", SAFE).build(),
        reply -> {
          if (code(reply) == OK) {
            waitingFor = "";
            then.run();
          } else {
            within(RETRY_MILLIS, () -> insist(database, json, then));
            waitingFor = json + " is answered with " + reply;
          }
        });
  }

  /** The command that it insists on at the moment, or an empty text. */
  String waitingFor() {
    return waitingFor;
  }
}

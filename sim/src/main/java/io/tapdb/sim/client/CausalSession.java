// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.client;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Numbers;
import io.tapdb.sim.report.Coverage;

/**
 * The causally consistent session of a client: it writes its diary (see {@link CausalConsistency})
 * on the primary, reads its own and other clients' diaries on any member, and passes on the cluster
 * times it has seen.
 */
final class CausalSession {
  /** A document for each client. */
  static final String DIARIES = "diaries";

  private static final int WRITE_PERCENT = 35;
  private static final Doc ANYWHERE = Json.parse("{mode: 'secondaryPreferred'}");

  private final SimClient client;
  private final ClientWorld world;
  private final int number;
  private final Doc lsid;
  private final KnownTimes times = new KnownTimes();

  CausalSession(SimClient client, ClientWorld world, int number) {
    this.client = client;
    this.world = world;
    this.number = number;
    this.lsid = world.newSession();
  }

  void next() {
    if (world.random().nextInt(100) < WRITE_PERCENT) {
      write();
    } else {
      read(world.random().nextInt(world.diaries().clients()));
    }
  }

  /** A late reply must not overwrite a larger number. */
  private void write() {
    CausalConsistency book = world.diaries();
    long seen = book.known(number, book.neighbour(number));
    long next = book.next(number);
    DocWriter command =
        new DocWriter()
            .put("update", DIARIES)
            .openArray("updates")
            .addOpen()
            .put("q", new DocWriter().put("_id", number).build())
            .open("u")
            .open("$max")
            .put("n", next)
            .put("seen", seen)
            .close()
            .close()
            .put("upsert", true)
            .close()
            .close()
            .put("writeConcern", world.safest());
    client.send(
        client.primary(),
        inSession(command),
        reply -> {
          times.learn(reply);
          if (Replies.isDone(reply)) {
            book.written(number, next);
          }
        },
        () -> {});
  }

  private void read(int diary) {
    DocWriter concern = new DocWriter().put("level", "majority");
    times.require(concern);
    DocWriter command =
        new DocWriter()
            .put("find", DIARIES)
            .put("filter", new DocWriter().put("_id", diary).build())
            .put("readConcern", concern.build())
            .put("$readPreference", ANYWHERE)
            .put("maxTimeMS", 5000);
    client.send(
        client.anybody(),
        inSession(command),
        reply -> {
          times.learn(reply);
          if (Replies.isOk(reply)) {
            shown(diary, reply);
          }
        },
        () -> {});
  }

  private Doc inSession(DocWriter command) {
    return times.tell(command.put("lsid", lsid)).build();
  }

  private void shown(int diary, Doc reply) {
    world.coverage().count(Coverage.Event.CAUSAL_READ);
    long last = 0;
    long seen = 0;
    FieldCursor found = reply.get("cursor").doc().get("firstBatch").doc().fields();
    while (found.next()) {
      last = Numbers.toLong(found.value().doc().get("n"));
      seen = Numbers.toLong(found.value().doc().get("seen"));
    }
    world.diaries().shown(number, diary, last, seen);
  }
}

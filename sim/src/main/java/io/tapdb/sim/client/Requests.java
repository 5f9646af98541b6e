// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.client;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Numbers;
import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.time.ProcessRun;

/** Chooses a client's next command at random, and records the outcome. */
final class Requests {
  /** Documents written with {@code w: 1}, which may be rolled back. */
  static final String LOOSE = "loose";

  /** A collection that is created, indexed and dropped now and then. */
  static final String OTHER = "other";

  private static final int LOOSE_DOCUMENTS = 30;
  private static final Doc ONE = Json.parse("{w: 1}");
  private static final Doc READ_LOCAL = Json.parse("{level: 'local'}");
  private static final Doc READ_MAJORITY = Json.parse("{level: 'majority'}");
  private static final Doc READ_LINEARIZABLE = Json.parse("{level: 'linearizable'}");
  private static final Doc ANYWHERE = Json.parse("{mode: 'secondaryPreferred'}");

  private final SimClient client;
  private final ClientWorld world;

  Requests(SimClient client, ClientWorld world) {
    this.client = client;
    this.world = world;
  }

  void next() {
    int choice = world.random().nextInt(100);
    if (choice < 50) {
      strictWrite();
    } else if (choice < 70) {
      looseWrite();
    } else if (choice < 84) {
      majorityRead();
    } else if (choice < 88) {
      readTogether();
    } else if (choice < 94) {
      linearizableRead();
    } else if (choice < 98) {
      localRead();
    } else {
      define();
    }
  }

  private void strictWrite() {
    int document = world.random().nextInt(StrictWrites.DOCUMENTS);
    Histories histories = world.histories();
    long expected = histories.someValue(document, world.random().nextInt(1000));
    HistoryEvent event =
        histories.begin(
            document,
            new HistoryEvent(
                StrictWrites.kind(world.random()),
                histories.nextValue(),
                expected,
                world.timeline().now()));
    boolean waits = world.snapshots().isHeld(StrictWrites.name(document));
    client.send(
        client.primary(),
        StrictWrites.command(event, document).put("writeConcern", world.safest()).build(),
        reply -> {
          conclude(event, reply);
          if (waits && event.outcome() == HistoryEvent.Outcome.DONE) {
            world.coverage().count(Coverage.Event.WAITED);
          }
        },
        () -> world.coverage().count(Coverage.Event.OUTCOME_UNKNOWN));
  }

  private void conclude(HistoryEvent event, Doc reply) {
    if (Replies.isWithoutEffect(reply)) {
      event.nothing();
    } else if (!Replies.isDone(reply)) {
      world.coverage().count(Coverage.Event.OUTCOME_UNKNOWN);
    } else {
      concludeDone(event, reply);
    }
  }

  private void concludeDone(HistoryEvent event, Doc reply) {
    world.coverage().count(Coverage.Event.ACKNOWLEDGED_BY_MAJORITY);
    if (!StrictWrites.hasChanged(event, reply)) {
      event.nothing();
      return;
    }
    event.done(world.timeline().now(), StrictWrites.counter(event, reply));
    world.reads().acknowledged(event);
  }

  private void looseWrite() {
    int document = world.random().nextInt(LOOSE_DOCUMENTS);
    Doc id = new DocWriter().put("_id", document).build();
    Doc change =
        new DocWriter()
            .open("$set")
            .put("v", world.histories().nextValue())
            .put("pad", "x".repeat(world.random().nextInt(world.padding() + 1)))
            .close()
            .build();
    sendAndForget(StrictWrites.update(LOOSE, id, change, true).put("writeConcern", ONE).build());
  }

  private void sendAndForget(Doc command) {
    client.send(client.primary(), command, reply -> {}, () -> {});
  }

  private void majorityRead() {
    int document = world.random().nextInt(StrictWrites.DOCUMENTS);
    Doc command =
        new DocWriter()
            .put("find", StrictWrites.STRICT)
            .put("filter", new DocWriter().put("_id", document).build())
            .put("readConcern", READ_MAJORITY)
            .put("$readPreference", ANYWHERE)
            .put("maxTimeMS", 5000)
            .build();
    int from = client.anybody();
    long begun = world.timeline().now();
    ProcessRun run = world.host(from).listener();
    client.send(
        from,
        command,
        reply -> {
          // a process that was started meanwhile may return older values
          if (Replies.isOk(reply) && run == world.host(from).listener()) {
            read(run, document, reply, begun);
          }
        },
        () -> {});
  }

  private void read(ProcessRun run, int document, Doc reply, long begun) {
    world.coverage().count(Coverage.Event.MAJORITY_READ);
    FieldCursor found = reply.get("cursor").doc().get("firstBatch").doc().fields();
    while (found.next()) {
      long value = Numbers.toLong(found.value().doc().get("v"));
      world.reads().shown(run, document, value, begun, world.timeline().now());
    }
  }

  /** Reads all documents in one batch, which may not show a part of a transaction. */
  private void readTogether() {
    boolean majority = world.random().nextBoolean();
    Doc command =
        new DocWriter()
            .put("find", StrictWrites.STRICT)
            .put("filter", Doc.EMPTY)
            .put("readConcern", majority ? READ_MAJORITY : READ_LOCAL)
            .put("$readPreference", ANYWHERE)
            .put("maxTimeMS", 5000)
            .build();
    client.send(
        client.anybody(),
        command,
        reply -> {
          if (Replies.isOk(reply)) {
            world.snapshots().shown(StrictWrites.seenIn(reply), majority);
          }
        },
        () -> {});
  }

  private void linearizableRead() {
    int document = world.random().nextInt(StrictWrites.DOCUMENTS);
    Doc command =
        new DocWriter()
            .put("find", StrictWrites.STRICT)
            .put("filter", new DocWriter().put("_id", document).build())
            .put("readConcern", READ_LINEARIZABLE)
            .put("maxTimeMS", 5000)
            .build();
    Histories histories = world.histories();
    HistoryEvent event =
        histories.begin(
            document, new HistoryEvent(HistoryEvent.Kind.READ, 0, 0, world.timeline().now()));
    // a read goes wrong at a primary that does not know yet that it was replaced
    int member = world.random().nextBoolean() ? client.primary() : client.formerPrimary();
    client.send(member, command, reply -> showed(event, reply), event::nothing);
  }

  private void showed(HistoryEvent event, Doc reply) {
    if (!Replies.isOk(reply)) {
      event.nothing();
      return;
    }
    world.coverage().count(Coverage.Event.LINEARIZABLE_READ);
    HistoryEvent.State state = HistoryEvent.State.ABSENT;
    FieldCursor found = reply.get("cursor").doc().get("firstBatch").doc().fields();
    while (found.next()) {
      Doc document = found.value().doc();
      state =
          new HistoryEvent.State(
              Numbers.toLong(document.get("v")), Numbers.toLong(document.get("n")));
    }
    event.showed(world.timeline().now(), state);
  }

  private void localRead() {
    Doc command =
        new DocWriter()
            .put("find", LOOSE)
            .put("filter", Doc.EMPTY)
            .put("$readPreference", ANYWHERE)
            .build();
    client.send(client.anybody(), command, reply -> {}, () -> {});
  }

  private void define() {
    world.coverage().count(Coverage.Event.DEFINITION);
    String command =
        switch (world.random().nextInt(5)) {
          case 0 -> "{createIndexes: 'loose', indexes: [{key: {v: 1}, name: 'v_1'}]";
          case 1 -> "{dropIndexes: 'loose', index: 'v_1'";
          case 2 -> "{createIndexes: 'other', indexes: [{key: {v: 1}, name: 'v_1'}]";
          case 3 -> "{create: 'other'";
          default -> "{drop: 'other'";
        };
    sendAndForget(Json.parse(command + ", writeConcern: {w: 'majority', wtimeout: 5000}}"));
  }
}

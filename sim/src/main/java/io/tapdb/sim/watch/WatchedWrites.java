// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.watch;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.sim.net.SimNetwork;
import io.tapdb.sim.time.ProcessRun;
import java.util.Locale;

/**
 * A client that writes to a collection with images, and ends streams in all ways: it drops and
 * renames the collection, and drops its database. Its writes may be rolled back.
 */
final class WatchedWrites {
  static final String DATABASE = "watched";
  static final String COLLECTION = "images";

  private static final int DOCUMENTS = 6;
  private static final long LONGEST_THOUGHT_MILLIS = 500;
  private static final long TIMEOUT_MILLIS = 5000;
  private static final int ENDING_PERCENT = 5;
  private static final int DELETE_PERCENT = 15;
  private static final int REPLACE_PERCENT = 20;

  private final WatchWorld world;
  private final ProcessRun run;
  private int primary;
  private boolean missing = true;
  private long values;
  private boolean resting;

  WatchedWrites(WatchWorld world) {
    this.world = world;
    this.run = new ProcessRun(world.network().addCaller(), 1);
    this.primary = world.hosts().getFirst().place();
  }

  void begin() {
    long thought = world.random().nextLong(1, LONGEST_THOUGHT_MILLIS);
    world.timeline().afterMillis(thought, run, this::act);
  }

  void rest() {
    resting = true;
  }

  private void act() {
    if (resting) {
      return;
    }
    if (missing) {
      send(DATABASE, "{create: 'images', changeStreamPreAndPostImages: {enabled: true}}", false);
    } else if (world.random().nextInt(100) >= ENDING_PERCENT) {
      send(DATABASE, write(), false);
    } else {
      switch (world.random().nextInt(3)) {
        case 0 -> send(DATABASE, "{drop: 'images'}", true);
        case 1 -> send(DATABASE, "{dropDatabase: 1}", true);
        default ->
            send(
                "admin",
                "{renameCollection: 'watched.images', to: 'watched.moved', dropTarget: true}",
                true);
      }
    }
  }

  private void send(String database, String command, boolean removes) {
    world.send(
        run,
        primary,
        new SimNetwork.Request(database, Json.parse(command), TIMEOUT_MILLIS),
        reply -> replied(reply, removes));
  }

  private void replied(Doc reply, boolean removes) {
    boolean isPrimary = WatchWorld.isOk(reply) || WatchWorld.code(reply) == WatchWorld.EXISTS;
    if (isPrimary) {
      missing = removes;
    } else {
      primary = world.anyHost();
    }
    begin();
  }

  private String write() {
    int id = world.random().nextInt(DOCUMENTS);
    int choice = world.random().nextInt(100);
    if (choice < DELETE_PERCENT) {
      return "{delete: 'images', deletes: [{q: {_id: " + id + "}, limit: 1}]}";
    }
    values++;
    String change =
        choice < DELETE_PERCENT + REPLACE_PERCENT
            ? "{x: %d, y: [%d]}"
            : "{$set: {x: %d}, $push: {y: %d}}";
    return String.format(
        Locale.ROOT,
        "{update: 'images', updates: [{q: {_id: %d}, u: "
            + change
            + ", upsert: true}],"
            + " writeConcern: {w: 1}}",
        id,
        values,
        values);
  }
}

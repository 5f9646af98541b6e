// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.link;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;

/**
 * The administrator of one set's links. It creates them while faults are injected, so that copies
 * are interrupted too; later it has them compare, stops and starts them, and clones.
 */
final class LinkOperator {
  static final String COPIES = "copies";

  private static final long LONGEST_THOUGHT_MILLIS = 4000;
  private static final List<String> TARGETS =
      List.of("mirror", "large", "events", "archive", "near");

  private record Step(String database, String command) {}

  private final LinkClient client;
  private final RandomGenerator random;
  private final String other;
  private final boolean carries;
  private final Deque<Step> steps = new ArrayDeque<>();
  private boolean resting;
  private boolean idle;

  /**
   * The administrator of a set.
   *
   * @param carries whether the set is the origin of cluster replication, or else its replica
   */
  LinkOperator(LinkWorld world, LinkedSet set, LinkedSet other, boolean carries) {
    this.client = new LinkClient(world, set);
    this.random = world.random();
    this.other = other.uri();
    this.carries = carries;
    for (String database :
        carries ? List.of(OriginWrites.SHOP, OriginWrites.CARRIED) : List.of(OriginWrites.SHOP)) {
      add(database, "{createIndexes: 'items', %s}", OriginWrites.UNIQUE_INDEX);
      add(database, "{create: 'events', capped: true, size: 100000, max: 6}");
    }
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation is no dependency of this module
  private void add(String database, String format, Object... values) {
    steps.add(new Step(database, String.format(Locale.ROOT, format, values)));
  }

  /** Creates the origins. */
  void prepare() {
    resting = true;
    next();
  }

  /** Creates the links and uses them, until {@link #rest}. */
  void begin() {
    String items = other + "/" + OriginWrites.ITEMS;
    add(COPIES, "{create: 'mirror', mirror: '%s'}", items);
    add(COPIES, "{createIndexes: 'mirror', %s}", OriginWrites.UNIQUE_INDEX);
    add(COPIES, "{create: 'large', mirror: {from: '%s', filter: %s}}", items, OriginWrites.LARGE);
    add(COPIES, "{create: 'events', mirror: '%s/%s'}", other, OriginWrites.EVENTS);
    add(COPIES, "{create: 'archive', sources: ['%s', '%s']}", items, OriginWrites.ITEMS);
    add(COPIES, "{create: 'near', mirror: 'mirror'}");
    if (carries) {
      add("admin", "{setClusterReplication: '%s', enabled: true}", OriginWrites.CARRIED);
    }
    resting = false;
    idle = false;
    client.within(LONGEST_THOUGHT_MILLIS, this::next);
  }

  /** Finishes what it has begun. */
  void rest() {
    resting = true;
  }

  /** What it has not finished yet, or an empty text. */
  String unfinished() {
    return idle ? "" : "the operator is not done: " + client.waitingFor();
  }

  private void next() {
    if (!steps.isEmpty()) {
      Step step = steps.remove();
      client.insist(
          step.database(),
          step.command(),
          () -> client.within(LONGEST_THOUGHT_MILLIS / 8, this::next));
    } else if (resting) {
      idle = true;
    } else {
      client.within(LONGEST_THOUGHT_MILLIS, this::act);
    }
  }

  private void act() {
    String target = "'" + COPIES + "." + TARGETS.get(random.nextInt(TARGETS.size())) + "'";
    String link = !carries && random.nextInt(4) == 0 ? "1" : target;
    switch (random.nextInt(6)) {
      case 0, 1 -> tryOnce("{startReplication: " + link + ", compare: true}");
      case 2 -> {
        add("admin", "{stopReplication: %s}", link);
        add("admin", "{startReplication: %s}", link);
        next();
      }
      case 3 -> {
        Doc create = Json.parse("{create: 'report', mirror: '" + OriginWrites.ITEMS + "'}");
        client.send(client.anyHost(), "local", create, reply -> next());
      }
      default ->
          tryOnce(
              "{cloneCollection: '"
                  + CloneIsHistory.CLONE
                  + "', from: '"
                  + other
                  + "/"
                  + OriginWrites.ITEMS
                  + "', drop: true}");
    }
  }

  private void tryOnce(String command) {
    client.send("admin", Json.parse(command), reply -> next());
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate;

import static io.tapdb.document.TimestampOrder.isBefore;
import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.number;

import io.tapdb.document.Namespace;
import io.tapdb.tools.definitions.CollectionDefinition;
import io.tapdb.tools.migrate.feed.Batch;
import io.tapdb.tools.migrate.feed.Change;
import io.tapdb.tools.migrate.feed.Feed;
import io.tapdb.tools.migrate.move.Route;
import io.tapdb.tools.migrate.side.Side;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Blocks and notices the writes of users on one side. */
record UserWrites(Side side) {
  /** MongoDB waits for open transactions, and holds all other writes back meanwhile. */
  private static final int BLOCK_MILLIS = 2000;

  /** Whether the side says that they are blocked; a router does not tell. */
  boolean areBlocked() {
    return number(
            Side.ifAllowed(() -> side.admin(doc("serverStatus", 1))), "repl", "userWriteBlockMode")
        == 2;
  }

  /** Blocks them, and returns whether the side has allowed that. It fails if that takes long. */
  boolean block() {
    return set(true);
  }

  /** Lifts the block, and returns whether the side has allowed that. */
  boolean allow() {
    return set(false);
  }

  private boolean set(boolean isBlocked) {
    return side.server().canBlockWrites()
        && !Side.ifAllowed(
                () ->
                    side.admin(
                        doc(
                            "setUserWriteBlockMode",
                            1,
                            "global",
                            isBlocked,
                            "maxTimeMS",
                            isBlocked && !side.server().isSharded() ? BLOCK_MILLIS : null)))
            .isEmpty();
  }

  /** Tells the changes of applications from deletes by age, as far as that can be done. */
  static Predicate<Batch> inBatchOf(Route route) {
    Set<Namespace> expiring =
        route.atOrigin().all().stream()
            .filter(CollectionDefinition::expires)
            .map(CollectionDefinition::name)
            .collect(Collectors.toSet());
    return batch ->
        batch != null
            && batch.changes().stream()
                .anyMatch(
                    change ->
                        change.kind() != Change.Kind.DELETE || !expiring.contains(change.name()));
  }

  /** Whether the origin has had any since a timestamp. */
  static boolean happenedAfter(Route route, long time) {
    Predicate<Batch> hasWrites = inBatchOf(route);
    long now = route.origin().now();
    try (Feed feed = route.feed(time)) {
      feed.hurry(now);
      long seen = time;
      while (isBefore(seen, now)) {
        Batch batch = feed.poll(100);
        if (hasWrites.test(batch)) {
          return true;
        }
        seen = batch == null ? seen : batch.end();
      }
    }
    return false;
  }

  /** The writers that pass a block. */
  List<String> passing() {
    List<String> passing = new ArrayList<>(new Rights(side).passingBlock());
    if (side.server().isTapdb()) {
      passing.add("links, if it has any");
    }
    return passing;
  }

  static Optional<String> warningOf(List<String> passing) {
    return passing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "A block of the origin does not stop these writers, and what they write after finish does not move: "
                + String.join(", ", passing));
  }

  String howToLift() {
    return "to lift the block, run on "
        + side
        + ": db.adminCommand({setUserWriteBlockMode: 1, global: false})";
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.text;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.tools.backup.HumanReadable;
import io.tapdb.tools.definitions.CollectionDefinition;
import io.tapdb.tools.migrate.catalog.Adaptation;
import io.tapdb.tools.migrate.catalog.Listing;
import io.tapdb.tools.migrate.catalog.Scope;
import io.tapdb.tools.migrate.side.Failure;
import io.tapdb.tools.migrate.side.Side;
import io.tapdb.tools.migrate.state.Copy;
import io.tapdb.tools.migrate.state.DeferredSettings;
import io.tapdb.tools.migrate.state.Lease;
import io.tapdb.tools.migrate.state.Ledger;
import io.tapdb.tools.migrate.state.Move;
import io.tapdb.tools.migrate.state.OriginGuard;
import io.tapdb.tools.migrate.state.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Ends the moves into and out of one cluster, without the other. It drops nothing, and can be
 * repeated. Each command returns whether it has left nothing to do.
 */
final class Takeover {
  private final Side side;
  private final List<String> names;
  private final Report report;
  private final UserWrites writes;
  private final List<String> doubts = new ArrayList<>();

  /**
   * One for a cluster.
   *
   * @param names those of one move; empty for all moves
   */
  Takeover(Side side, List<String> names, Report report) {
    this.side = side;
    this.names = names;
    this.report = report;
    writes = new UserWrites(side);
  }

  /** Lets an origin serve again, and leaves a target as it is. */
  boolean abandon() {
    if (endMoves().stream()
        .allMatch(move -> new Ledger(side, move.id()).has(Ledger.Mark.SERVING))) {
      return conclude("abandoned", "No move from " + side + " goes on, and it takes writes", true);
    }
    return conclude(
        "abandoned",
        side + " follows no more. It keeps its data, without expiry; takeover would let it serve",
        false);
  }

  /** Lets the cluster serve with the data that it has. */
  boolean serve() {
    List<Move> ended = endMoves();
    ended.forEach(this::restore);
    if (ended.isEmpty() && (names.isEmpty() || doubts.isEmpty())) {
      report.say(
          "No move was writing to this cluster: its data reach up to its own last write, and it lacks all that was written to the other since");
    }
    return conclude(
        "serving",
        "Switch the applications to " + side.identity() + ", and keep them off the other cluster",
        true);
  }

  /** Stops the tools, if possible before applications can write. Returns the moves into it. */
  private List<Move> endMoves() {
    try {
      return stopTools();
    } catch (Failure failure) {
      if (!failure.is(ErrorCode.USER_WRITES_BLOCKED) || !writes.allow()) {
        throw failure;
      }
      return stopTools();
    }
  }

  private List<Move> stopTools() {
    try {
      OriginGuard.markAbandoned(side, names);
    } catch (Failure failure) {
      if (!failure.is(ErrorCode.UNAUTHORIZED)) {
        throw failure;
      }
      doubts.add("stop each tapdb migrate that reads this cluster: " + failure.getMessage());
    }
    List<Move> all = Ledger.moves(side);
    List<Move> unfinished =
        all.stream()
            .filter(move -> move.ended() == 0)
            .filter(move -> all.stream().noneMatch(later -> later.replaces(move)))
            .toList();
    if (!names.isEmpty() && all.stream().map(Move::names).noneMatch(names::equals)) {
      unfinished.stream().filter(Move::isOpen).forEach(this::doubtChoice);
    }
    List<Move> meant =
        unfinished.stream().filter(move -> names.isEmpty() || names.equals(move.names())).toList();
    meant.forEach(move -> Lease.revoke(new Ledger(side, move.id())));
    return meant;
  }

  /** The user may have meant this one, and would otherwise believe that it has ended. */
  private void doubtChoice(Move goingOn) {
    doubts.add(
        "a move into this cluster goes on, and holds expiry back; to end it, repeat this "
            + (goingOn.names().isEmpty()
                ? "without --ns"
                : "with --ns " + String.join(" --ns ", goingOn.names())));
  }

  private void restore(Move ended) {
    Ledger ledger = new Ledger(side, ended.id());
    long position = ledger.move().position();
    String time = HumanReadable.time((position >>> 32) * 1000);
    report.event(
        "reached",
        "The data of "
            + ended.origin()
            + " reach up to "
            + time
            + "; later writes there are not here",
        doc("origin", ended.origin().toString(), "time", time));
    if (ledger.has(Ledger.Mark.SERVING)) {
      return;
    }
    // a collection may have been excluded after its settings were deferred
    Map<String, CollectionDefinition> present =
        new Listing(side, new Scope(ended.scope().selection()))
            .all().stream()
                .collect(Collectors.toMap(CollectionDefinition::key, definition -> definition));
    DeferredSettings deferred = new DeferredSettings(ledger);
    ledger.refusals().forEach(each -> doubts.add(each.describe()));
    boolean isAllHeld = ledger.has(Ledger.Mark.HELD);
    present.forEach(
        (key, definition) ->
            deferred.of(key).forEach(setting -> apply(deferred, definition, setting)));
    for (Copy copy : ledger.copies()) {
      CollectionDefinition definition = present.get(copy.targetKey());
      if (definition == null) {
        doubts.add("a collection was being replaced, and is missing or empty: " + copy.targetKey());
        continue;
      }
      if (!copy.isSettled(position) && !definition.isView()) {
        doubts.add(definition.name() + " was being copied, and may be incomplete");
      }
      if (!isAllHeld && deferred.of(definition.key()).isEmpty()) {
        doubtExpiry(definition);
      }
    }
    if (!isAllHeld && ledger.has(Ledger.Mark.COPIED)) {
      doubts.add("the copy had hardly begun, so whole collections may be missing");
    } else if (ledger.progress().phase() == Progress.Phase.INDEXING) {
      doubts.add("indexes were being built, and may be missing");
    }
    if (doubts.isEmpty()) {
      ledger.set(Ledger.Mark.SERVING, true);
    }
  }

  private void apply(DeferredSettings deferred, CollectionDefinition definition, Doc setting) {
    try {
      deferred.release(definition, setting);
      report.say(definition.name() + ": restored " + setting);
    } catch (Failure failure) {
      if (failure.isTransient()) {
        throw failure;
      }
      doubts.add(definition.name() + " lacks " + setting + ": " + failure.getMessage());
    }
  }

  /** Version 0.7.0 has turned expiry off without storing it. */
  private void doubtExpiry(CollectionDefinition definition) {
    String advice = " expires nothing, and its former age is not stored: set it with collMod";
    definition.indexes().stream()
        .filter(Adaptation::isSuspended)
        .forEach(
            index -> doubts.add(definition.name() + ": the index " + text(index, "name") + advice));
    if ((definition.isSeries() || definition.options().has("clusteredIndex"))
        && !definition.options().has("expireAfterSeconds")) {
      doubts.add(definition.name() + advice + ", if it had one");
    }
  }

  private boolean conclude(String event, String line, boolean lifts) {
    if (lifts && !writes.allow() && writes.areBlocked()) {
      throw Failure.lasting("this login may not lift the block; " + writes.howToLift());
    }
    doubts.forEach(report::warn);
    report.event(event, line, doc("uri", side.identity().toString(), "doubts", doubts));
    return doubts.isEmpty();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.state;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.isSet;
import static io.tapdb.tools.migrate.side.Bsons.number;
import static io.tapdb.tools.migrate.side.Bsons.part;
import static io.tapdb.tools.migrate.side.Bsons.text;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.migrate.catalog.Scope;
import io.tapdb.tools.migrate.side.Bsons;
import io.tapdb.tools.migrate.side.Failure;
import io.tapdb.tools.migrate.side.Session;
import io.tapdb.tools.migrate.side.Side;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The stored state of one move. Only the holder of its {@link Lease} advances it. */
public record Ledger(Side target, String id) {
  static final Namespace MOVES = new Namespace(Scope.STATE, "moves");
  static final Namespace COPIES = new Namespace(Scope.STATE, "copies");
  static final Namespace LEASES = new Namespace(Scope.STATE, "leases");

  /** All moves into a side. */
  public static List<Move> moves(Side target) {
    return target.all(Scope.STATE, doc("find", MOVES.collection())).stream().map(Move::of).toList();
  }

  /** The same for an origin, whose login need not be allowed to read them. */
  public static List<Move> movesIfAllowed(Side side) {
    return Side.ifAllowed(() -> side.first(Scope.STATE, doc("find", MOVES.collection()))).isEmpty()
        ? List.of()
        : moves(side);
  }

  /** Stores a new move, unless it is there. */
  public static void create(Side target, Move move, List<Copy> copies) {
    Ledger ledger = new Ledger(target, move.id());
    try (Session session = target.session()) {
      session.insert(LEASES, List.of(doc("_id", move.id(), "owner", "")), ErrorCode.DUPLICATE_KEY);
      // transactions cannot create it everywhere
      session.write(
          Scope.STATE,
          doc(
              "createIndexes",
              COPIES.collection(),
              "indexes",
              List.of(doc("key", doc("move", 1), "name", "move_1"))));
      session.insert(COPIES, copies.stream().map(ledger::stored).toList(), ErrorCode.DUPLICATE_KEY);
      session.insert(MOVES, List.of(move.toDoc()), ErrorCode.DUPLICATE_KEY);
    }
  }

  public Move move() {
    return Move.of(row(MOVES));
  }

  /** The cursor of a snapshot that has the stored move; empty if the target has no snapshots. */
  public Doc snapshot() {
    Doc find =
        doc(
            "find",
            MOVES.collection(),
            "filter",
            doc("_id", id),
            "readConcern",
            doc("level", "snapshot"));
    return part(Side.ifAllowed(() -> target.run(Scope.STATE, find)), "cursor");
  }

  /** Makes the next process that takes the move up leave users and roles as they are. */
  public Move leaveUsersOut() {
    store("users", false);
    return move();
  }

  /** Stores all that the move leaves out from now on. */
  public void exclude(List<String> names) {
    store("exclude", names);
  }

  /** The databases that only the target had at the beginning, once they are stored. */
  public Optional<List<String>> ownDatabases() {
    return Optional.of(row(MOVES))
        .filter(row -> row.has("ownDatabases"))
        .map(row -> Bsons.elements(row, "ownDatabases", Value::string));
  }

  /** Stores them. */
  public void storeOwnDatabases(Set<String> names) {
    store("ownDatabases", names);
  }

  /** Lets a move go on that was abandoned at its origin before that timestamp. */
  public void beginAgain(long time) {
    store("begun", Value.timestamp(time));
  }

  /** Whether the move has begun with the data that the target had as an origin. */
  public boolean isWayBack(Move move) {
    // version 0.7.0 marks nothing, but the move before the way back is stored on the other side
    return move.generation() > 1
        && !has(Mark.COPIED)
        && moves(target).stream()
            .noneMatch(other -> move.replaces(other) && move.isNextAfter(other));
  }

  /** What a process notes for those after it. */
  public enum Mark {
    /** The move has begun with an empty target. */
    COPIED,
    /** {@link DeferredSettings} has the settings of all collections. */
    HELD,
    /** A takeover has given the target those settings. */
    SERVING,
    /** A finish may have blocked the writes of the origin. */
    BLOCKING,
    /** The origin is to follow the target after the end. */
    REVERSE
  }

  /** Sets or removes a mark. */
  public void set(Mark mark, boolean value) {
    store("marks." + mark, value);
  }

  private void store(String field, Object value) {
    target.write(Scope.STATE, update(MOVES, Doc.EMPTY, doc("$set", doc(field, value))));
  }

  /** Whether a mark is set. */
  public boolean has(Mark mark) {
    return isSet(part(row(MOVES), "marks"), mark.name());
  }

  public List<Copy> copies() {
    return rows(COPIES).stream().map(Copy::of).toList();
  }

  List<Doc> rows(Namespace of) {
    return target.all(Scope.STATE, doc("find", of.collection(), "filter", doc("move", id)));
  }

  /** What the last tool has reported. */
  public Progress progress() {
    return Progress.of(part(row(LEASES), "progress"), move(), refusals().size());
  }

  /** What does not follow. */
  public List<Refusal> refusals() {
    return Bsons.elements(row(MOVES), "refusals", each -> Refusal.of(each.doc()));
  }

  /** Whether a tool has been at work within the last seconds. */
  public boolean isRunning() {
    return silence(row(LEASES)) < Lease.PATIENT_MILLIS;
  }

  /** The milliseconds since the holder of a lease was heard of, by the target's clock. */
  long silence(Doc lease) {
    return text(lease, "owner").isEmpty()
        ? Long.MAX_VALUE
        : number(target.admin(doc("isMaster", 1)), "localTime") - number(lease, "beat");
  }

  Doc row(Namespace of) {
    Doc row = target.first(Scope.STATE, doc("find", of.collection(), "filter", doc("_id", id)));
    if (row.isEmpty()) {
      throw Failure.lasting("the state of this move was removed from " + of + " at " + target);
    }
    return row;
  }

  /** The command that updates its row in a collection if that has some values. */
  Doc update(Namespace in, Doc condition, Doc update) {
    return doc(
        "update",
        in.collection(),
        "updates",
        List.of(doc("q", Bsons.with(condition, "_id", id), "u", update)));
  }

  Doc selector(String key) {
    return doc("_id", id + " " + key);
  }

  Doc stored(Copy copy) {
    return new DocWriter()
        .copyAll(selector(copy.key()))
        .put("move", id)
        .copyAll(copy.toDoc())
        .build();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.state;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.isSet;
import static io.tapdb.tools.migrate.side.Bsons.number;
import static io.tapdb.tools.migrate.side.Bsons.part;
import static io.tapdb.tools.migrate.side.Bsons.text;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.migrate.catalog.Scope;
import io.tapdb.tools.migrate.side.Bsons;
import io.tapdb.tools.migrate.side.Failure;
import io.tapdb.tools.migrate.side.Session;
import io.tapdb.tools.migrate.side.Side;
import io.tapdb.tools.migrate.side.Waits;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The right to work on a move, which one process has at a time. Heartbeats keep others away. The
 * fence is the move's own row: each transaction names its owner and the commit before it, so
 * neither a process that was replaced nor a repeated attempt commits anything.
 */
public final class Lease implements AutoCloseable {
  /** After so long without a heartbeat a new process takes over. */
  static final int EXPIRY_MILLIS = 3000;

  /** The same for one that has given way, and for reports. */
  static final int PATIENT_MILLIS = 10_000;

  private static final int BEAT_MILLIS = 500;

  /** How a process deals with a living holder. */
  public enum Claim {
    /** Waits for one that finishes the move, and refuses to run beside another. */
    RUN,
    /** The same after it has given way. */
    RESUME,
    /** Asks one that runs to give way. */
    FINISH
  }

  /** Ends the work of a process that has to give way. */
  public static final class Lost extends RuntimeException {
    Lost() {
      super("another tapdb migrate has taken this move over");
    }
  }

  private final Ledger ledger;
  private final String owner = UUID.randomUUID().toString();
  private final boolean mayDropOldData;
  private final Session session;
  private final ScheduledExecutorService heart = Waits.threads("lease", 1);
  private volatile Progress progress;
  private volatile boolean mustYield;
  private volatile long confirmedAt = Waits.millis();
  private long commits;

  /** One that is not held yet; the flag is that of {@code --drop-old-data}. */
  public Lease(Ledger ledger, boolean mayDropOldData) {
    this.ledger = ledger;
    this.mayDropOldData = mayDropOldData;
    session = ledger.target().session();
  }

  /** Waits until this process holds it. */
  public void take(Claim claim) {
    long begun = Waits.millis();
    Doc first = ledger.row(Ledger.LEASES);
    for (Doc held = first; !text(held, "owner").equals(owner); held = ledger.row(Ledger.LEASES)) {
      Doc same = doc("owner", held.get("owner"));
      if (isFree(held, claim, Waits.millis() - begun)) {
        endTransaction(ledger, held);
        Doc mine =
            doc(
                "owner",
                owner,
                "session",
                session.id(),
                "finishes",
                claim == Claim.FINISH,
                "wanted",
                false);
        session.write(Scope.STATE, ledger.update(Ledger.LEASES, same, beat(mine)));
        continue;
      }
      boolean isAlike = isSet(held, "finishes") == (claim == Claim.FINISH);
      if (isAlike && number(held, "beat") > number(first, "beat") + BEAT_MILLIS) {
        throw Failure.lasting(
            "another tapdb migrate is running this move; tapdb migrate status shows it");
      }
      if (!isAlike && claim == Claim.FINISH && !isSet(held, "wanted")) {
        session.write(
            Scope.STATE, ledger.update(Ledger.LEASES, same, doc("$set", doc("wanted", true))));
      }
      Waits.sleep(100);
    }
    var unused =
        heart.scheduleWithFixedDelay(this::sendBeat, 0, BEAT_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Abandons a move, and returns when its holder writes no more. */
  public static void revoke(Ledger ledger) {
    Doc held = ledger.row(Ledger.LEASES);
    boolean isHeld = ledger.silence(held) < PATIENT_MILLIS;
    endTransaction(ledger, held);
    Doc fence = doc("$set", doc("format", Move.ABANDONED), "$inc", doc("commits", 1));
    ledger.target().write(Scope.STATE, ledger.update(Ledger.MOVES, Doc.EMPTY, fence));
    Doc free = doc("$set", doc("owner", ""));
    ledger.target().write(Scope.STATE, ledger.update(Ledger.LEASES, Doc.EMPTY, free));
    if (isHeld) {
      // what it writes outside of transactions ends with its next heartbeat
      Waits.sleep(EXPIRY_MILLIS);
    }
  }

  /** The open transaction of a killed process would hold its documents for a minute. */
  private static void endTransaction(Ledger ledger, Doc held) {
    if (!text(held, "owner").isEmpty()) {
      Side.ifAllowed(
          () -> ledger.target().admin(doc("killSessions", List.of(held.get("session")))));
    }
  }

  private boolean isFree(Doc held, Claim claim, long waited) {
    if (text(held, "owner").isEmpty()) {
      return claim != Claim.RESUME || !isSet(held, "wanted") || waited > PATIENT_MILLIS;
    }
    // after a failure of the target, a living holder needs a moment to be heard again
    return claim == Claim.RESUME
        ? waited > EXPIRY_MILLIS && ledger.silence(held) > PATIENT_MILLIS
        : ledger.silence(held) > EXPIRY_MILLIS;
  }

  private static Doc beat(Doc fields) {
    return doc("$set", fields, "$currentDate", doc("beat", true));
  }

  private Doc reported(String holder) {
    Progress known = progress;
    return beat(doc("owner", holder, "progress", known == null ? null : known.toDoc()));
  }

  private void sendBeat() {
    long sentAt = Waits.millis();
    try {
      Doc command =
          doc(
              "findAndModify",
              Ledger.LEASES.collection(),
              "query",
              doc("_id", ledger.id(), "owner", owner),
              "update",
              reported(owner),
              "writeConcern",
              doc("w", 1));
      Doc held = part(ledger.target().run(Scope.STATE, command), "value");
      mustYield = held.isEmpty() || isSet(held, "wanted");
      confirmedAt = sentAt;
      if (held.isEmpty()) {
        heed(ledger.move());
      }
    } catch (Failure unreachable) {
      // the work itself meets the same failure, and reports it
    }
  }

  /** After a takeover no thread may write to the target, wherever it is in its work. */
  private void heed(Move move) {
    if (move.isAbandoned()) {
      ledger.target().forbid(OriginGuard.abandonedAt(ledger.target()));
      ledger.target().requireAllowed();
    }
  }

  /** Sends this with the heartbeats; a new phase at once. */
  public void publish(Progress now) {
    Progress before = progress;
    progress = now;
    if (before == null || before.phase() != now.phase()) {
      sendBeat();
    }
  }

  /** Throws {@link Lost} if this process has to give way. */
  public void require() {
    // a process that stood still may have been replaced
    if (Waits.millis() - confirmedAt > EXPIRY_MILLIS / 2) {
      sendBeat();
    }
    ledger.target().requireAllowed();
    if (mustYield) {
      throw new Lost();
    }
  }

  /** Fails if a new copy would cost the old cluster data that the user has not given up. */
  public void requireMayCopyAgain(Object what) {
    if (!mayDropOldData && ledger.isWayBack(ledger.move())) {
      throw wouldDropOldData(what, ledger.target());
    }
  }

  /** The refusal to copy something again on the way back. */
  public static Failure wouldDropOldData(Object what, Side old) {
    return Failure.lasting(
        "this is the way back, and a new copy of "
            + what
            + " would drop the data of the old cluster "
            + old
            + ", which could not take over until that copy ends; if you mean that, add --drop-old-data to tapdb migrate run");
  }

  /** Shuts out every transaction that began before, also of this process, and reads the move. */
  public Move fence() {
    boolean isHeld = text(ledger.row(Ledger.LEASES), "owner").equals(owner);
    Doc stored = ledger.row(Ledger.MOVES);
    heed(Move.of(stored));
    if (!isHeld) {
      throw new Lost();
    }
    commits = number(stored, "commits");
    commit(doc("commits", stored.get("commits")), doc("owner", owner), any -> {});
    return Move.of(stored);
  }

  /** Makes writes in one transaction with the position that they lead to. */
  public void advance(long position, Consumer<Session> writes) {
    commit(doc("position", Value.timestamp(position)), writes);
  }

  /** Stores how far copies are. */
  public void save(List<Copy> copies) {
    if (!copies.isEmpty()) {
      commit(
          Doc.EMPTY,
          in ->
              in.update(
                  Ledger.COPIES,
                  copies.stream()
                      .map(
                          each ->
                              doc(
                                  "q",
                                  ledger.selector(each.key()),
                                  "u",
                                  ledger.stored(each),
                                  "upsert",
                                  true))
                      .toList()));
    }
  }

  /** Removes the record of a copy. */
  public void forget(String key) {
    commit(Doc.EMPTY, in -> in.delete(Ledger.COPIES, List.of(ledger.selector(key))));
  }

  /** Stores which users and roles are the move's. */
  public void saveLogins(Set<String> names) {
    commit(doc("logins", names), any -> {});
  }

  /** Stores all that does not follow. */
  public void saveRefusals(Collection<Refusal> all) {
    commit(doc("refusals", all.stream().map(Refusal::toDoc).toList()), any -> {});
  }

  /** Stores that the applications may switch. */
  public void markSwitched() {
    commit(doc("switched", Value.timestamp(ledger.target().now())), any -> {});
  }

  /** Stores that nothing is left to do. */
  public void markEnded() {
    commit(doc("ended", Value.timestamp(ledger.target().now())), any -> {});
  }

  private void commit(Doc fields, Consumer<Session> writes) {
    commit(doc("owner", owner, "commits", commits), fields, writes);
  }

  private void commit(Doc condition, Doc fields, Consumer<Session> writes) {
    Doc update =
        ledger.update(
            Ledger.MOVES, condition, doc("$set", Bsons.with(fields, "commits", commits + 1)));
    session.transaction(
        () -> {
          if (number(session.write(Scope.STATE, update), "n") == 0) {
            throw Failure.of(ErrorCode.WRITE_CONFLICT, "the stored position has changed");
          }
          writes.accept(session);
        });
    commits++;
  }

  public Ledger ledger() {
    return ledger;
  }

  /** Gives it up, if it is held. */
  @Override
  public void close() {
    heart.shutdown();
    try (session) {
      ledger
          .target()
          .run(Scope.STATE, ledger.update(Ledger.LEASES, doc("owner", owner), reported("")));
    } catch (Failure unreachable) {
      // it expires
    }
  }
}

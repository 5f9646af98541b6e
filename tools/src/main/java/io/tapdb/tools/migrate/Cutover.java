// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate;

import static io.tapdb.tools.migrate.side.Bsons.doc;

import io.tapdb.document.ErrorCode;
import io.tapdb.tools.backup.HumanReadable;
import io.tapdb.tools.definitions.CollectionDefinition;
import io.tapdb.tools.definitions.Selection;
import io.tapdb.tools.migrate.catalog.Listing;
import io.tapdb.tools.migrate.catalog.Logins;
import io.tapdb.tools.migrate.catalog.Scope;
import io.tapdb.tools.migrate.data.CopyWorkers;
import io.tapdb.tools.migrate.move.Mover;
import io.tapdb.tools.migrate.move.Pace;
import io.tapdb.tools.migrate.move.Route;
import io.tapdb.tools.migrate.side.Failure;
import io.tapdb.tools.migrate.side.Waits;
import io.tapdb.tools.migrate.state.Lease;
import io.tapdb.tools.migrate.state.Ledger;
import io.tapdb.tools.migrate.state.Move;
import io.tapdb.tools.migrate.state.OriginGuard;
import io.tapdb.tools.migrate.verify.Difference;
import io.tapdb.tools.migrate.verify.OwnDatabases;
import io.tapdb.tools.migrate.verify.Verification;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finishes a move. All is verified while the origin still takes writes, so that the pause has only
 * the changes of the last round to apply and to compare, and the collections to count.
 */
final class Cutover {
  /** The pause begins after a round that took no longer; the bound rises to the second value. */
  private static final int SHORT_ROUND_MILLIS = 700;

  private static final int LONG_ROUND_MILLIS = 2500;

  /** For so long nothing may change, also under a block, which administrators pass. */
  private static final int BLOCKED_QUIET_MILLIS = 300;

  private static final int QUIET_MILLIS = 2000;
  private static final int ATTEMPTS = 4;
  private static final int RETRY_MILLIS = 3000;

  private final Route route;
  private final Ledger ledger;
  private final Report report;
  private final UserWrites writes;
  private final OwnDatabases own;

  /** Whether this process has to lift the block if it ends now. */
  private final AtomicBoolean owesLift = new AtomicBoolean();

  private boolean isBlocked;
  private long pauseMillis;

  Cutover(Route route, Ledger ledger, Report report) {
    this.route = route;
    this.ledger = ledger;
    this.report = report;
    writes = new UserWrites(route.origin());
    own = new OwnDatabases(route, ledger);
  }

  void run(Mover mover, CopyWorkers workers) {
    Verification verification = new Verification(route, mover, workers, true);
    mover.refreshAll();
    verification.complete(route.changeSource()::shows, 2, report::comparing);
    // what is read again here need not be read in the pause
    verification.forgetAltered();
    verification.complete(route.changeSource()::shows, 0, report::comparing);
    Thread onSignal = new Thread(this::lift);
    Runtime.getRuntime().addShutdownHook(onSignal);
    try {
      long begun;
      do {
        completeSearchIndexes(mover, verification);
        awaitShortRound(verification);
        begun = Waits.millis();
      } while (!beginPause());
      awaitSilence(mover, verification);
      requireEqual(verification, withRetries(() -> verification.withOverlooked(definitions())));
      requireValidOrigin();
      if (!owesLift.getAndSet(false) && isBlocked) {
        throw Failure.lasting("stopped before the end");
      }
      // the move before this one may have blocked it
      withRetries(() -> ledger.move().generation() > 1 && new UserWrites(route.target()).allow());
      mover.end();
      pauseMillis = Waits.millis() - begun;
    } catch (Lease.Lost lost) {
      // the block is now up to the new holder, which may have finished the move
      owesLift.set(false);
      throw lost;
    } finally {
      lift();
      Runtime.getRuntime().removeShutdownHook(onSignal);
    }
  }

  private void completeSearchIndexes(Mover mover, Verification verification) {
    mover.completeSearchIndexes();
    List<Difference> found = withRetries(() -> Difference.ofSearchIndexes(route));
    if (!found.isEmpty()) {
      requireEqual(verification, found);
    }
  }

  private void awaitShortRound(Verification verification) {
    for (int round = 1; ; round++) {
      long begun = Waits.millis();
      boolean isRead = verification.round(route.changeSource()::shows);
      long took = Waits.millis() - begun;
      if (!verification.differences().isEmpty()) {
        requireEqual(verification, List.of());
      }
      if (isRead && took <= Math.min(LONG_ROUND_MILLIS, SHORT_ROUND_MILLIS + 200L * round)) {
        return;
      }
      if (round % 10 == 0) {
        report.say(
            "Writes would pause for more than "
                + took / 1000
                + " s; waiting for a quieter moment at the origin");
      }
    }
  }

  /** Blocks writes where that is possible; returns false if it has to be tried again. */
  private boolean beginPause() {
    // a block is of the whole cluster, and would stop applications that do not move
    boolean isWhole =
        route.scope().selection().isAll()
            || withRetries(() -> new Listing(route.origin(), new Scope(Selection.ALL)).all())
                .stream()
                .map(CollectionDefinition::name)
                .allMatch(route.scope().selection()::has);
    if (isWhole && route.origin().server().canBlockWrites()) {
      report.say("Blocking writes at the origin; " + writes.howToLift());
      Waits.runWithRetries(report::warn, () -> ledger.set(Ledger.Mark.BLOCKING, true));
      owesLift.set(true);
      try {
        isBlocked = writes.block();
      } catch (Failure passing) {
        report.warn(
            (passing.is(ErrorCode.MAX_TIME_MS_EXPIRED)
                    ? "the block has to wait for an open transaction or a long write"
                    : passing.getMessage())
                + "; trying again");
        if (withRetries(writes::areBlocked)) {
          isBlocked = withRetries(writes::block);
          return true;
        }
        Waits.sleep(RETRY_MILLIS);
        return false;
      }
      owesLift.set(isBlocked);
    }
    if (!isBlocked) {
      report.say(
          (isWhole
                  ? "The origin does not allow a block of writes"
                  : "The origin has data that do not move, so writes are not blocked")
              + "; checking that they have ended");
    }
    return true;
  }

  private void lift() {
    if (owesLift.getAndSet(false)) {
      try {
        report.warn(writes.allow() ? "the origin takes writes again" : writes.howToLift());
      } catch (Failure unreachable) {
        report.warn("the origin may still be blocked; " + writes.howToLift());
      }
    }
  }

  /** Applies and compares the rest, and returns if nothing has changed meanwhile. */
  private void awaitSilence(Mover mover, Verification verification) {
    verification.catchUp();
    for (int i = 0; i < ATTEMPTS; i++) {
      long changes = mover.changes();
      long quietAt = Waits.millis() + (isBlocked ? BLOCKED_QUIET_MILLIS : QUIET_MILLIS);
      mover.refreshAll();
      verification.renew();
      verification.complete(route.changeSource()::shows, 2, report::comparing);
      Waits.sleep(quietAt - Waits.millis());
      // last, since only this notices writes that the feed does not show
      if (!mover.twins().stream().map(Pace.Twin::origin).allMatch(route.changeSource()::shows)) {
        verification.complete(any -> true, 2, report::comparing);
      }
      verification.catchUp();
      if (mover.changes() == changes && mover.isReady() && verification.undecided() == 0) {
        return;
      }
    }
    if (isBlocked) {
      UserWrites.warningOf(withRetries(writes::passing)).ifPresent(report::warn);
    }
    throw Failure.lasting(
        "the origin is still being written to: stop the writers, and run tapdb migrate finish again");
  }

  private List<Difference> definitions() {
    List<Difference> found = Difference.ofDefinitions(route, false, own.names());
    Move move = ledger.move();
    if (move.carriesUsers()) {
      found.addAll(Difference.ofLogins(route, Optional.of(move)));
    }
    return found;
  }

  private void requireEqual(Verification verification, List<Difference> definitions) {
    report.ownDatabases(withRetries(own::names));
    if (!report.verdict(verification, definitions)) {
      throw Failure.lasting(
          "the two sides differ, so the move is not finished; tapdb migrate run --recopy DB.COLLECTION"
              + (withRetries(() -> ledger.isWayBack(ledger.move())) ? " --drop-old-data" : "")
              + " copies a collection again");
    }
  }

  /** While the target could not be reached, somebody may have let the origin serve again. */
  private void requireValidOrigin() {
    Waits.runWithRetries(report::warn, new OriginGuard(route.origin(), ledger)::require);
  }

  /** Says what to switch, also if another process has finished the move. */
  void announce() {
    requireValidOrigin();
    isBlocked = isBlocked || withRetries(writes::areBlocked);
    String pause =
        pauseMillis == 0
            ? ""
            : " after a pause of " + HumanReadable.seconds(pauseMillis * 1_000_000);
    String names =
        route.scope().selection().names().stream()
            .map(name -> " " + name)
            .collect(Collectors.joining(","));
    String uri = route.target().identity().toString();
    report.event(
        "finished",
        "Finished" + names + pause + ". Switch the applications to " + uri,
        doc("blocked", isBlocked, "pauseMillis", pauseMillis, "uri", uri));
    route.warnOfOwnOptions();
    if (pauseMillis > 0) {
      withRetries(() -> Difference.ofSearchIndexes(route))
          .forEach(
              late ->
                  report.warn(
                      late.namespace() + ": " + late.text() + "; it was changed during the pause"));
    }
    // a block that is lifted by hand leaves the way back running, and expiry off
    boolean isReversed = withRetries(() -> ledger.has(Ledger.Mark.REVERSE));
    report.say(
        isBlocked
            ? "Writes at the origin stay blocked" + (isReversed ? "" : "; " + writes.howToLift())
            : "What is written at the origin from now on does not move");
    Move move = withRetries(ledger::move);
    if (move.carriesUsers()) {
      Logins logins = withRetries(route::logins);
      Waits.runWithRetries(report::warn, () -> logins.dropStaged(move.id()));
      logins.kept(logins.claimed(move.logins())).forEach(report::warn);
    }
    List<String> passing = isBlocked ? withRetries(writes::passing) : List.of();
    UserWrites.warningOf(passing)
        .ifPresent(line -> report.event("passing", line, doc("writers", passing)));
  }

  private <T> T withRetries(Supplier<T> work) {
    return Waits.withRetries(report::warn, work);
  }
}

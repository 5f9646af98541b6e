// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate;

import io.tapdb.document.bson.Doc;
import io.tapdb.tools.definitions.CollectionDefinition;
import io.tapdb.tools.definitions.Selection;
import io.tapdb.tools.migrate.catalog.Listing;
import io.tapdb.tools.migrate.catalog.Scope;
import io.tapdb.tools.migrate.catalog.SearchListing;
import io.tapdb.tools.migrate.data.CopyWorkers;
import io.tapdb.tools.migrate.feed.ChangeSource;
import io.tapdb.tools.migrate.move.Mover;
import io.tapdb.tools.migrate.move.Route;
import io.tapdb.tools.migrate.side.Bsons;
import io.tapdb.tools.migrate.side.Failure;
import io.tapdb.tools.migrate.side.Side;
import io.tapdb.tools.migrate.side.Waits;
import io.tapdb.tools.migrate.state.Lease;
import io.tapdb.tools.migrate.state.Ledger;
import io.tapdb.tools.migrate.state.Move;
import io.tapdb.tools.migrate.state.OriginGuard;
import io.tapdb.tools.migrate.state.Progress;
import io.tapdb.tools.migrate.verify.Difference;
import io.tapdb.tools.migrate.verify.Onlooker;
import io.tapdb.tools.migrate.verify.OwnDatabases;
import io.tapdb.tools.migrate.verify.Verification;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The commands between two connected sides. Each returns whether it has succeeded. */
record Migration(Side origin, Side target, MoveOptions options, Report report) {
  private static final int VERIFY_ATTEMPTS = 6;

  boolean check(List<Path> logs, boolean reverse) {
    Optional<Move> move = target == null ? Optional.empty() : own().filter(Move::isOpen);
    Route route = route(narrowed(move.map(Move::scope).orElse(options.scope())));
    report.leftOut(route.scope());
    Survey survey = withRetries(() -> new Survey(route, move, !options.noUsers));
    if (reverse) {
      lackingBothWays(route, move).forEach(text -> survey.obstacle("", text));
      withRetries(() -> MongoLimits.ofWayBack(route)).forEach(text -> survey.remark("", text));
    }
    return survey.print(report, options.bytesPerSecond(), logs);
  }

  private List<String> lackingBothWays(Route route, Optional<Move> move) {
    boolean carriesUsers = !options.noUsers && move.map(Move::carriesUsers).orElse(true);
    return Stream.of(origin, target)
        .map(
            side ->
                withRetries(() -> new Rights(side).lackingBothWays(route.scope(), carriesUsers)))
        .flatMap(List::stream)
        .toList();
  }

  boolean run(List<String> recopy, boolean restart) {
    if ((restart || !recopy.isEmpty()) && !options.dropsOldData && withRetries(this::isWayBack)) {
      throw Lease.wouldDropOldData(restart ? "everything" : String.join(", ", recopy), target);
    }
    Predicate<Move> isMeant =
        known ->
            known.isAbandoned()
                ? !restart
                : known.ended() == 0 || (!restart && known.names().equals(options.chosen()));
    Move move = withRetries(() -> current(true).filter(isMeant).orElseGet(this::begin));
    if (!restart || move.isSwitched()) {
      requireStillValid(move);
    }
    follow(
        move,
        mover -> {
          if (restart) {
            mover.restart();
          } else if (!recopy.isEmpty()) {
            mover.recopy(new Selection(recopy));
          }
        });
    return true;
  }

  /** Works on a move until it is finished, and stands by while another process finishes it. */
  private void follow(Move move, Consumer<Mover> first) {
    Ledger ledger = new Ledger(target, move.id());
    for (Lease.Claim claim = Lease.Claim.RUN;
        withRetries(ledger::move).ended() == 0;
        claim = Lease.Claim.RESUME) {
      Consumer<Mover> prepare = claim == Lease.Claim.RUN ? first : any -> {};
      try {
        hold(
            route(withRetries(ledger::move).scope()),
            ledger,
            claim,
            (mover, workers) -> {
              if (withRetries(() -> ledger.isWayBack(move))) {
                // the applications have switched, and the target is their only fallback
                mover.isolateFailures();
                withRetries(ledger::refusals).forEach(each -> report.warn(each.advise()));
              }
              prepare.accept(mover);
              warnOfBlock();
              mover.stepUntilOutdated();
            });
      } catch (Lease.Lost lost) {
        report.say("Another tapdb migrate has taken this move over; standing by");
      }
    }
    report.status(withRetries(ledger::progress), 0, false, Outlook.UNKNOWN);
  }

  /** Takes the lease for some work, unless all that is left is to complete the end. */
  private void hold(
      Route route, Ledger ledger, Lease.Claim claim, BiConsumer<Mover, CopyWorkers> work) {
    try (Lease lease = new Lease(ledger, options.dropsOldData);
        CopyWorkers workers = new CopyWorkers(options.bytesPerSecond());
        Mover mover =
            new Mover(route, lease, workers, now -> report.progress(now, origin.latest()))) {
      Waits.runWithRetries(report::warn, () -> lease.take(claim));
      Move move = withRetries(lease::fence);
      if (!move.isSwitched()) {
        Waits.runWithRetries(report::warn, () -> liftLeftBlock(ledger));
        Waits.runWithRetries(report::warn, new OwnDatabases(route, ledger)::note);
        work.accept(mover, workers);
      } else if (move.ended() == 0) {
        mover.end();
      }
    }
  }

  boolean status() {
    Optional<Move> forward = reversible();
    if (forward.isPresent()) {
      Progress waiting =
          new Progress(Progress.Phase.FOLLOWING, 0, 0, 0, 0, forward.get().switched(), 0);
      Outlook outlook = Outlook.of(route(forward.get().scope()), waiting.position());
      return report.status(waiting, origin.now(), false, outlook);
    }
    Move move = own().orElseThrow(this::noMove);
    Ledger ledger = new Ledger(target, move.id());
    Outlook outlook = move.ended() == 0 ? outlook(ledger, move) : Outlook.UNKNOWN;
    boolean goesOn = report.status(ledger.progress(), origin.now(), ledger.isRunning(), outlook);
    if (move.isOpen()) {
      goesOn &= report.refusals(ledger.refusals());
      warnOfBlock();
    }
    return goesOn;
  }

  private Outlook outlook(Ledger ledger, Move move) {
    return new OriginGuard(origin, ledger)
        .refusal()
        .map(loss -> new Outlook(loss, null))
        .orElseGet(() -> Outlook.of(route(move.scope()), move.position()));
  }

  /** A finish that was killed leaves its block. */
  private void liftLeftBlock(Ledger ledger) {
    if (ledger.has(Ledger.Mark.BLOCKING)) {
      if (new UserWrites(origin).allow()) {
        report.warn("a finish has not come to its end; the origin takes writes again");
      }
      ledger.set(Ledger.Mark.BLOCKING, false);
    }
  }

  /** A move that was finished, as for a trial, says nothing once the origin has changed again. */
  private void requireStillValid(Move move) {
    Waits.runWithRetries(
        report::warn, new OriginGuard(origin, new Ledger(target, move.id()))::require);
    boolean isFollowedBack =
        move.isSwitched() && withRetries(this::opposite).filter(Move::isOpen).isPresent();
    if (move.isSwitched()
        && !isFollowedBack
        && withRetries(() -> UserWrites.happenedAfter(route(move.scope()), move.position()))) {
      throw Failure.lasting(
          "this move was finished, but the origin has been written to since; to move again, drop the copies at the target and use tapdb migrate run --restart");
    }
  }

  private void warnOfBlock() {
    UserWrites writes = new UserWrites(origin);
    if (withRetries(writes::areBlocked)) {
      report.warn("the origin blocks writes, but the move is not finished; " + writes.howToLift());
    }
  }

  boolean verify() {

    Optional<Move> forward = withRetries(this::reversible);
    Optional<Move> inward = forward.isPresent() ? Optional.empty() : withRetries(this::ownOrWhole);
    Optional<Move> move = forward.or(() -> inward);
    Scope whole = move.map(Move::scope).orElse(options.scope());
    Selection chosen = (options.names.isEmpty() ? whole : options.scope()).selection();
    Route route = route(narrowed(new Scope(chosen, whole.excluded())));
    report.leftOut(route.scope());
    Optional<Ledger> open = move.filter(Move::isOpen).map(known -> new Ledger(target, known.id()));
    options.scope().selection().requireAllIn(withRetries(route.atOrigin()::all), "the origin");
    Supplier<Set<String>> own =
        () ->
            inward
                .map(known -> new OwnDatabases(route, new Ledger(target, known.id())).names())
                .orElse(Set.of());
    Supplier<List<Difference>> definitions =
        () -> {
          List<Difference> found = Difference.ofDefinitions(route, open.isEmpty(), own.get());
          found.addAll(Difference.ofSearchIndexes(route));
          if (!options.noUsers && move.map(Move::carriesUsers).orElse(true)) {
            found.addAll(Difference.ofLogins(route, open.map(Ledger::move).or(() -> move)));
          }
          return found;
        };
    try (Onlooker pace = withRetries(() -> new Onlooker(route, open));
        CopyWorkers workers = new CopyWorkers(options.bytesPerSecond())) {
      if (open.isPresent() && !withRetries(pace::isFollowed)) {
        report.say("The move is not running, so what the origin has changed since is a difference");
      } else if (open.isPresent()
          && withRetries(open.get()::progress).phase() == Progress.Phase.COPYING) {
        report.say("Waiting for the copy");
      }
      Verification verification = new Verification(route, pace, workers, false);
      verification.complete(any -> true, VERIFY_ATTEMPTS, report::comparing);
      Supplier<List<Difference>> others = () -> verification.withOverlooked(definitions.get());
      List<Difference> lasting = withRetries(others);
      for (int i = 0;
          i < VERIFY_ATTEMPTS && !lasting.isEmpty() && withRetries(pace::isFollowed);
          i++) {
        Waits.sleep(400);
        verification.complete(any -> true, VERIFY_ATTEMPTS, report::comparing);
        lasting.retainAll(withRetries(others));
      }
      open.ifPresent(ledger -> lasting.addAll(Difference.ofStalled(withRetries(ledger::refusals))));
      report.ownDatabases(withRetries(own));
      route.warnOfOwnOptions();
      return report.verdict(verification, lasting);
    }
  }

  boolean finish(boolean reverse) {
    Move move = withRetries(() -> current(false)).orElseThrow(this::noMove);
    Route route = route(move.scope());
    Ledger ledger = new Ledger(target, move.id());
    requireStillValid(move);
    requireRights(route, move, reverse);
    if (reverse) {
      withRetries(() -> MongoLimits.ofWayBack(route)).forEach(report::warn);
    }
    report.leftOut(route.scope());
    Cutover cutover = new Cutover(route, ledger, report);
    if (move.ended() == 0) {
      hold(route, ledger, Lease.Claim.FINISH, cutover::run);
    }
    if (reverse) {
      Waits.runWithRetries(report::warn, () -> ledger.set(Ledger.Mark.REVERSE, true));
    }
    cutover.announce();
    if (reverse) {
      report.say(
          "The old cluster follows the new one while this runs. To go on later, use tapdb migrate run with --from and --to exchanged; to go back, tapdb migrate finish likewise; if the new cluster is lost, tapdb migrate takeover --at the old one");
      options.names = move.names();
      Migration back = new Migration(/* origin= */ target, /* target= */ origin, options, report);
      back.follow(withRetries(() -> back.current(true)).orElseThrow(back::noMove), any -> {});
    }
    return true;
  }

  /** A right that is missed after the block would leave the applications between two clusters. */
  private void requireRights(Route route, Move move, boolean reverse) {
    List<String> lacking =
        reverse
            ? lackingBothWays(route, Optional.of(move))
            : withRetries(() -> lackingToEnd(route));
    lacking.forEach(report::warn);
    if (!lacking.isEmpty()) {
      throw Failure.lasting("nothing was blocked or changed");
    }
  }

  private List<String> lackingToEnd(Route route) {
    Rights rights = new Rights(target);
    return route.atOrigin().all().stream()
        .filter(definition -> definition.expires() || definition.isCapped())
        .flatMap(definition -> rights.lacking("collMod", definition.name().toString()).stream())
        .toList();
  }

  private boolean isWayBack() {
    return reversible().isPresent()
        || own()
            .filter(move -> move.isOpen() && new Ledger(target, move.id()).isWayBack(move))
            .isPresent();
  }

  /** The latest move in this direction. */
  private Optional<Move> own() {
    return Move.choose(Ledger.moves(target), origin.identity(), options.chosen());
  }

  /** The same, for an {@code --ns} that may name a part of a move. */
  private Optional<Move> ownOrWhole() {
    return own().or(() -> Move.choose(Ledger.moves(target), origin.identity(), List.of()));
  }

  /** The latest move between the two, if it was finished in the other direction with --reverse. */
  private Optional<Move> reversible() {
    Optional<Move> own = own();
    if (own.filter(Move::isOpen).isPresent()) {
      return Optional.empty();
    }
    return opposite()
        .filter(move -> move.generation() > own.map(Move::generation).orElse(0))
        .filter(move -> new Ledger(origin, move.id()).has(Ledger.Mark.REVERSE))
        .filter(move -> new OriginGuard(target, new Ledger(origin, move.id())).refusal().isEmpty());
  }

  /** The latest move in the other direction. */
  private Optional<Move> opposite() {
    return Move.choose(Ledger.movesIfAllowed(origin), target.identity(), options.chosen());
  }

  /** The move to work on, which is stored first if it is the way back. */
  private Optional<Move> current(boolean sparesBlock) {
    reversible()
        .ifPresent(
            forward -> new WayBack(route(forward.scope()), forward, report).open(sparesBlock));
    own().filter(Move::isOpen).ifPresent(this::excludeMore);
    Optional<Move> move = own();
    if (options.noUsers
        && move.filter(known -> known.carriesUsers() && known.isOpen()).isPresent()) {
      return move.map(known -> new Ledger(target, known.id()).leaveUsersOut());
    }
    return move;
  }

  private void excludeMore(Move move) {
    List<String> all = narrowed(move.scope()).excluded();
    if (!all.equals(move.excluded())) {
      new Ledger(target, move.id()).exclude(all);
      report.warn(
          "what the target already has of the newly excluded stays there, without changes"
              + (isWayBack() ? "" : ", expiry or cap"));
    }
  }

  /** A scope without what {@code --exclude} names on either side. */
  private Scope narrowed(Scope scope) {
    return scope.excluding(
        options.excluded,
        () ->
            Stream.of(origin, target)
                .filter(Objects::nonNull)
                .flatMap(
                    side -> withRetries(() -> withSearchIndexes(new Listing(side, scope))).stream())
                .toList());
  }

  /** The definitions, with the names of search indexes among those of the others. */
  private static List<CollectionDefinition> withSearchIndexes(Listing listing) {
    SearchListing search = new SearchListing(listing);
    List<CollectionDefinition> all = new ArrayList<>();
    for (CollectionDefinition each : listing.all()) {
      List<Doc> indexes = new ArrayList<>(each.indexes());
      search
          .of(each)
          .orElse(List.of())
          .forEach(index -> indexes.add(Bsons.doc("name", index.name())));
      all.add(each.withIndexes(indexes));
    }
    return all;
  }

  private Move begin() {
    Route route = route(narrowed(options.scope()));
    long position = origin.now();
    int before =
        Stream.concat(own().stream(), opposite().stream())
            .mapToInt(Move::generation)
            .max()
            .orElse(0);
    if (opposite().filter(Move::isSwitched).isPresent()) {
      report.say(
          "This begins a new copy; for the way back without one, repeat the finish with --reverse");
    }
    new Survey(route, Optional.empty(), !options.noUsers).requirePassable(report);
    Move move =
        Move.begin(
            origin.identity(), route.scope(), !options.noUsers, before + 1, position, Set.of());
    Ledger.create(target, move, List.of());
    new Ledger(target, move.id()).set(Ledger.Mark.COPIED, true);
    return move;
  }

  private Failure noMove() {
    return Failure.lasting(
        target
            + " has no move from "
            + origin
            + (options.names.isEmpty() ? "" : " with exactly these --ns")
            + "; tapdb migrate run begins one");
  }

  private Route route(Scope scope) {
    return new Route(
        origin, target, scope, withRetries(() -> ChangeSource.of(origin)), report::warn);
  }

  private <T> T withRetries(Supplier<T> work) {
    return Waits.withRetries(report::warn, work);
  }
}

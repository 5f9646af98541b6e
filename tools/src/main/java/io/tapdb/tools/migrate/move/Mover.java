// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.move;

import static io.tapdb.document.TimestampOrder.isBefore;

import io.tapdb.document.TimestampOrder;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.definitions.Selection;
import io.tapdb.tools.migrate.catalog.Logins;
import io.tapdb.tools.migrate.data.CopyWorkers;
import io.tapdb.tools.migrate.feed.Batch;
import io.tapdb.tools.migrate.feed.Feed;
import io.tapdb.tools.migrate.side.Waits;
import io.tapdb.tools.migrate.state.DeferredSettings;
import io.tapdb.tools.migrate.state.Lease;
import io.tapdb.tools.migrate.state.Ledger;
import io.tapdb.tools.migrate.state.Move;
import io.tapdb.tools.migrate.state.OriginGuard;
import io.tapdb.tools.migrate.state.Progress;
import io.tapdb.tools.migrate.state.Refusal;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Works on a move, step by step: a round of copying, then the changes that have come meanwhile.
 *
 * <p>The two never overlap, and a copy reads at least what the position has. So a change of a
 * document that is not there yet can be passed over, and one that a copied document already has is
 * applied again, as are all after it. Once the position is past the last read, the collection is
 * <em>settled</em>: it is the origin's as of the position.
 *
 * <p>After any transient failure it forgets what it has in memory, and begins as after a kill.
 */
public final class Mover implements Pace, AutoCloseable {
  private static final int FOLLOW_MILLIS = 1000;
  private static final int REFRESH_MILLIS = 1000;

  /** Ends the work on a route that excludes less than the stored move does by now. */
  public static final class Outdated extends RuntimeException {
    Outdated() {
      super(
          "a rename or another tapdb migrate has added an --exclude to this move; run this again");
    }
  }

  private final Route route;
  private final Lease lease;
  private final Quarantine quarantine;
  private final Copier copier;
  private final IndexBuilds builds;
  private final SearchMoves searches;
  private final Consumer<Progress> observer;
  private BiConsumer<String, List<Value>> touched = (collection, ids) -> {};
  private long changes;
  private long awaited;
  private long nextRefresh = Waits.millis();

  /** What was not ready at the first step, and has not been since. */
  private Set<String> backlog;

  private boolean isLoaded;
  private boolean carriesUsers;
  private Set<String> logins;
  private TargetCatalogReconciler reconciler;
  private BatchWriter writer;
  private Feed feed;

  /** One for a lease that is held. */
  public Mover(Route route, Lease lease, CopyWorkers workers, Consumer<Progress> observer) {
    this.route = route;
    this.lease = lease;
    this.observer = observer;
    quarantine = new Quarantine(route, lease);
    copier = new Copier(route, lease, workers, quarantine);
    builds = new IndexBuilds(route, quarantine);
    searches = new SearchMoves(route, lease, quarantine);
  }

  /** From now on, a lasting failure stops only the collection or definition that has caused it. */
  public void isolateFailures() {
    quarantine.open();
  }

  private void runWithRetries(Runnable work) {
    Waits.runWithRetries(
        route.warnings(),
        () -> {
          lease.require();
          if (!isLoaded) {
            load();
          }
          isLoaded = false;
          work.run();
          isLoaded = true;
        });
  }

  private void load() {
    closeFeed();
    Move move = lease.fence();
    if (!move.excluded().equals(route.scope().excluded())) {
      throw new Outdated();
    }
    new OriginGuard(route.origin(), lease.ledger()).require();
    carriesUsers = move.carriesUsers();
    logins = move.logins();
    changes = Math.max(changes, lease.ledger().progress().changes());

    feed = route.feed(move.position());
    if (!move.excluded().isEmpty() && lease.ledger().isWayBack(move)) {
      new DeferredSettings(lease.ledger()).releaseExcluded(route.scope());
    }
    reconciler = new TargetCatalogReconciler(route, lease, builds, quarantine);
    for (Carried each : reconciler.all()) {
      if (each.present.isCapped() && !each.isCopied() && route.atTarget().hasData(each.present)) {
        reconciler.discard(each);
      }
    }
    reconciler.reconcile();
    lease.ledger().set(Ledger.Mark.HELD, true);
    writer = new BatchWriter(route, lease, reconciler, quarantine, move.position());
  }

  /** Drops what the move has of some collections, so that it copies them again. */
  public void recopy(Selection chosen) {
    runWithRetries(
        () -> {
          chosen.requireAllIn(
              reconciler.all().stream().map(each -> each.definition).toList(), "this move");
          reconciler.all().stream()
              .filter(each -> chosen.has(each.definition.name()))
              .forEach(reconciler::drop);
          reconciler.reconcile();
        });
  }

  /** Drops all that the move has copied, and goes on from the present. Before the first step. */
  public void restart() {
    Waits.runWithRetries(
        route.warnings(),
        () -> {
          lease.fence();
          lease.ledger().beginAgain(route.origin().now());
          TargetCatalogReconciler old =
              new TargetCatalogReconciler(route, lease, builds, quarantine);
          old.all().forEach(old::drop);
          lease.advance(route.origin().now(), nothing -> {});
        });
  }

  /** Works until the move needs a mover with another route. */
  public void stepUntilOutdated() {
    try {
      while (true) {
        step();
      }
    } catch (Outdated outdated) {
      route.warnings().accept("the move leaves out more from now on; verify names it");
    }
  }

  /** Works for a second or two, or waits a moment if there is nothing to do. */
  public void step() {
    runWithRetries(
        () -> {
          if (Waits.millis() >= nextRefresh) {
            refresh(false);
          }
          if (quarantine.beginRepairs(reconciler.all())) {
            // what the writer remembers of a time series is outdated by skipped changes
            writer = new BatchWriter(route, lease, reconciler, quarantine, writer.position());
          }
          follow(copier.round(reconciler, writer.position()) ? 0 : 20);
          quarantine.endRepairs(reconciler.all(), writer.position());
          builds.tend(reconciler, writer.position());
          searches.tend(reconciler.unstalled(), writer.position());
          report();
        });
  }

  private void follow(long waitMillis) {
    long end = Waits.millis() + FOLLOW_MILLIS;
    long known = route.origin().latest();
    feed.hurry(
        reconciler.all().stream()
            .mapToLong(each -> each.readAt)
            .reduce(awaited, TimestampOrder::later));
    Batch batch = feed.poll(waitMillis);
    while (batch != null) {
      lease.require();
      writer.apply(batch, touched);
      changes += batch.changes().size();
      // a backlog comes before the copy, or it would have to wait in the oplog
      batch =
          !isBefore(batch.end(), known) || (waitMillis > 0 && Waits.millis() >= end)
              ? null
              : feed.poll(50);
    }
  }

  /** Compares what the feed does not show. That takes at most a tenth of the time. */
  private void refresh(boolean withSeries) {
    long begun = Waits.millis();
    new OriginGuard(route.origin(), lease.ledger()).require();
    // no change stream shows all definitions
    boolean aligns = !route.changeSource().readsOplog() || quarantine.size() > 0;
    for (Carried each : reconciler.unstalled()) {
      if (route.changeSource().shows(each.definition) || !each.isCopied()) {
        continue;
      }
      if (each.definition.isSeries()) {
        each.portions = withSeries ? null : each.portions;
      } else if (!route.pair(each.definition, route.origin().now()).isEqual()) {
        reconciler.discard(each);
        aligns = true;
      }
    }
    if (aligns) {
      reconciler.reconcile();
    }
    if (carriesUsers) {
      quarantine.attempt(Refusal.Subject.USERS, "admin", this::carryLogins);
    } else {
      quarantine.release(Refusal.Subject.USERS::equals);
    }
    nextRefresh = Waits.millis() + Math.max(REFRESH_MILLIS, 10 * (Waits.millis() - begun));
  }

  private void carryLogins() {
    Logins both = route.logins();
    Set<String> claimed = both.claimed(logins);
    if (!claimed.equals(logins)) {
      lease.saveLogins(claimed);
      logins = claimed;
    }
    both.carry(claimed, lease.ledger().id());
  }

  /** Brings up to date all that the feed does not show; the next steps complete that. */
  public void refreshAll() {
    runWithRetries(() -> refresh(true));
  }

  /**
   * Carries the search indexes for the last time, and waits until the target has built them.
   * Listing them is too slow for a pause of writes, since MongoDB asks another service.
   */
  public void completeSearchIndexes() {
    searches.lookAgain();
    catchUp(touched);
    searches.rest();
  }

  /** What appears later, as by {@code $out}, is copied and indexed as a part of following. */
  private Progress.Phase phase() {
    backlog = backlog == null ? new HashSet<>(unready()) : backlog;
    backlog.retainAll(unready());
    if (reconciler.all().stream()
        .anyMatch(each -> backlog.contains(each.key) && !each.isSettled(writer.position()))) {
      return Progress.Phase.COPYING;
    }
    return backlog.isEmpty() ? Progress.Phase.FOLLOWING : Progress.Phase.INDEXING;
  }

  private void report() {
    long bytes = 0;
    long total = 0;
    long documents = 0;
    for (Carried each : reconciler.all()) {
      bytes += each.bytes.get();
      total += Math.max(each.bytes.get(), each.isCopied() ? 0 : each.size);
      documents += each.documents.get();
    }
    Progress progress =
        new Progress(
            phase(), bytes, total, documents, changes, writer.position(), quarantine.size());
    lease.publish(progress);
    observer.accept(progress);
  }

  /** It also completes the copies and index builds that are due by then. */
  @Override
  public long catchUp(BiConsumer<String, List<Value>> listener) {
    touched = listener;
    runWithRetries(() -> awaited = route.origin().now());
    do {
      step();
    } while (isBefore(writer.position(), awaited));
    // only those, since an origin may make new ones all the time
    Set<String> due = new HashSet<>(unready());
    while (!due.isEmpty()) {
      step();
      due.retainAll(unready());
    }
    return writer.position();
  }

  private Set<String> unready() {
    return reconciler.unstalled().stream()
        .filter(
            each ->
                !each.isSettled(writer.position())
                    || !builds.isReady(each)
                    || !searches.isReady(each))
        .map(each -> each.key)
        .collect(Collectors.toSet());
  }

  /** Whether all is copied and indexed. */
  public boolean isReady() {
    return unready().isEmpty();
  }

  /** How many changes it has applied. */
  public long changes() {
    return changes;
  }

  @Override
  public Moment moment() {
    return new Moment(writer.position(), 0);
  }

  @Override
  public List<Twin> twins() {
    return reconciler.all().stream()
        .filter(each -> each.isSettled(writer.position()))
        .map(each -> new Twin(each.definition, each.present))
        .toList();
  }

  @Override
  public void doubt() {
    runWithRetries(() -> reconciler.reconcile());
  }

  /** Records the end, and lets the target delete by age. It can be repeated, and copies nothing. */
  public void end() {
    closeFeed();
    Waits.runWithRetries(
        route.warnings(),
        () -> {
          boolean isListed = isLoaded;
          isLoaded = false;
          if (!lease.fence().isSwitched()) {
            lease.markSwitched();
          }
          if (!isListed) {
            reconciler = new TargetCatalogReconciler(route, lease, builds, quarantine);
            reconciler
                .all()
                .forEach(
                    each ->
                        each.definition =
                            route.atOrigin().one(each.present.name()).orElse(each.present));
          }
          reconciler.all().forEach(each -> reconciler.modify(each, true));
          lease.markEnded();
        });
  }

  private void closeFeed() {
    if (feed != null) {
      feed.close();
      feed = null;
    }
  }

  @Override
  public void close() {
    closeFeed();
    builds.close();
  }
}

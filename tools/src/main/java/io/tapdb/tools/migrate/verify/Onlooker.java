// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.verify;

import static io.tapdb.document.TimestampOrder.isBefore;
import static io.tapdb.tools.migrate.side.Bsons.number;

import io.tapdb.document.Namespace;
import io.tapdb.document.TimestampOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.definitions.CollectionDefinition;
import io.tapdb.tools.migrate.feed.Batch;
import io.tapdb.tools.migrate.feed.Change;
import io.tapdb.tools.migrate.feed.Feed;
import io.tapdb.tools.migrate.move.Pace;
import io.tapdb.tools.migrate.move.Route;
import io.tapdb.tools.migrate.side.Waits;
import io.tapdb.tools.migrate.state.Copy;
import io.tapdb.tools.migrate.state.Ledger;
import io.tapdb.tools.migrate.state.Refusal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The pace of a move that another process runs, from its stored position and a feed of its own.
 * While none runs, the sides are taken as they are.
 */
public final class Onlooker implements Pace, AutoCloseable {
  private final Route route;
  private final Optional<Ledger> ledger;
  private List<Twin> twins;
  private Feed feed;
  private long seen;

  /** One for the ledger of a move that is not finished, if there is one. */
  public Onlooker(Route route, Optional<Ledger> ledger) {
    this.route = route;
    this.ledger = ledger;
    seen = route.origin().now();
  }

  /** Whether a process follows the origin. */
  public boolean isFollowed() {
    return ledger.filter(Ledger::isRunning).isPresent();
  }

  @Override
  public long catchUp(BiConsumer<String, List<Value>> touched) {
    long now = route.origin().now();
    if (!isFollowed()) {
      return now;
    }
    if (feed == null) {
      feed = route.feed(seen);
    }
    feed.hurry(now);
    while (isBefore(seen, now)) {
      Batch batch = feed.poll(100);
      if (batch != null) {
        batch.changes().forEach(change -> note(change, touched));
        seen = batch.end();
      }
    }
    while (isBefore(ledger.orElseThrow().move().position(), seen) && isFollowed()) {
      Waits.sleep(50);
    }
    Set<String> due = unsettled();
    while (!due.isEmpty() && isFollowed()) {
      twins = null;
      Waits.sleep(100);
      due.retainAll(unsettled());
    }
    return seen;
  }

  private void note(Change change, BiConsumer<String, List<Value>> touched) {
    if (!change.isOfDocument()) {
      twins = null;
    } else if (!change.uuid().isMissing()) {
      touched.accept(change.key(), List.of(change.id()));
    } else {
      twins().stream()
          .map(Twin::origin)
          .filter(each -> each.name().equals(change.name()))
          .forEach(each -> touched.accept(each.key(), List.of(change.id())));
    }
  }

  @Override
  public Moment moment() {
    Doc cursor = isFollowed() ? ledger.orElseThrow().snapshot() : Doc.EMPTY;
    return cursor.isEmpty()
        ? Moment.PRESENT
        : new Moment(
            number(cursor.get("firstBatch").doc(), "0", "position"),
            number(cursor, "atClusterTime"));
  }

  private Set<String> unsettled() {
    long position = ledger.orElseThrow().move().position();
    List<Refusal.Subject> refused =
        ledger.orElseThrow().refusals().stream().map(Refusal::subject).toList();
    return ledger.orElseThrow().copies().stream()
        .filter(each -> !each.isSettled(position))
        .filter(each -> !refused.contains(Refusal.Subject.documents(each.key())))
        .map(Copy::key)
        .collect(Collectors.toCollection(HashSet::new));
  }

  @Override
  public List<Twin> twins() {
    if (twins == null) {
      Map<Namespace, CollectionDefinition> present = new HashMap<>();
      route.atTarget().all().forEach(each -> present.put(each.name(), each));
      twins =
          route.atOrigin().all().stream()
              .map(each -> new Twin(each, present.get(each.name())))
              .filter(
                  each ->
                      each.target() != null
                          && !each.target().isView()
                          && each.target().isSeries() == each.origin().isSeries())
              .filter(isCopied())
              .toList();
    }
    return twins;
  }

  /** Leaves out what the origin has made or renamed just now. */
  private Predicate<Twin> isCopied() {
    if (!isFollowed()) {
      return any -> true;
    }
    Map<String, String> copied = new HashMap<>();
    ledger.orElseThrow().copies().stream()
        .filter(each -> each.isSettled(TimestampOrder.LAST))
        .forEach(each -> copied.put(each.key(), each.targetKey()));
    // a collection that somebody else has put into the place of a copy is compared too
    Set<String> ours =
        ledger.orElseThrow().copies().stream().map(Copy::targetKey).collect(Collectors.toSet());
    return twin ->
        copied.containsKey(twin.origin().key())
            && (twin.target().key().equals(copied.get(twin.origin().key()))
                || !ours.contains(twin.target().key()));
  }

  @Override
  public void doubt() {
    twins = null;
    close();
  }

  @Override
  public void close() {
    if (feed != null) {
      feed.close();
      feed = null;
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.move;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.tools.definitions.CollectionDefinition;
import io.tapdb.tools.definitions.SearchIndex;
import io.tapdb.tools.migrate.catalog.Listing;
import io.tapdb.tools.migrate.catalog.Scope;
import io.tapdb.tools.migrate.catalog.SearchListing;
import io.tapdb.tools.migrate.side.Failure;
import io.tapdb.tools.migrate.side.Waits;
import io.tapdb.tools.migrate.state.Lease;
import io.tapdb.tools.migrate.state.OriginGuard;
import io.tapdb.tools.migrate.state.Refusal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Gives the collections of the target the search indexes that they have at the origin. No oplog or
 * change stream shows those, so the two sides are listed from time to time. Where either side has
 * no search, the other keeps what it has.
 */
final class SearchMoves {
  private static final int LOOK_MILLIS = 1000;
  private static final int EFFECT_MILLIS = 120_000;

  private final Route route;
  private final Lease lease;
  private final Quarantine quarantine;
  private final SearchListing origin;
  private final SearchListing target;

  /** For each copy that was looked at, whether its search indexes are defined and built. */
  private final Map<String, Boolean> ready = new HashMap<>();

  /** For each copy, the last commands, as long as the target does not list their effect. */
  private final Map<String, Sent> unseen = new HashMap<>();

  private long nextLook;

  private record Sent(String commands, long millis) {}

  SearchMoves(Route route, Lease lease, Quarantine quarantine) {
    this.route = route;
    this.lease = lease;
    this.quarantine = quarantine;
    origin = new SearchListing(route.atOrigin());
    target = new SearchListing(route.atTarget());
  }

  boolean isReady(Carried each) {
    return ready.getOrDefault(each.present.key(), false);
  }

  /** Has the next step look at all again. */
  void lookAgain() {
    ready.clear();
    nextLook = 0;
  }

  /** From now on it looks only at new copies. */
  void rest() {
    nextLook = Long.MAX_VALUE;
  }

  /**
   * Looks at the copies that are settled: at new ones at once, at others for a tenth of the time.
   */
  void tend(List<Carried> all, long position) {
    long begun = Waits.millis();
    boolean isDue = begun >= nextLook;
    boolean isResting = nextLook == Long.MAX_VALUE;
    ready
        .keySet()
        .retainAll(all.stream().map(each -> each.present.key()).collect(Collectors.toSet()));
    for (Carried each : all) {
      String key = each.present.key();
      if (each.isSettled(position)
          && (isDue || !ready.containsKey(key) || (isResting && !isReady(each)))) {
        Refusal.Subject subject = new Refusal.Subject(Refusal.Kind.SEARCH, each.key, "");
        quarantine.attempt(
            subject,
            each.present.name(),
            () -> ready.put(key, each.present.isView() || align(each)));
        // nothing waits for what the target refuses
        ready.merge(key, quarantine.has(subject), Boolean::logicalOr);
      }
    }
    if (isDue) {
      nextLook = Waits.millis() + Math.max(LOOK_MILLIS, 10 * (Waits.millis() - begun));
    }
  }

  private boolean align(Carried each) {
    List<SearchIndex> wanted = origin.of(each.definition).orElse(null);
    List<SearchIndex> present = wanted == null ? null : target.of(each.present).orElse(null);
    if (present == null) {
      return true;
    }
    Map<String, Doc> commands = commands(each.present, present, wanted);
    Sent last = unseen.remove(each.present.key());
    if (commands.isEmpty()) {
      return present.stream().noneMatch(SearchIndex::isBuilding);
    }
    if (last != null && last.commands().equals(commands.toString())) {
      unseen.put(each.present.key(), last);
      if (Waits.millis() - last.millis() > EFFECT_MILLIS) {
        throw refusal(
            each.present.name(),
            commands.keySet().iterator().next(),
            "the target does not define a search index as the origin does");
      }
      return false;
    }
    // after a rename or a drop, the name has listed something else
    if (Listing.withoutIndexes(route.origin(), each.definition.name())
        .filter(now -> now.key().equals(each.key))
        .isPresent()) {
      lease.require();
      new OriginGuard(route.origin(), lease.ledger()).require();
      if (commands.entrySet().stream()
          .allMatch(next -> run(each.present.name(), next.getKey(), next.getValue()))) {
        unseen.put(each.present.key(), new Sent(commands.toString(), Waits.millis()));
      }
    }
    return false;
  }

  /** The next command for each name. One whose type differs is dropped now and created later. */
  private Map<String, Doc> commands(
      CollectionDefinition in, List<SearchIndex> present, List<SearchIndex> wanted) {
    Map<String, Doc> commands = new LinkedHashMap<>();
    for (SearchIndex has : present) {
      SearchIndex needs = has.in(wanted).orElse(null);
      if (needs == null || !needs.type().equals(has.type())) {
        commands.put(has.name(), has.drop(in));
      } else if (!has.fits(needs, !route.target().server().isTapdb())) {
        commands.put(has.name(), needs.update(in));
      }
    }
    wanted.stream()
        .filter(each -> each.in(present).isEmpty())
        .forEach(each -> commands.put(each.name(), each.create(in)));
    return commands;
  }

  /**
   * Returns whether the target has taken the command. MongoDB takes no write concern for it, and
   * TapDB waits for a majority anyway.
   */
  private boolean run(Namespace collection, String index, Doc command) {
    try {
      var unused = route.target().run(collection.database(), command);
      return true;
    } catch (Failure failure) {
      // MongoDB keeps the name of a dropped one for a while
      if (failure.is(ErrorCode.INDEX_ALREADY_EXISTS)) {
        return false;
      }
      throw failure.isTransient() ? failure : refusal(collection, index, failure.getMessage());
    }
  }

  private static Failure refusal(Namespace collection, String index, String reason) {
    return Failure.lasting(
        reason
            + "; change it at the origin, or leave it out with --exclude '"
            + Scope.nameOf(collection, index)
            + "'");
  }
}

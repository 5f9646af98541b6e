// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.verify;

import io.tapdb.document.Namespace;
import io.tapdb.tools.definitions.CollectionDefinition;
import io.tapdb.tools.definitions.SearchIndex;
import io.tapdb.tools.migrate.catalog.Logins;
import io.tapdb.tools.migrate.catalog.SearchListing;
import io.tapdb.tools.migrate.data.Slice;
import io.tapdb.tools.migrate.move.Route;
import io.tapdb.tools.migrate.side.Key;
import io.tapdb.tools.migrate.state.Copy;
import io.tapdb.tools.migrate.state.Ledger;
import io.tapdb.tools.migrate.state.Move;
import io.tapdb.tools.migrate.state.Refusal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Something that is not the same on both sides.
 *
 * @param kind {@code changed}, {@code missing}, {@code extra}, {@code count}, {@code definition} or
 *     {@code user}; {@code unknown} where it cannot be told
 */
public record Difference(String namespace, String kind, String text) {
  /** How documents with these checksums differ; null stands for none. */
  static Difference ofDocument(Namespace name, Key id, Long atOrigin, Long atTarget) {
    String document = "the document with _id " + id;
    if (atTarget == null) {
      return new Difference(name.toString(), "missing", document + " is missing");
    }
    return atOrigin == null
        ? new Difference(name.toString(), "extra", document + " is only at the target")
        : new Difference(name.toString(), "changed", document + " differs");
  }

  public boolean isCertain() {
    return !kind.equals("unknown");
  }

  static Difference ofSlice(CollectionDefinition series, Slice slice) {
    return new Difference(
        series.name().toString(),
        "changed",
        "the measurements of " + slice.times(series.timeField()) + " differ");
  }

  /**
   * The differences in definitions, from new listings of both sides.
   *
   * @param own the target's {@link OwnDatabases}
   */
  public static List<Difference> ofDefinitions(Route route, boolean hasEnded, Set<String> own) {
    Map<Namespace, CollectionDefinition> present = new LinkedHashMap<>();
    route.atTarget().all().forEach(each -> present.put(each.name(), each));
    List<Difference> found = new ArrayList<>();
    for (CollectionDefinition definition : route.atOrigin().all()) {
      CollectionDefinition has = present.remove(definition.name());
      List<String> texts =
          has == null
              ? List.of("it is missing")
              : route.adaptation(hasEnded).differences(has, definition);
      texts.forEach(
          text -> found.add(new Difference(definition.name().toString(), "definition", text)));
    }
    Set<String> foreign = present.isEmpty() ? Set.of() : ofOtherOrigins(route);
    present.values().stream()
        .filter(each -> !foreign.contains(each.key()) && !own.contains(each.name().database()))
        // older versions of MongoDB can only empty this one
        .filter(
            each -> !each.name().collection().equals("system.js") || route.atTarget().hasData(each))
        .forEach(
            each ->
                found.add(
                    new Difference(
                        each.name().toString(), "definition", "it is only at the target")));
    return found;
  }

  /** One for each collection whose documents do not follow. */
  public static List<Difference> ofStalled(List<Refusal> refusals) {
    return refusals.stream()
        .filter(each -> each.subject().kind() == Refusal.Kind.DOCUMENTS)
        .map(
            each ->
                new Difference(each.namespace(), "changed", "it does not follow: " + each.reason()))
        .toList();
  }

  /** The differences in search indexes, as far as both sides list them. */
  public static List<Difference> ofSearchIndexes(Route route) {
    SearchListing origin = new SearchListing(route.atOrigin());
    SearchListing target = new SearchListing(route.atTarget());
    boolean isCompleted = !route.target().server().isTapdb();
    List<Difference> found = new ArrayList<>();
    for (CollectionDefinition definition : route.atOrigin().all()) {
      List<SearchIndex> wanted = definition.isView() ? null : origin.of(definition).orElse(null);
      List<SearchIndex> present = wanted == null ? null : target.of(definition).orElse(null);
      if (present != null) {
        between(present, wanted, isCompleted)
            .forEach(
                text ->
                    found.add(new Difference(definition.name().toString(), "definition", text)));
      }
    }
    return found;
  }

  private static List<String> between(
      List<SearchIndex> present, List<SearchIndex> wanted, boolean isCompleted) {
    List<String> texts = new ArrayList<>();
    for (SearchIndex needs : wanted) {
      SearchIndex has = needs.in(present).orElse(null);
      if (has == null) {
        texts.add(needs + " is missing");
      } else if (!has.fits(needs, isCompleted)) {
        texts.add(needs + " has another definition");
      } else if (has.hasFailed() && !needs.hasFailed()) {
        texts.add(needs + " has failed at the target");
      }
    }
    present.stream()
        .filter(has -> has.in(wanted).isEmpty())
        .forEach(has -> texts.add(has + " is only at the target"));
    return texts;
  }

  /** The keys of the collections that moves from elsewhere have made at the target. */
  private static Set<String> ofOtherOrigins(Route route) {
    return Ledger.moves(route.target()).stream()
        .filter(move -> !move.origin().matches(route.origin().identity()))
        .flatMap(move -> new Ledger(route.target(), move.id()).copies().stream())
        .map(Copy::targetKey)
        .collect(Collectors.toSet());
  }

  /** The differences in users and roles; with a move, of the ones that it may change. */
  public static List<Difference> ofLogins(Route route, Optional<Move> move) {
    Logins logins = route.logins();
    return logins
        .differences(move.map(known -> logins.claimed(known.logins())).orElse(logins.names()))
        .stream()
        .map(text -> new Difference("admin", "user", text))
        .toList();
  }
}

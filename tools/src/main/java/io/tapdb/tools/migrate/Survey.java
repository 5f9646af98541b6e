// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.elements;
import static io.tapdb.tools.migrate.side.Bsons.number;
import static io.tapdb.tools.migrate.side.Bsons.part;
import static io.tapdb.tools.migrate.side.Bsons.text;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.backup.HumanReadable;
import io.tapdb.tools.backup.ToolNode;
import io.tapdb.tools.definitions.CollectionDefinition;
import io.tapdb.tools.definitions.Refusals;
import io.tapdb.tools.definitions.SearchIndex;
import io.tapdb.tools.migrate.catalog.Adaptation;
import io.tapdb.tools.migrate.catalog.Logins;
import io.tapdb.tools.migrate.catalog.Scope;
import io.tapdb.tools.migrate.catalog.SearchListing;
import io.tapdb.tools.migrate.feed.ChangeSource;
import io.tapdb.tools.migrate.move.Route;
import io.tapdb.tools.migrate.side.Failure;
import io.tapdb.tools.migrate.side.Server;
import io.tapdb.tools.migrate.state.Copy;
import io.tapdb.tools.migrate.state.Ledger;
import io.tapdb.tools.migrate.state.Move;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What stands in the way of a move, and what else its operator should know. It changes nothing. */
final class Survey {
  /** What the estimate assumes; two cores that all share do better. */
  private static final double BYTES_PER_SECOND = 40 << 20;

  private static final double KEYS_PER_SECOND = 50_000;

  private record Finding(boolean isObstacle, String namespace, String text) {
    @Override
    public String toString() {
      return namespace.isEmpty() ? text : namespace + ": " + text;
    }
  }

  private final Route route;
  private final Server target;
  private final List<CollectionDefinition> definitions;
  private final List<Finding> findings = new ArrayList<>();

  /**
   * Looks at both sides.
   *
   * @param route without a target for any TapDB
   * @param move the move that is in progress
   */
  Survey(Route route, Optional<Move> move, boolean carriesUsers) {
    this.route = route;
    target = route.target() == null ? new Server(true, false, 8, 0, 0) : route.target().server();
    definitions = route.atOrigin().all();
    route.scope().selection().requireAllIn(definitions, "the origin");
    lookAtOrigin();
    definitions.forEach(this::lookAt);
    route.unmovedSearchIndexes().forEach(text -> remark("", text));
    if (route.target() != null && move.isEmpty()) {
      lookAtTarget();
    }
    if (carriesUsers && move.map(Move::carriesUsers).orElse(true)) {
      lookAtLogins(move.map(Move::logins).orElse(Set.of()));
    }
  }

  void obstacle(Object where, String text) {
    findings.add(new Finding(true, where.toString(), text));
  }

  /** Notes an obstacle in a collection or, unless that is null, in one of its indexes. */
  private void refused(CollectionDefinition definition, String index, String reason) {
    String name =
        index == null ? definition.name().toString() : Scope.nameOf(definition.name(), index);
    obstacle(
        definition.name(),
        reason + "; change it at the origin, or leave it out with --exclude '" + name + "'");
  }

  void remark(Object where, String text) {
    findings.add(new Finding(false, where.toString(), text));
  }

  /** Makes an obstacle of a refused request. */
  private void attempt(Runnable request) {
    try {
      request.run();
    } catch (Failure failure) {
      if (failure.isTransient()) {
        throw failure;
      }
      obstacle("", failure.getMessage());
    }
  }

  private void lookAtOrigin() {
    attempt(() -> route.changeSource().probe(route.origin()));
    if (!route.origin().server().canBlockWrites()) {
      remark(
          "",
          route.origin().server()
              + " cannot block writes: stop the writers yourself when finish checks for them");
    } else {
      UserWrites.warningOf(new UserWrites(route.origin()).passing())
          .ifPresent(text -> remark("", text));
    }
    if (!route.changeSource().showsUpdates()) {
      remark(
          "",
          "without its oplog, this origin's updated documents are read again, so the target may show a transaction in part until the end");
    }
    if (route.origin().server().isSharded()) {
      remark("", "shard keys do not carry over, and each _id must be unique over all shards");
    }
  }

  private void lookAt(CollectionDefinition definition) {
    List<String> leftOut =
        new Adaptation(route.origin().server(), target, true).leftOut(definition);
    if (!leftOut.isEmpty()) {
      remark(
          definition.name(),
          "its documents move, but not its options " + String.join(", ", leftOut));
    }
    if (definition.isSeries() && !route.changeSource().shows(definition)) {
      remark(
          definition.name(),
          "the origin does not show its changes, so finish reads all of it during the pause");
    }
    if (target.isTapdb()) {
      if (definition.isView()) {
        checkScripts(definition);
      }
      return;
    }
    Optional<String> refusal = MongoLimits.refusal(target, definition);
    if (refusal.isPresent()) {
      refused(definition, null, refusal.get());
    } else if (definition.isCapped() && target.major() < 6 && isOverCap(definition)) {
      refused(
          definition,
          null,
          "it is above its cap until its next insert, and " + target + " would delete the excess");
    } else {
      MongoLimits.cost(target, definition).ifPresent(line -> remark(definition.name(), line));
    }
  }

  private boolean isOverCap(CollectionDefinition capped) {
    Doc statistics = route.atOrigin().statistics(capped);
    long max = number(capped.options(), "max");
    long count = number(statistics, "count");
    return (max > 0 && count > max)
        || (count > 1 && number(statistics, "size") > number(capped.options(), "size"));
  }

  private void lookAtTarget() {
    Set<Namespace> names =
        definitions.stream().map(CollectionDefinition::name).collect(Collectors.toSet());
    Set<String> taken =
        Ledger.moves(route.target()).stream()
            .filter(Move::isOpen)
            .flatMap(other -> new Ledger(route.target(), other.id()).copies().stream())
            .map(Copy::targetKey)
            .collect(Collectors.toSet());
    Set<String> databases = names.stream().map(Namespace::database).collect(Collectors.toSet());
    Set<String> atOrigin = route.atOrigin().databases();
    for (CollectionDefinition present : route.atTarget().all()) {
      boolean isShared = databases.contains(present.name().database());
      if (isShared && taken.contains(present.key())) {
        obstacle(present.name(), "it belongs to a move from another origin or with other --ns");
      } else if (isShared && route.atTarget().hasData(present)) {
        obstacle(
            present.name(),
            "the target has data in it; drop it there, or leave it out with --exclude");
      } else if (names.contains(present.name())) {
        remark(present.name(), "the target's definition is replaced by that of the origin");
      } else if (!atOrigin.contains(present.name().database())) {
        remark(present.name(), "only the target has its database, which is not compared");
      } else {
        remark(
            present.name(),
            "only the target has it; unless it is from another origin, finish needs --exclude for it");
      }
    }
  }

  private void lookAtLogins(Set<String> brought) {
    attempt(
        () -> {
          Logins.read(route.origin()).forEach(this::lookAtLogin);
          if (route.target() != null) {
            Logins logins = route.logins();
            logins.kept(logins.claimed(brought)).forEach(text -> remark("", text));
          }
        });
  }

  private void lookAtLogin(String name, Doc stored) {
    Scope scope = route.scope();
    List<Doc> roles = elements(stored, "roles", Value::doc);
    if (!scope.covers(text(stored, "db"))) {
      Stream<Doc> resources =
          elements(stored, "privileges", each -> part(each.doc(), "resource")).stream();
      if (Stream.concat(roles.stream(), resources)
          .anyMatch(each -> scope.touches(text(each, "db")))) {
        remark(
            "",
            "the "
                + name
                + " has privileges on what moves, but moves only with the database "
                + text(stored, "db"));
      }
      return;
    }
    roles.stream()
        .filter(role -> !scope.covers(text(role, "db")))
        .forEach(
            role ->
                remark(
                    "",
                    "the "
                        + name
                        + " has the role "
                        + text(role, "role")
                        + " of "
                        + text(role, "db")
                        + ", whose users and roles do not move"));
    if (target.isTapdb() && name.startsWith("user $external.") && !name.contains("=")) {
      boolean isOfProvider = name.matches("user \\$external\\.[\\w-]+/.*");
      remark(
          "",
          "the "
              + name
              + (isOfProvider
                  ? " can log in only if the target has its provider in oidcIdentityProviders"
                  : " cannot log in: TapDB has only passwords, certificates and OIDC"));
    }
  }

  private boolean targetRunsScripts() {
    return route.target() != null
        && !route
            .target()
            .admin(doc("buildInfo", 1))
            .get("javascriptEngine")
            .sameBytes(Value.of("none"));
  }

  private void checkScripts(CollectionDefinition view) {
    Lacks.script(Value.of(view.options()))
        .filter(name -> !targetRunsScripts())
        .ifPresent(name -> remark(view.name(), "reading it needs " + name + Lacks.because(name)));
  }

  /** Tries the definitions and the recorded queries on an empty node in this process. */
  private void dryRun(Report report, List<Path> logs) {
    if (!target.isTapdb() || (route.origin().server().isTapdb() && logs.isEmpty())) {
      return;
    }
    SearchListing search = new SearchListing(route.atOrigin());
    try (ToolNode stage = ToolNode.scratch()) {
      for (CollectionDefinition definition : definitions) {
        CollectionDefinition adapted =
            new Adaptation(route.origin().server(), target, true).of(definition);
        List<SearchIndex> indexes =
            definition.isView() ? List.of() : search.of(definition).orElse(List.of());
        Refusals.of(stage, adapted, indexes)
            .forEach(refusal -> refused(definition, refusal.index(), refusal.toString()));
      }
      new RecordedQueries(route, new Lacks(stage), report, targetRunsScripts()).print(logs);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Warns of all findings, and fails if one is an obstacle. */
  void requirePassable(Report report) {
    findings.forEach(each -> report.warn(each.toString()));
    if (findings.stream().anyMatch(Finding::isObstacle)) {
      throw Failure.lasting("the move has not begun, and nothing was changed");
    }
  }

  /** Prints all that {@code check} says, and returns whether the move can begin. */
  boolean print(Report report, double maxRate, List<Path> logs) {
    dryRun(report, logs);
    long bytes = 0;
    long documents = 0;
    long keys = 0;
    for (CollectionDefinition definition : definitions) {
      Doc statistics = route.atOrigin().statistics(definition);
      bytes += number(statistics, "size");
      documents += number(statistics, "count");
      keys += number(statistics, "count") * (1 + definition.indexes().size());
    }
    long estimate =
        1 + (long) Math.max(bytes / Math.min(maxRate, BYTES_PER_SECOND), keys / KEYS_PER_SECOND);
    long oldest = ChangeSource.oldestEntry(route.origin());
    Long window = oldest == 0 ? null : (route.origin().now() >>> 32) - (oldest >>> 32);
    report.say(
        "The origin is "
            + route.origin().server()
            + ": "
            + definitions.size()
            + " collections and views, "
            + HumanReadable.count(documents, "document")
            + ", "
            + HumanReadable.bytes(bytes));
    report.say(
        window == null
            ? "Its oplog cannot be read from here; the move may stand still for as long as the shortest one reaches back"
            : "Its oplog reaches back "
                + duration(window)
                + "; the move may stand still for so long");
    report.say("Copy and indexes take an estimated " + duration(estimate));
    for (Finding each : findings) {
      String kind = each.isObstacle() ? "obstacle" : "remark";
      report.event(kind, kind + ": " + each, doc("ns", each.namespace(), "text", each.text()));
    }
    long obstacles = findings.stream().filter(Finding::isObstacle).count();
    report.event(
        "checked",
        obstacles == 0 ? "Nothing stands in the way" : HumanReadable.count(obstacles, "obstacle"),
        doc(
            "collections",
            definitions.size(),
            "documents",
            documents,
            "bytes",
            bytes,
            "oplogSeconds",
            window,
            "estimateSeconds",
            estimate,
            "obstacles",
            obstacles));
    return obstacles == 0;
  }

  static String duration(long seconds) {
    return seconds < 120
        ? seconds + " s"
        : seconds < 7200 ? seconds / 60 + " min" : seconds / 3600 + " h";
  }
}

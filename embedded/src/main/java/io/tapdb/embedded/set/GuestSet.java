// SPDX-License-Identifier: Apache-2.0
package io.tapdb.embedded.set;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.MalformedJson;
import io.tapdb.document.bson.Value;
import io.tapdb.embedded.EmbeddedException;
import io.tapdb.embedded.EmbeddedOptions;
import io.tapdb.embedded.EmbeddedTapDb;
import io.tapdb.engine.store.io.RocksLibrary;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.parameter.FailPoints;
import io.tapdb.replica.parameter.Parameters;
import io.tapdb.server.process.NodeProcess.Ending;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The members of an embedded set, and what an operator or a bad network does to them. */
public final class GuestSet implements EmbeddedTapDb {
  private static final String ADMIN = "admin";
  private static final Doc STEP_UP = new DocWriter().put("replSetStepUp", 1).build();

  private final EmbeddedOptions options;
  private final Site site;
  private final List<GuestMember> members;
  private final Thread atExit = new Thread(this::close, "tapdb-exit");
  private volatile Set<GuestMember> cutOff = Set.of();
  private volatile boolean closed;

  private GuestSet(EmbeddedOptions options, Site site) {
    this.options = options;
    this.site = site;
    this.members =
        IntStream.range(0, options.members())
            .mapToObj(number -> new GuestMember(number, options, site))
            .toList();
  }

  /** Called by name, from the class loader of the program. */
  public static GuestSet start(EmbeddedOptions options) {
    GuestThreads.run(Libraries::prepare);
    GuestSet set;
    try {
      new Parameters().setAtStart(options.parameters());
      set = new GuestSet(options, new Site(options));
    } catch (IOException | TapdbException refused) {
      throw GuestThreads.explain(refused);
    }
    try {
      set.form();
      return set;
    } catch (RuntimeException failed) {
      try (set) {
        throw failed;
      }
    }
  }

  private void form() {
    if (site.isTemporary()) {
      Runtime.getRuntime().addShutdownHook(atExit);
    }
    // in a cold JVM, unpacking RocksDB takes as long as a node needs to come to its stores
    GuestThreads.runAll(Stream.of(() -> RocksLibrary.load(site.directory()), this::startAll));
    if (site.isNew()) {
      member(0).run(ADMIN, initiation());
    } else {
      // refused, unless the first start was interrupted
      member(0).ask(ADMIN, initiation());
    }
    settle();
  }

  /** Without chaining, the lag of one member is not that of others. */
  private Doc initiation() {
    String hosts =
        members.stream()
            .map(each -> "{_id: " + each.number() + ", host: '" + each.host() + "'}")
            .collect(Collectors.joining(", "));
    return Json.parse(
        String.format(
            Locale.ROOT,
            """
        {replSetInitiate: {_id: '%s', members: [%s], settings: {
          electionTimeoutMillis: %d, heartbeatIntervalMillis: 200, heartbeatTimeoutSecs: 2,
          catchUpTimeoutMillis: 2000, chainingAllowed: false}}}
        """,
            options.name(),
            hosts,
            options.electionTimeout().toMillis()));
  }

  private synchronized void startAll() {
    checkOpen();
    GuestThreads.runAll(members.stream().map(each -> each::start));
  }

  /** Has the member with the newest data run for election, instead of waiting for the timeout. */
  private void settle() {
    await(
        () -> {
          if (members.size() > 1 && members.stream().allMatch(GuestMember::isFollower)) {
            Collections.max(members, Comparator.comparing(GuestMember::applied))
                .ask(ADMIN, STEP_UP);
          }
          return leader().isPresent();
        },
        () -> "there is no primary");
    awaitReplication();
  }

  private GuestMember member(int number) {
    if (number < 0 || number >= members.size()) {
      throw new IllegalArgumentException(
          "there is no member " + number + "; they are 0 to " + (members.size() - 1));
    }
    return members.get(number);
  }

  private void checkOpen() {
    if (closed) {
      throw new EmbeddedException("the set is closed");
    }
  }

  /** The running members that one reaches, with itself. */
  private Stream<GuestMember> sideOf(GuestMember member) {
    Set<GuestMember> apart = cutOff;
    return members.stream()
        .filter(each -> each.isRunning() && apart.contains(each) == apart.contains(member));
  }

  private boolean reachesMajority(GuestMember member) {
    return member.isRunning() && sideOf(member).count() > members.size() / 2;
  }

  /** A former primary may not have noticed yet that it is cut off or replaced. */
  private Optional<GuestMember> leader() {
    return members.stream()
        .filter(each -> each.isWritable() && reachesMajority(each))
        .filter(each -> sideOf(each).allMatch(other -> other.term() <= each.term()))
        .findFirst();
  }

  /** Waits for something that needs a primary, unless there can be none. */
  private void await(BooleanSupplier condition, Supplier<String> otherwise) {
    GuestThreads.await(
        () -> {
          checkOpen();
          boolean isHopeless = members.stream().noneMatch(this::reachesMajority);
          members.forEach(GuestMember::checkSound);
          if (isHopeless) {
            throw new EmbeddedException("no majority can elect a primary: " + this);
          }
          return condition.getAsBoolean();
        },
        () -> otherwise.get() + ": " + this);
  }

  @Override
  public String uri(String database) {
    String hosts = members.stream().map(GuestMember::host).collect(Collectors.joining(","));
    String path = URLEncoder.encode(database, StandardCharsets.UTF_8);
    return "mongodb://" + hosts + "/" + path + "?replicaSet=" + options.name();
  }

  @Override
  public String host(int member) {
    return member(member).host();
  }

  @Override
  public Path directory() {
    return site.directory();
  }

  @Override
  public int primary() {
    await(() -> leader().isPresent(), () -> "there is no primary");
    return leader().map(GuestMember::number).orElseGet(this::primary);
  }

  @Override
  public List<Integer> secondaries() {
    int primary = primary();
    return members.stream()
        .filter(GuestMember::isRunning)
        .map(GuestMember::number)
        .filter(each -> each != primary)
        .toList();
  }

  @Override
  public void kill(int member) {
    GuestMember victim = member(member);
    GuestThreads.run(() -> victim.end(Ending.CRASH));
  }

  @Override
  public int stepDown() {
    GuestMember former = member(primary());
    boolean alone = members.size() == 1;
    former.run(ADMIN, new DocWriter().put("replSetStepDown", 60).put("force", alone).build());
    if (!alone) {
      primary();
    }
    former.run(ADMIN, new DocWriter().put("replSetFreeze", 0).build());
    primary();
    return former.number();
  }

  @Override
  public void elect(int member) {
    checkOpen();
    GuestMember candidate = member(member);
    if (!reachesMajority(candidate)) {
      throw new EmbeddedException("member " + member + " reaches no majority: " + this);
    }
    await(
        () ->
            GuestMember.refusal(candidate.ask(ADMIN, STEP_UP)) == null
                && leader().equals(Optional.of(candidate)),
        () -> "member " + member + " is not elected, which needs the newest writes of a majority");
  }

  @Override
  public synchronized void restart(int member) {
    checkOpen();
    GuestMember restarted = member(member);
    GuestThreads.run(() -> restarted.end(Ending.HANDOVER));
    GuestThreads.run(restarted::start);
  }

  @Override
  public void partition(int... apart) {
    Set<GuestMember> side = IntStream.of(apart).mapToObj(this::member).collect(Collectors.toSet());
    if (side.isEmpty() || side.size() == members.size()) {
      throw new IllegalArgumentException("a partition needs members on both sides");
    }
    cut(side);
  }

  private synchronized void cut(Set<GuestMember> side) {
    checkOpen();
    cutOff = side;
    for (GuestMember each : members) {
      String hosts =
          members.stream()
              .filter(other -> side.contains(other) != side.contains(each))
              .map(GuestMember::host)
              .collect(Collectors.joining("', '", "{hosts: ['", "']}"));
      each.failPoint(FailPoints.DROP_CONNECTIONS, side.isEmpty() ? Doc.EMPTY : Json.parse(hosts));
    }
  }

  @Override
  public void lag(int member, Duration delay) {
    checkOpen();
    if (delay.isNegative()) {
      throw new IllegalArgumentException("a lag cannot be negative, as " + delay + " is");
    }
    Doc data = new DocWriter().put("millis", TimeUnit.MILLISECONDS.convert(delay)).build();
    member(member).failPoint(FailPoints.DELAY_REPLICATION, delay.isZero() ? Doc.EMPTY : data);
  }

  @Override
  public void heal() {
    cut(Set.of());
    members.forEach(each -> lag(each.number(), Duration.ZERO));
  }

  @Override
  public void awaitReplication() {
    GuestMember primary = member(primary());
    OpTime last = primary.applied();
    await(
        () -> sideOf(primary).allMatch(each -> each.shows(last)),
        () -> "not all members have caught up");
  }

  @Override
  public void recover() {
    heal();
    members.forEach(GuestMember::disarm);
    try {
      members.forEach(GuestMember::checkSound);
    } finally {
      // a fatal error fails one test, not all that follow
      startAll();
    }
    settle();
  }

  @Override
  public void clear(String database) {
    GuestMember primary = member(primary());
    Doc list = Json.parse("{listCollections: 1, nameOnly: true, cursor: {batchSize: 1000000}}");
    Value all = Json.parse("{deletes: [{q: {}, limit: 0}]}").get("deletes");
    FieldCursor each =
        primary.run(database, list).get("cursor").doc().get("firstBatch").doc().fields();
    while (each.next()) {
      Doc collection = each.value().doc();
      String name = collection.get("name").string();
      if (!name.startsWith("system.") && !collection.get("type").string().equals("view")) {
        primary.run(database, new DocWriter().put("delete", name).put("deletes", all).build());
      }
    }
  }

  @Override
  public String command(int member, String database, String command) {
    checkOpen();
    try {
      return Json.write(member(member).run(database, Json.parse(command, Integer.MAX_VALUE)));
    } catch (MalformedJson malformed) {
      throw new IllegalArgumentException(
          "the command is not JSON: " + malformed.getMessage(), malformed);
    }
  }

  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    Ending how = site.isTemporary() ? Ending.CRASH : Ending.COMMIT;
    try (site) {
      GuestThreads.runAll(members.stream().map(each -> () -> each.end(how)));
    } catch (IOException failed) {
      throw GuestThreads.explain(failed);
    } finally {
      removeHook();
    }
    members.forEach(GuestMember::checkSound);
  }

  private void removeHook() {
    try {
      Runtime.getRuntime().removeShutdownHook(atExit);
    } catch (IllegalStateException exiting) {
      // the hooks run already
    }
  }

  /** The states of the members. */
  @Override
  public String toString() {
    return members.stream()
        .map(each -> each + (cutOff.contains(each) ? " and cut off" : ""))
        .collect(Collectors.joining(", "));
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** An origin and its replicas on one timeline, and what tests of their replication ask them. */
final class Clusters implements AutoCloseable {
  static final String ORIGIN = "clusterReplicationMasterCtl";
  static final String REPLICAS = "clusterReplicationSlaveNum";
  private static final long TIMEOUT_MILLIS = 120_000;
  private static final long LOOK_MILLIS = 200;

  private final TestWorld world = new TestWorld();
  private final List<TestSet> sets = new ArrayList<>();
  private final UnaryOperator<TestSet> preparation;
  final TestSet origin;
  final TestSet replica;

  /** Sets of those sizes. */
  Clusters(int ofOrigin, int ofReplica) {
    this(ofOrigin, ofReplica, UnaryOperator.identity());
  }

  /** Sets that begin {@link TestSet#atLevelZero}. */
  static Clusters atLevelZero(int ofOrigin, int ofReplica) {
    return new Clusters(ofOrigin, ofReplica, TestSet::atLevelZero);
  }

  private Clusters(int ofOrigin, int ofReplica, UnaryOperator<TestSet> preparation) {
    this.preparation = preparation;
    origin =
        add(ofOrigin, Map.of(REPLICAS, "1", "enableTestCommands", "1", "ttlMonitorSleepSecs", "1"));
    replica = addReplica(ofReplica);
  }

  TestSet add(int size, Map<String, String> parameters) {
    sets.add(preparation.apply(new TestSet(world, "s" + sets.size(), size, parameters)).initiate());
    return sets.getLast();
  }

  TestSet addReplica(int size) {
    return add(
        size, Map.of(ORIGIN, origin.uri(), "enableTestCommands", "1", "ttlMonitorSleepSecs", "1"));
  }

  void advance(long millis) {
    world.advance(millis);
  }

  /** Lets time pass until a condition holds, which may run commands. */
  void await(BooleanSupplier condition) {
    for (long waited = 0; !condition.getAsBoolean(); waited += LOOK_MILLIS) {
      if (waited >= TIMEOUT_MILLIS) {
        throw new AssertionError(sets.reversed().stream().map(Clusters::report).toList());
      }
      advance(LOOK_MILLIS);
    }
  }

  private static Doc report(TestSet set) {
    return set.primary().run("admin", "{clusterReplicationStatus: 1, tasks: 3}");
  }

  void awaitState(TestSet set, String state) {
    await(() -> report(set).get("state").sameBytes(Value.of(state)));
  }

  void awaitEqual(String... databases) {
    awaitEqual(origin, replica, databases);
  }

  /** Waits until the databases are equal, in definitions, documents and the order of these. */
  void awaitEqual(TestSet from, TestSet to, String... databases) {
    for (String database : databases) {
      for (long waited = 0; waited < TIMEOUT_MILLIS; waited += LOOK_MILLIS) {
        if (isAtRest(to) && content(to, database).equals(content(from, database))) {
          break;
        }
        advance(LOOK_MILLIS);
      }
      assertThat(content(to, database)).as("%s", report(to)).isEqualTo(content(from, database));
      assertThat(isAtRest(to)).as("%s", report(to)).isTrue();
    }
  }

  private static boolean isAtRest(TestSet set) {
    Doc status = report(set);
    return status.has("metrics")
        && number(status.get("metrics").doc(), "unfinishedTasks") == 0
        && !status.has("error");
  }

  /** Collections and views with their UUIDs, options, indexes and a hash of their documents. */
  static List<String> content(TestSet set, String database) {
    List<String> content = new ArrayList<>();
    for (Doc each :
        firstBatch(set.ok(database, "{listCollections: 1, cursor: {batchSize: 9999}}"))) {
      content.add(each.toString());
      if (each.get("type").string().equals("timeseries") || each.get("info").doc().has("uuid")) {
        String name = each.get("name").string();
        Doc indexes = set.primary().run(database, "{listIndexes: '" + name + "'}");
        if (indexes.has("cursor")) {
          firstBatch(indexes).stream().map(Doc::toString).sorted().forEach(content::add);
        }
      }
    }
    content.add(set.ok(database, "{dbHash: 1}").get("collections").toString());
    return content;
  }

  private static List<Doc> firstBatch(Doc reply) {
    return list(reply.get("cursor").doc(), "firstBatch");
  }

  static void turn(TestSet set, String database, boolean enabled) {
    set.ok("admin", "{setClusterReplication: '" + database + "', enabled: " + enabled + "}");
  }

  static Doc status(TestSet set) {
    return set.ok("admin", "{clusterReplicationStatus: 1, tasks: 1000, seconds: -1}");
  }

  /** The role of a database; empty if it is unknown. */
  static String role(TestSet set, String database) {
    return list(status(set), "databases").stream()
        .filter(each -> each.get("dbName").string().equals(database))
        .map(each -> each.get("role").string())
        .findFirst()
        .orElse("");
  }

  /** Inserts documents with the ids from one number to another, and further fields. */
  static void fill(TestSet set, String namespace, int first, int last, IntFunction<String> fields) {
    String[] name = namespace.split("\\.", 2);
    for (int from = first; from <= last; from += 500) {
      String documents =
          IntStream.rangeClosed(from, Math.min(last, from + 499))
              .mapToObj(id -> "{_id: " + id + ", " + fields.apply(id) + "}")
              .collect(Collectors.joining(", "));
      set.ok(name[0], "{insert: '" + name[1] + "', documents: [" + documents + "]}");
    }
  }

  static void fill(TestSet set, String namespace, int first, int last) {
    fill(set, namespace, first, last, id -> "n: " + id);
  }

  static long count(TestSet set, String database, String collection) {
    return number(set.ok(database, "{count: '" + collection + "'}"), "n");
  }

  /** Checks that a command or its first write fails with that code, and returns the message. */
  static String fails(TestSet set, String database, int code, String json) {
    Doc reply = set.primary().run(database, json);
    Doc error = reply.has("writeErrors") ? list(reply, "writeErrors").getFirst() : reply;
    assertThat(error.get("code")).as("%s: %s", json, reply).hasToString("" + code);
    return error.get("errmsg").string();
  }

  static long number(Doc document, String field) {
    return Numbers.toLong(document.get(field));
  }

  static List<Doc> list(Doc document, String field) {
    List<Doc> items = new ArrayList<>();
    FieldCursor item = document.get(field).doc().fields();
    while (item.next()) {
      items.add(item.value().doc());
    }
    return items;
  }

  /** One string of each document. */
  static List<String> column(List<Doc> rows, String field) {
    return rows.stream().map(row -> row.get(field).string()).toList();
  }

  @Override
  public void close() {
    sets.forEach(TestSet::close);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import static io.tapdb.acceptance.released.RunningDirectories.awaitIn;
import static io.tapdb.acceptance.released.RunningDirectories.run;

import io.tapdb.driver.TapClient;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.bson.Document;
import org.bson.json.JsonWriterSettings;

/**
 * Two sets in one directory. East has one member. West has two and a spare, is a replica of east's
 * databases {@code shop} and {@code old}, and has links from east's {@code sales.orders}. Their
 * data name each other's addresses, so the ports are fixed.
 */
final class LinkedSets {
  static final String PACKED = "sets" + Packed.ENDING;
  static final int SPARE = 28_604;

  /** The orders that west has received, and those that east has. */
  static final int SENT = 40;

  static final int WRITTEN = 50;

  private static final int EAST = 28_601;
  private static final int FIRST = 28_602;
  private static final int SECOND = 28_603;
  private static final String ORDERS = "'tapdb://127.0.0.1:" + EAST + "/sales.orders'";

  private final Path directory;

  LinkedSets(Path directory) {
    this.directory = directory;
  }

  RunningDirectories east() throws IOException {
    return start("east", Map.of(directory.resolve("east"), EAST), "clusterReplicationSlaveNum=1");
  }

  RunningDirectories west() throws IOException {
    return start(
        "west",
        Map.of(
            directory.resolve("west0"), FIRST,
            directory.resolve("west1"), SECOND,
            directory.resolve("west2"), SPARE),
        "clusterReplicationMasterCtl=127.0.0.1:" + EAST);
  }

  private static RunningDirectories start(String name, Map<Path, Integer> ports, String parameter)
      throws IOException {
    return RunningDirectories.start(
        ports, List.of("--replSet", name, "--oplogSize", "64", "--setParameter", parameter), "");
  }

  /**
   * Makes the sets and keeps them with their inventories. West is killed before east's last writes.
   */
  void write(Path kept) throws IOException {
    Document inventory = new Document();
    try (RunningDirectories east = east()) {
      initiate(east, "east", member(0, EAST, ""));
      try (RunningDirectories west = west()) {
        String voters = member(0, FIRST, "") + ", " + member(1, SECOND, "");
        initiate(west, "west", voters + ", " + member(2, SPARE, ", spare: true"));
        replicate(east.primary(), west.primary());
        link(east.primary(), west.primary());
        west.awaitEqual();
        inventory.append("west", Inventory.take(west.primary()));
        west.kill();
      }
      order(east.primary(), SENT, WRITTEN);
      run(east.primary(), "shop", "{delete: 'items', deletes: [{q: {group: 3}, limit: 0}]}");
      run(east.primary(), "shop", "{createIndexes: 'last', indexes: [{key: {n: 1}, name: 'n'}]}");
      run(east.primary(), "old", "{insert: 'notes', documents: [{_id: 'unsent'}]}");
      inventory.append("east", Inventory.take(east.primary()));
    }
    Packed.pack(directory, Files.createDirectories(kept).resolve(PACKED));
    JsonWriterSettings indented = JsonWriterSettings.builder().indent(true).build();
    Files.writeString(kept.resolve(DirectoryWriter.INVENTORY), inventory.toJson(indented) + "\n");
  }

  private static String member(int id, int port, String more) {
    return "{_id: " + id + ", host: '127.0.0.1:" + port + "'" + more + "}";
  }

  private static void initiate(RunningDirectories set, String name, String members) {
    set.all().forEach(member -> run(member, "admin", "{hello: 1}"));
    String config = "{_id: '" + name + "', members: [" + members + "]}";
    run(set.all().getFirst(), "admin", "{replSetInitiate: " + config + "}");
    set.awaitEqual();
  }

  /** Leaves {@code shop} followed and {@code old} held. */
  private static void replicate(TapClient east, TapClient west) {
    SampleData.write(east);
    run(east, "old", "{insert: 'notes', documents: [{_id: 'sent'}]}");
    run(east, "admin", "{setClusterReplication: 'shop', enabled: true}");
    run(east, "admin", "{setClusterReplication: 'old', enabled: true}");
    awaitSame(east, west, "shop");
    awaitSame(east, west, "old");
    run(east, "admin", "{setClusterReplication: 'old', enabled: false}");
    TestCluster.await("a held database", () -> "held".equals(role(west, "old")));
  }

  /** Leaves a mirror, a filtered one, a disabled one, and a source that lacks the first order. */
  private static void link(TapClient east, TapClient west) {
    order(east, 0, SENT);
    run(west, "copies", "{create: 'mirror', mirror: " + ORDERS + "}");
    run(west, "copies", "{create: 'odd', mirror: {from: " + ORDERS + ", filter: {odd: true}}}");
    run(west, "copies", "{create: 'disabled', mirror: " + ORDERS + "}");
    run(west, "copies", "{create: 'archive', sources: [" + ORDERS + "]}");
    for (String target : List.of("mirror", "odd", "disabled", "archive")) {
      awaitIn(west, "copies", target, new Document("_id", SENT - 1));
    }
    awaitIn(east, "config", "feeds", new Document());
    run(west, "admin", "{stopReplication: 'copies.disabled'}");
    run(west, "copies", "{delete: 'archive', deletes: [{q: {_id: 0}, limit: 1}]}");
  }

  static void order(TapClient east, int from, int to) {
    east.database("sales")
        .collection("orders")
        .insertMany(
            IntStream.range(from, to)
                .mapToObj(n -> new Document("_id", n).append("odd", n % 2 == 1))
                .toList());
  }

  /** Waits until a database has the same documents in both sets. */
  static void awaitSame(TapClient east, TapClient west, String database) {
    Object wanted = run(east, database, "{dbHash: 1}").get("collections");
    TestCluster.await(
        database + " to be replicated",
        () -> run(west, database, "{dbHash: 1}").get("collections").equals(wanted));
  }

  /** The role of a database in the replication between clusters; null if it has none. */
  static String role(TapClient set, String database) {
    return run(set, "admin", "{clusterReplicationStatus: 1}")
        .getList("databases", Document.class)
        .stream()
        .filter(each -> each.getString("dbName").equals(database))
        .map(each -> each.getString("role"))
        .findAny()
        .orElse(null);
  }
}

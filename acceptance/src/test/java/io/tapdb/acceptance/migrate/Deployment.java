// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.tapdb.harness.node.ChildProcess;
import io.tapdb.harness.product.MongoDb;
import io.tapdb.harness.product.Product;
import io.tapdb.harness.product.ServerSet;
import io.tapdb.harness.set.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.bson.BsonDocument;

/** One end of a move: a replica set or a sharded cluster, with an administrator's client. */
final class Deployment implements AutoCloseable {
  private static final int MEMORY_MEGABYTES = 1536;
  private static final Set<String> OF_THE_SERVER = Set.of("admin", "config", "local");

  private final Product product;
  private final Path directory;
  private final boolean hasLogins;
  private final List<ServerSet> sets = new ArrayList<>();
  private ChildProcess router;
  private MongoClient client;

  /** A deployment that is not started yet. */
  Deployment(Product product, Path directory, boolean hasLogins) {
    this.product = product;
    this.directory = directory;
    this.hasLogins = hasLogins;
  }

  /** MongoDB if it is installed, and else TapDB. */
  static Product otherProduct() {
    return MongoDb.installed().map(Product.class::cast).orElse(Product.TAPDB);
  }

  void startSet(int members, String... options) throws IOException {
    addSet(directory.getFileName().toString(), members, options);
    connect();
  }

  void startShards(int shards) throws IOException {
    List<String> options = accessOptions();
    options.add("--configdb=" + address(addSet("configs", 1, "--configsvr")));
    options.addAll(List.of("--bind_ip=127.0.0.1", "--port=" + Ports.next()));
    router = ((MongoDb) product).startRouter(options);
    connect();
    for (int i = 0; i < shards; i++) {
      ServerSet shard =
          addSet("shard" + i, 1, "--shardsvr", "--setParameter=orphanCleanupDelaySecs=1");
      run("{addShard: '" + address(shard) + "', $db: 'admin'}");
    }
  }

  private static String address(ServerSet set) {
    return set.name() + "/" + set.host(0);
  }

  private ServerSet addSet(String name, int members, String... more) throws IOException {
    List<String> options = accessOptions();
    options.addAll(List.of(more));
    sets.add(
        ServerSet.start(
            product,
            directory.resolve(name),
            members,
            MEMORY_MEGABYTES,
            options.toArray(String[]::new)));
    return sets.getLast();
  }

  private List<String> accessOptions() throws IOException {
    List<String> options = new ArrayList<>();
    if (hasLogins) {
      Path key = Files.createDirectories(directory).resolve("key");
      Files.writeString(key, "keyOfTheMembers".repeat(4));
      Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
      options.add("--keyFile=" + key);
    }
    return options;
  }

  private void connect() {
    if (hasLogins) {
      try (MongoClient first = MongoClients.create(uriWithoutLogin())) {
        Script.run(first, "{createUser: 'root', pwd: 'secret', roles: ['root'], $db: 'admin'}");
      }
    }
    client = MongoClients.create(uri());
  }

  private String uriWithoutLogin() {
    return router == null ? set().uri() : "mongodb://127.0.0.1:" + router.port() + "/?appName=test";
  }

  /** The administrator's URI. */
  String uri() {
    return uri("root:secret", "admin");
  }

  /** The URI for a {@code NAME:PASSWORD} of that database, if the deployment has logins. */
  String uri(String login, String database) {
    return hasLogins
        ? uriWithoutLogin().replace("//", "//" + login + "@") + "&authSource=" + database
        : uriWithoutLogin();
  }

  ServerSet set() {
    return sets.getFirst();
  }

  /** Ends the only member of the set, in order or by a kill, and waits until it is back. */
  void restart(boolean isKilled) throws IOException {
    if (isKilled) {
      set().process(0).kill();
    } else {
      set().process(0).stop();
    }
    set().restart(0);
    set().primary();
  }

  MongoClient client() {
    return client;
  }

  /** Runs a command of a {@link Script}. */
  BsonDocument run(String command) {
    return Script.run(client, command);
  }

  /** What scripts may ask for: {@code logins}, {@code sharded}, and each major version so far. */
  Set<String> traits() {
    int major = run("{buildInfo: 1}").getArray("versionArray").get(0).asNumber().intValue();
    Set<String> traits = new HashSet<>();
    IntStream.rangeClosed(5, major).forEach(version -> traits.add("" + version));
    if (hasLogins) {
      traits.add("logins");
    }
    if (router != null) {
      traits.add("sharded");
    }
    return traits;
  }

  /** Creates the data of {@code database.txt}. */
  void fill(RandomGenerator random) throws IOException {
    for (Script script : Script.paragraphs("database.txt", traits())) {
      script.commands().forEach(command -> run(Script.expand(command, 0, random)));
    }
  }

  List<String> databases() {
    List<String> names = client.listDatabaseNames().into(new ArrayList<>());
    names.removeAll(OF_THE_SERVER);
    return names;
  }

  /** Removes what a move has left: databases, and the block of writes. */
  void clear() {
    if (traits().contains("6")) {
      run("{setUserWriteBlockMode: 1, global: false, $db: 'admin'}");
    }
    databases().forEach(name -> client.getDatabase(name).drop());
  }

  @Override
  public void close() {
    if (client != null) {
      client.close();
    }
    if (router != null) {
      router.kill();
    }
    sets.forEach(ServerSet::close);
  }
}

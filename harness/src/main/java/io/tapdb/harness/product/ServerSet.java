// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.product;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import io.tapdb.harness.node.ChildProcess;
import io.tapdb.harness.set.Ports;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.bson.BsonTimestamp;
import org.bson.Document;

/** A replica set of either product, as local processes with a client of MongoDB's driver. */
public final class ServerSet implements AutoCloseable {
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(5);

  private final Product product;
  private final Path directory;
  private final List<String> options;
  private final List<ChildProcess> members = new CopyOnWriteArrayList<>();
  private final Map<Integer, MongoClient> directClients = new ConcurrentHashMap<>();
  private MongoClient client;

  private ServerSet(Product product, Path directory, List<String> options) {
    this.product = product;
    this.directory = directory;
    this.options = options;
  }

  /**
   * Starts and initiates a set, and waits until it takes writes.
   *
   * @param directory is created, and gives the set its name
   * @param memoryMegabytes of each member; at least 768
   * @param options of each member; without {@code --oplogSize=N} its oplog has 990 MB
   */
  public static ServerSet start(
      Product product, Path directory, int members, int memoryMegabytes, String... options)
      throws IOException {
    List<String> all = new ArrayList<>(List.of(options));
    all.add(product.memoryOption(memoryMegabytes));
    if (all.stream().noneMatch(option -> option.startsWith("--oplogSize"))) {
      all.add("--oplogSize=990");
    }
    ServerSet set = new ServerSet(product, directory, all);
    try {
      for (int member = 0; member < members; member++) {
        set.members.add(set.startMember(member, Ports.next()));
      }
      set.initiate();
      return set;
    } catch (IOException | RuntimeException failed) {
      set.close();
      throw failed;
    }
  }

  private ChildProcess startMember(int member, int port) throws IOException {
    List<String> all = new ArrayList<>(options);
    all.add("--dbpath=" + Files.createDirectories(dataDirectory(member)));
    all.addAll(List.of("--bind_ip=127.0.0.1", "--port=" + port, "--replSet=" + name()));
    return product.start(all);
  }

  private void initiate() {
    List<Document> all = new ArrayList<>();
    for (int member = 0; member < size(); member++) {
      all.add(new Document("_id", member).append("host", host(member)));
    }
    Document config = new Document("_id", name()).append("members", all);
    try (MongoClient first = MongoClients.create("mongodb://" + host(0))) {
      first.getDatabase("admin").runCommand(new Document("replSetInitiate", config));
    }
    client = MongoClients.create(uri() + "&serverSelectionTimeoutMS=120000");
    primary();
  }

  public String name() {
    return directory.getFileName().toString();
  }

  public int size() {
    return members.size();
  }

  public String host(int member) {
    return "127.0.0.1:" + process(member).port();
  }

  /** Names no database; further options can be appended, each after an ampersand. */
  public String uri() {
    List<String> hosts = IntStream.range(0, size()).mapToObj(this::host).toList();
    return "mongodb://" + String.join(",", hosts) + "/?replicaSet=" + name();
  }

  /** A client of the set; the caller does not close it. */
  public MongoClient client() {
    return client;
  }

  /** A client of one member, whatever its state; the caller does not close it. */
  public MongoClient direct(int member) {
    return directClients.computeIfAbsent(
        member, unused -> MongoClients.create("mongodb://" + host(member)));
  }

  public ChildProcess process(int member) {
    return members.get(member);
  }

  public Path dataDirectory(int member) {
    return directory.resolve("m" + member);
  }

  /** The index of the writable primary, as soon as there is one. */
  public int primary() {
    AtomicInteger found = new AtomicInteger();
    TestCluster.await(
        "a primary of " + name(), () -> found.updateAndGet(last -> askForPrimary()) >= 0);
    return found.get();
  }

  private int askForPrimary() {
    try {
      Document hello = client.getDatabase("admin").runCommand(new Document("hello", 1));
      return IntStream.range(0, size())
          .filter(
              member ->
                  hello.getBoolean("isWritablePrimary") && host(member).equals(hello.get("me")))
          .findAny()
          .orElse(-1);
    } catch (MongoException silent) {
      return -1;
    }
  }

  /** Waits until there is a primary and all other members are secondaries. */
  public void awaitHealthy() {
    int primary = primary();
    IntStream.range(0, size())
        .filter(member -> member != primary)
        .forEach(
            member ->
                TestCluster.await(
                    host(member) + " as a secondary", LONGEST_WAIT, () -> isSecondary(member)));
  }

  private boolean isSecondary(int member) {
    try {
      return direct(member)
          .getDatabase("admin")
          .runCommand(new Document("hello", 1))
          .getBoolean("secondary", false);
    } catch (MongoException silent) {
      return false;
    }
  }

  /** Waits until every member has applied all writes, by one more write, whose time it returns. */
  public BsonTimestamp awaitApplied() {
    Document mark =
        new Document("insert", "marks")
            .append("documents", List.of(new Document()))
            .append("writeConcern", new Document("w", size()));
    return client.getDatabase("test").runCommand(mark).get("operationTime", BsonTimestamp.class);
  }

  /** Waits until every member has all writes in its data files, by a checkpoint or a flush. */
  public void settle() {
    BsonTimestamp end = awaitApplied();
    IntStream.range(0, size()).parallel().forEach(member -> flush(member, end));
  }

  private void flush(int member, BsonTimestamp end) {
    MongoDatabase admin = direct(member).getDatabase("admin");
    TestCluster.await(
        "the data files of " + name(),
        LONGEST_WAIT,
        () -> {
          admin.runCommand(new Document("fsync", 1));
          Document status = admin.runCommand(new Document("replSetGetStatus", 1));
          return status.get("lastStableRecoveryTimestamp", new BsonTimestamp()).compareTo(end) >= 0;
        });
  }

  /** Starts a member again whose process has ended. */
  public void restart(int member) throws IOException {
    members.set(member, startMember(member, process(member).port()));
  }

  @Override
  public void close() {
    directClients.values().forEach(MongoClient::close);
    if (client != null) {
      client.close();
    }
    try {
      members.forEach(ChildProcess::validate);
    } finally {
      members.forEach(ChildProcess::kill);
    }
  }
}

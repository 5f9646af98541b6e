// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.access;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCommandException;
import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.tapdb.harness.node.ChildProcess;
import io.tapdb.harness.node.JvmFlags;
import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.set.Ports;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.testkit.TestCa;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.bson.Document;

/**
 * A node or a set of real processes with options for logins and TLS, and official clients of it.
 * Closing it ends the processes and the clients.
 *
 * <p>{@link #createUsers} makes these users on {@code admin}: {@code root}, {@code ua}
 * (userAdminAnyDatabase), {@code mon} (clusterMonitor), {@code bak} (backup), {@code app}
 * (readWrite on shop) and {@code ro} (read on shop).
 */
public final class SecuredNodes implements AutoCloseable {
  /** Stands for the user where a client does not log in. */
  public static final String NOBODY = "";

  /** O and OU of the certificates of nodes. */
  public static final String MEMBERS = "OU=members,O=Shop";

  private static final String SET = "rs0";
  private static final Map<String, String> ROLES =
      Map.of(
          "ua", "'userAdminAnyDatabase'",
          "mon", "'clusterMonitor'",
          "bak", "'backup'",
          "app", "{role: 'readWrite', db: 'shop'}",
          "ro", "{role: 'read', db: 'shop'}");

  private final Path directory;
  private final List<String> jvmFlags =
      new ArrayList<>(List.of("-Xmx256m", "-XX:TieredStopAtLevel=1"));
  private final List<Integer> ports = new ArrayList<>();
  private final Map<Integer, ChildProcess> processes = new ConcurrentHashMap<>();
  private final List<MongoClient> clients = new CopyOnWriteArrayList<>();
  private final Map<String, MongoClient> shared = new ConcurrentHashMap<>();
  private final Map<String, String> variables = new HashMap<>();
  private TestCa ca;
  private boolean isSet;
  private boolean clientsUseTls;

  /** Nothing runs yet. */
  public SecuredNodes(Path directory) {
    this.directory = directory;
  }

  /** Starts a standalone node. */
  public SecuredNodes startAlone(List<String> options) throws IOException {
    start(newMember(), options);
    return this;
  }

  /** Starts and initiates a set, and waits until member 0 is its primary and the others follow. */
  public SecuredNodes startSet(int size, List<String> options) throws IOException {
    isSet = true;
    List<Document> members = new ArrayList<>();
    List<CompletableFuture<Void>> starts = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      members.add(new Document("_id", newMember()).append("host", host(i)));
    }
    for (int i = 0; i < size; i++) {
      starts.add(startSoon(i, options));
    }
    CompletableFuture.allOf(starts.toArray(CompletableFuture[]::new)).join();
    Document config =
        new Document("_id", SET)
            .append("members", members)
            .append("settings", new Document("heartbeatIntervalMillis", 200));
    direct(0, NOBODY).getDatabase("admin").runCommand(new Document("replSetInitiate", config));
    TestCluster.await("a primary", () -> primary() >= 0);
    for (int i = 0; i < size; i++) {
      awaitServing(i);
    }
    return this;
  }

  CompletableFuture<Void> startSoon(int member, List<String> options) {
    return CompletableFuture.runAsync(
        () -> {
          try {
            start(member, options);
          } catch (IOException failed) {
            throw new UncheckedIOException(failed);
          }
        },
        task -> Thread.ofPlatform().start(task));
  }

  /** Reserves a port for a node that is not started yet; returns its index. */
  public int newMember() throws IOException {
    ports.add(Ports.next());
    return ports.size() - 1;
  }

  /**
   * Starts the process of a node that is down.
   *
   * @throws IOException with its exit code and last line if it refuses to start
   */
  public void start(int member, List<String> options) throws IOException {
    Files.createDirectories(directory);
    List<String> arguments = new ArrayList<>();
    arguments.addAll(List.of("--dbpath", dataDirectory(member).toString()));
    arguments.addAll(List.of("--port", String.valueOf(port(member))));
    arguments.addAll(List.of("--oplogSize", "64", "--cacheSizeMB", "64"));
    arguments.addAll(List.of("--logpath", logFile(member).toString()));
    arguments.addAll(isSet ? List.of("--replSet", SET) : List.of());
    arguments.addAll(options);
    clientsUseTls |= options.contains("requireTLS");
    Map<String, String> environment = new HashMap<>(variables);
    environment.putAll(JvmFlags.forLauncher(jvmFlags));
    processes.put(member, NodeUnderTest.process(environment, arguments));
  }

  /** Nodes that start from now on have these variables in their environment. */
  void withVariables(Map<String, String> more) {
    variables.putAll(more);
  }

  /** Nodes that start from now on resolve names by this file only. */
  void withHosts(Path file) {
    jvmFlags.add("-Djdk.net.hosts.file=" + file);
  }

  /** Nodes that start from now on hold their whole heap at once, so it adds nothing to growth. */
  public SecuredNodes withResidentHeap() {
    jvmFlags.addAll(List.of("-Xms256m", "-XX:+AlwaysPreTouch"));
    return this;
  }

  /** Shuts a node down, starts it with these options and waits until it serves. */
  public void restart(int member, List<String> options) throws IOException {
    process(member).close();
    start(member, options);
    awaitServing(member);
  }

  /** Waits until a node is primary or secondary. */
  public void awaitServing(int member) {
    TestCluster.await(
        "member " + member + " to serve",
        () -> {
          Document hello = hello(member);
          return hello.getBoolean("isWritablePrimary", false)
              || hello.getBoolean("secondary", false);
        });
  }

  /** Creates {@code root}, as the localhost exception allows, and then the other users. */
  public SecuredNodes createUsers() {
    createUser(NOBODY, "root", "'root'");
    ROLES.forEach((user, role) -> createUser("root", user, role));
    return this;
  }

  private void createUser(String by, String user, String role) {
    Document command =
        Document.parse("{createUser: '" + user + "', roles: [" + role + "]}")
            .append("pwd", password(user))
            .append("writeConcern", new Document("w", isSet ? processes.size() : 1));
    direct(primary(), by).getDatabase("admin").runCommand(command);
  }

  public static String password(String user) {
    return "secret-of-" + user;
  }

  /** Writes a key file that only its owner can read, or replaces it, and returns its path. */
  public String keyFile(String name, String... keys) throws IOException {
    Path file = Files.createDirectories(directory).resolve(name);
    Files.writeString(file, keys.length == 1 ? keys[0] : "- " + String.join("\n- ", keys));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    return file.toString();
  }

  /** The CA that the nodes and the clients of this class trust. */
  public TestCa ca() throws IOException {
    if (ca == null) {
      ca = TestCa.create(directory.resolve("tls"), "ca");
      ca.issue("node", "CN=node," + MEMBERS);
    }
    return ca;
  }

  /**
   * The options for TLS with the certificate in node.pem of {@link #ca()}, in which clients need no
   * certificates, followed by more. With {@code requireTLS} the clients of this class use it.
   */
  public List<String> tlsOptions(String mode, String... more) throws IOException {
    Path caCertificates = ca().file();
    List<String> options = new ArrayList<>(List.of("--tlsMode", mode));
    options.addAll(List.of("--tlsCAFile", caCertificates.toString()));
    options.addAll(
        List.of("--tlsCertificateKeyFile", caCertificates.resolveSibling("node.pem").toString()));
    options.add("--tlsAllowConnectionsWithoutCertificates");
    options.addAll(List.of(more));
    return options;
  }

  /** The client of the whole set, or of the only node, for a user or {@link #NOBODY}. */
  public MongoClient client(String user) {
    return shared.computeIfAbsent(uri(user), this::connect);
  }

  /** The client of one node, whatever its state. */
  public MongoClient direct(int member, String user) {
    String uri = "mongodb://" + login(user) + host(member) + "/?directConnection=true";
    return shared.computeIfAbsent(uri, this::connect);
  }

  /** The URI of {@link #client}; further options begin with an ampersand. */
  public String uri(String user) {
    String hosts = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    return "mongodb://"
        + login(user)
        + hosts
        + (isSet ? "/?replicaSet=" + SET : "/?directConnection=true");
  }

  private static String login(String user) {
    return user.equals(NOBODY) ? "" : user + ":" + password(user) + "@";
  }

  /** A new client for any URI. */
  public MongoClient connect(String uri) {
    try {
      return connect(uri, clientsUseTls ? ca().clientContext(null) : null);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** A new client with this context for TLS, or without TLS if it is null. */
  public MongoClient connect(String uri, SSLContext tls) {
    MongoClientSettings settings =
        MongoClientSettings.builder()
            .applyToServerSettings(each -> each.minHeartbeatFrequency(20, TimeUnit.MILLISECONDS))
            .applyConnectionString(new ConnectionString(uri))
            .applyToSslSettings(each -> each.enabled(tls != null).context(tls))
            .build();
    MongoClient client = MongoClients.create(settings);
    clients.add(client);
    return client;
  }

  /** Runs a command, written as JSON. */
  public static Document run(MongoClient client, String database, String command) {
    return client.getDatabase(database).runCommand(Document.parse(command));
  }

  /** The error code with which the node refuses something, also a login; 0 if it does not. */
  public static int code(Runnable action) {
    try {
      action.run();
      return 0;
    } catch (MongoException refused) {
      return refused.getCause() instanceof MongoCommandException login
          ? login.getCode()
          : refused.getCode();
    }
  }

  /** A node's reply to {@code hello}; empty if it is down. */
  public Document hello(int member) {
    try {
      boolean runs = processes.containsKey(member) && process(member).isAlive();
      return runs ? run(direct(member, NOBODY), "admin", "{hello: 1}") : new Document();
    } catch (MongoException silent) {
      return new Document();
    }
  }

  /** The index of the node that takes writes, or -1. */
  public int primary() {
    return IntStream.range(0, ports.size())
        .filter(member -> hello(member).getBoolean("isWritablePrimary", false))
        .findFirst()
        .orElse(-1);
  }

  public int port(int member) {
    return ports.get(member);
  }

  public String host(int member) {
    return "127.0.0.1:" + port(member);
  }

  public ChildProcess process(int member) {
    return processes.get(member);
  }

  public Path dataDirectory(int member) {
    return directory.resolve("m" + member);
  }

  Path logFile(int member) {
    return directory.resolve("m" + member + ".log");
  }

  /** The log of a node, across all its starts. */
  public String log(int member) {
    try {
      return new String(Files.readAllBytes(logFile(member)), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Waits for a line of the log with this text, and returns the first. */
  public String awaitLog(int member, String text) {
    TestCluster.await("'" + text + "' in the log", () -> log(member).contains(text));
    return log(member).lines().filter(line -> line.contains(text)).findFirst().orElseThrow();
  }

  @Override
  public void close() {
    try {
      processes.keySet().stream().filter(each -> process(each).isAlive()).forEach(this::validate);
    } finally {
      clients.forEach(MongoClient::close);
      processes.values().forEach(ChildProcess::kill);
    }
  }

  /** A node that cannot be read, or does not let {@code root} in, passes. */
  private void validate(int member) {
    String uri = "mongodb://" + login("root") + host(member) + "/?directConnection=true";
    Document reply;
    try {
      reply = run(connect(uri + "&serverSelectionTimeoutMS=2000"), "admin", "{validateAll: 1}");
    } catch (MongoException unreadable) {
      return;
    }
    if (!reply.getBoolean("valid")) {
      throw new AssertionError("the test leaves damaged collections: " + reply.toJson());
    }
  }
}

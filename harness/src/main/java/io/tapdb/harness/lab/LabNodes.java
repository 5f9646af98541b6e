// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.lab;

import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCredential;
import com.mongodb.MongoException;
import com.mongodb.ServerAddress;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.connection.ClusterConnectionMode;
import io.tapdb.harness.set.SetAccess;
import io.tapdb.harness.set.Waiting;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bson.Document;

/**
 * A lab with up to one server on each of three hosts, with TLS and authentication. Their clients
 * are MongoDB's driver, and come in through the doors.
 */
public final class LabNodes implements AutoCloseable {
  private static final int HOSTS = 3;
  private static final String USER = "lab";
  private static final int MEMORY_MEGABYTES = 2048;
  private static final Duration LONGEST_SETUP = Duration.ofMinutes(4);
  private static final Duration LOOK = Duration.ofMillis(200);

  private final Installation installation;
  private final Path ca;
  private final SetAccess access;
  private final SSLContext trust;
  private final Lab lab;
  private final Map<Integer, Process> servers = new ConcurrentHashMap<>();
  private final Map<Integer, MongoClient> users = new ConcurrentHashMap<>();
  private final Map<Integer, MongoClient> strangers = new ConcurrentHashMap<>();

  /**
   * Makes the lab, and starts no server yet.
   *
   * @param certificate from that CA, with its key, for all of {@link #addresses}
   */
  public LabNodes(Installation installation, Path directory, Path ca, Path certificate)
      throws IOException {
    this.installation = installation;
    this.ca = ca;
    this.access = SetAccess.withLogins(directory).withTls(ca, certificate);
    this.trust = trusting(ca);
    this.lab = new Lab(directory, HOSTS);
  }

  /** The addresses at which servers are reached. */
  public static String[] addresses() {
    return Stream.concat(
            Stream.of("127.0.0.1"), IntStream.rangeClosed(1, HOSTS).mapToObj(Lab::address))
        .toArray(String[]::new);
  }

  private static SSLContext trusting(Path ca) throws IOException {
    try (InputStream pem = Files.newInputStream(ca)) {
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, null);
      store.setCertificateEntry(
          "authority", CertificateFactory.getInstance("X.509").generateCertificate(pem));
      TrustManagerFactory trusted = TrustManagerFactory.getInstance("PKIX");
      trusted.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trusted.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException failed) {
      throw new IOException(failed);
    }
  }

  public Lab lab() {
    return lab;
  }

  /** The name of a server for other hosts. */
  public static String name(int host) {
    return Lab.address(host) + ":" + Lab.PORT;
  }

  /** Starts a server, and does not wait for it. Each parameter has the form {@code NAME=VALUE}. */
  public void start(int host, String set, String... parameters) throws IOException {
    List<String> command = new ArrayList<>(installation.server(MEMORY_MEGABYTES));
    command.addAll(access.options());
    command.add("--dbpath=" + Files.createDirectory(lab.directory().resolve("data" + host)));
    command.add("--bind_ip=127.0.0.1," + Lab.address(host));
    command.addAll(List.of("--port=" + Lab.PORT, "--replSet=" + set, "--oplogSize=990"));
    Stream.of(parameters).forEach(each -> command.addAll(List.of("--setParameter", each)));
    servers.put(host, lab.start(host, "host " + host, command));
  }

  /** Starts a server of TapDB whose links log in at the other sets of this lab. */
  public void startLinked(int host, String set, String... parameters) throws IOException {
    List<String> all = new ArrayList<>(List.of(parameters));
    all.add("clusterReplicationExecutionUsername=" + USER);
    all.add("clusterReplicationExecutionPassword=" + access.password());
    start(host, set, all.toArray(String[]::new));
  }

  /** Starts a tool on a host that backs up the server of another. */
  public Process startBackup(int host, int server) {
    Path place = lab.directory().resolve("backup");
    return lab.start(
        host, "backup", installation.backup(name(server), USER, access.password(), ca, place));
  }

  /** The entry of a host in a set's configuration. */
  public static Document member(int host) {
    return new Document("_id", host).append("host", name(host));
  }

  /** Makes a set of started servers, and waits until all have its user. The first is primary. */
  public void form(String set, Document settings, Document... members) {
    List<Integer> hosts = Stream.of(members).map(each -> each.getInteger("_id")).toList();
    int first = hosts.getFirst();
    hosts.forEach(this::awaitStarted);
    Document config =
        new Document("_id", set).append("members", List.of(members)).append("settings", settings);
    // on a busy machine, the first heartbeat may come too late
    Document initiate = new Document("replSetInitiate", config);
    await(
        first,
        "to initiate",
        () -> hello(first).containsKey("setName") || anonymous(first, initiate) != null);
    await(first, "to be primary", () -> isPrimary(first));
    Document user =
        new Document("createUser", USER)
            .append("pwd", access.password())
            .append("roles", List.of("root"));
    anonymous(first, user);
    for (int host : hosts) {
      await(host, "to serve", () -> host == first || isSecondary(host));
      await(host, "to know the user", () -> admin(host, new Document("ping", 1)) != null);
    }
  }

  /** Adds a started server to the set of a primary, without a vote. */
  public void add(int primary, int host) {
    Document config =
        admin(primary, new Document("replSetGetConfig", 1)).get("config", Document.class);
    config.put("version", config.get("version", Number.class).intValue() + 1);
    config
        .getList("members", Document.class)
        .add(member(host).append("priority", 0).append("votes", 0));
    Document reconfigure = new Document("replSetReconfig", config);
    await(primary, "to add a member", () -> admin(primary, reconfigure) != null);
  }

  public void awaitStarted(int host) {
    await(host, "to start", () -> hello(host) != null);
  }

  /** Waits for something that a server is about to do, and fails with its log. */
  public void await(int host, String what, BooleanSupplier condition) {
    Process server = Objects.requireNonNull(servers.get(host), "a started server");
    AtomicReference<MongoException> last = new AtomicReference<>();
    BooleanSupplier isOver =
        () -> {
          try {
            return !server.isAlive() || condition.getAsBoolean();
          } catch (MongoException notYet) {
            last.set(notYet);
            return false;
          }
        };
    if (!Waiting.holdsWithin(LONGEST_SETUP, LOOK, isOver) || !server.isAlive()) {
      throw new IllegalStateException(
          "host " + host + " has failed " + what + ":\n" + lab.lastWords("host " + host),
          last.get());
    }
  }

  public boolean isPrimary(int host) {
    return hello(host).getBoolean("isWritablePrimary", false);
  }

  public boolean isSecondary(int host) {
    return hello(host).getBoolean("secondary", false);
  }

  /** Rises with each election. */
  public long term(int host) {
    return admin(host, new Document("replSetGetStatus", 1)).get("term", Number.class).longValue();
  }

  private Document hello(int host) {
    return anonymous(host, new Document("hello", 1));
  }

  public Document admin(int host, Document command) {
    return client(host).getDatabase("admin").runCommand(command);
  }

  /** A client of one server that may do everything; the caller does not close it. */
  public MongoClient client(int host) {
    MongoCredential user =
        MongoCredential.createCredential(USER, "admin", access.password().toCharArray());
    return users.computeIfAbsent(
        host, unused -> MongoClients.create(settings(host).credential(user).build()));
  }

  private Document anonymous(int host, Document command) {
    return strangers
        .computeIfAbsent(host, unused -> MongoClients.create(settings(host).build()))
        .getDatabase("admin")
        .runCommand(command);
  }

  private MongoClientSettings.Builder settings(int host) {
    return MongoClientSettings.builder()
        .writeConcern(WriteConcern.W1)
        .applyToSslSettings(tls -> tls.enabled(true).context(trust))
        .applyToSocketSettings(socket -> socket.readTimeout(2, TimeUnit.MINUTES))
        .applyToClusterSettings(
            cluster ->
                cluster
                    .hosts(List.of(new ServerAddress("127.0.0.1", lab.door(host))))
                    .mode(ClusterConnectionMode.SINGLE)
                    .serverSelectionTimeout(10, TimeUnit.SECONDS));
  }

  @Override
  public void close() {
    try (lab) {
      users.values().forEach(MongoClient::close);
      strangers.values().forEach(MongoClient::close);
    }
  }
}

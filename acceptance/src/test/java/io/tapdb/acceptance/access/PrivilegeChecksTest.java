// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.access;

import static io.tapdb.acceptance.access.SecuredNodes.NOBODY;
import static io.tapdb.acceptance.access.SecuredNodes.code;
import static io.tapdb.acceptance.access.SecuredNodes.run;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoChangeStreamCursor;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.model.changestream.ChangeStreamDocument;
import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCommandException;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: users can do what their roles allow and no more, and logs show logins but no secrets.
 * Method: the official driver, and TapDB's over gRPC, on a real set of one with {@code --auth}.
 */
@Tag("full")
class PrivilegeChecksTest {
  private static final String FIND = "{find: 'items'}";
  private static final String INSERT = "{insert: 'items', documents: [{}]}";
  private static final String LOOKUP =
      "{aggregate: 'items', cursor: {}, pipeline: [{$lookup: {from: {db: 'stock', coll: 'parts'},"
          + " localField: 'a', foreignField: 'b', as: 'c'}}]}";

  @TempDir private static Path directory;

  private static SecuredNodes nodes;

  @BeforeAll
  static void start() throws IOException {
    nodes = new SecuredNodes(directory);
    List<String> options = new ArrayList<>(List.of("--auth", "--auditDestination", "file"));
    options.addAll(List.of("--auditPath", audit().toString()));
    options.addAll(List.of("--auditFilter", "{atype: 'authenticate'}"));
    nodes.startSet(1, options).createUsers();
    run(nodes.client("root"), "shop", "{insert: 'items', documents: [{}, {}, {}, {}]}");
    run(nodes.client("root"), "shop", "{insert: 'orders', documents: [{}]}");
    run(nodes.client("root"), "stock", "{insert: 'parts', documents: [{}]}");
  }

  @AfterAll
  static void stop() {
    nodes.close();
  }

  private static Path audit() {
    return directory.resolve("audit.json");
  }

  private static int wire(String user, String database, String command) {
    return code(() -> run(nodes.client(user), database, command));
  }

  private static int grpc(String user, String database, String command) {
    String login = user + ":" + SecuredNodes.password(user) + "@";
    try (TapClient client = TapClient.connect("tapdb://" + login + nodes.host(0))) {
      client.database(database).runCommand(Document.parse(command));
      return 0;
    } catch (TapCommandException refused) {
      return refused.code();
    }
  }

  private static void expectOnBoth(int code, String user, String database, String command) {
    assertThat(wire(user, database, command)).as("wire: %s", command).isEqualTo(code);
    assertThat(grpc(user, database, command)).as("gRPC: %s", command).isEqualTo(code);
  }

  private static MongoCollection<Document> items(String user) {
    return nodes.client(user).getDatabase("shop").getCollection("items");
  }

  @Test
  void check05NobodyMayGreetButNotRead() {
    assertThat(wire(NOBODY, "admin", "{ping: 1}")).isZero();
    assertThat(wire(NOBODY, "admin", "{hello: 1}")).isZero();
    assertThat(wire(NOBODY, "shop", FIND)).isEqualTo(13);
  }

  @Test
  void check06AnApplicationUsesItsDatabaseOnly() {
    expectOnBoth(0, "app", "shop", INSERT);
    expectOnBoth(0, "app", "shop", FIND);
    expectOnBoth(13, "app", "stock", "{find: 'parts'}");
  }

  @Test
  void check07AReaderNeitherWritesNorJoinsAnotherDatabase() {
    expectOnBoth(0, "ro", "shop", FIND);
    expectOnBoth(13, "ro", "shop", INSERT);
    expectOnBoth(13, "ro", "shop", LOOKUP);
  }

  @Test
  void check19ACursorIsReadByItsOwnerOnly() {
    MongoClient app = nodes.client("app");
    try (ClientSession session = app.startSession()) {
      Document first =
          app.getDatabase("shop")
              .runCommand(session, Document.parse("{find: 'items', batchSize: 1}"));
      Document more =
          new Document("getMore", first.get("cursor", Document.class).getLong("id"))
              .append("collection", "items");
      assertThat(code(() -> nodes.client("ro").getDatabase("shop").runCommand(more))).isEqualTo(13);
      assertThat(code(() -> app.getDatabase("shop").runCommand(session, more))).isZero();
    }
  }

  @Test
  void check20AUserKillsItsOwnSessionsOnly() {
    try (MongoCursor<Document> cursor = items("app").find().batchSize(2).cursor()) {
      cursor.next();
      cursor.next();
      assertThat(wire("ro", "admin", "{killSessions: []}")).isZero();
      assertThat(cursor.next()).containsKey("_id");
    }
    assertThat(wire("ro", "admin", "{killAllSessions: []}")).isEqualTo(13);
  }

  @Test
  void check21AMonitorSeesTheNodeButNoData() {
    assertThat(wire("mon", "admin", "{serverStatus: 1}")).isZero();
    assertThat(wire("mon", "admin", "{replSetGetStatus: 1}")).isZero();
    assertThat(wire("mon", "shop", FIND)).isEqualTo(13);
    assertThat(wire("mon", "admin", "{shutdown: 1}")).isEqualTo(13);
  }

  @Test
  void check22AReaderListsItsDatabase() {
    assertThat(nodes.client("ro").listDatabaseNames()).containsExactly("shop");
    assertThat(wire("ro", "admin", "{listDatabases: 1, authorizedDatabases: false}")).isEqualTo(13);
  }

  @Test
  void check23ARoleForOneCollectionListsThatOne() {
    run(
        nodes.client("ua"),
        "admin",
        "{createRole: 'orders', roles: [],"
            + " privileges: [{resource: {db: 'shop', collection: 'orders'}, actions: ['find']}]}");
    createUser("clerk", "'orders'");
    assertThat(wire("clerk", "shop", "{listCollections: 1}")).isEqualTo(13);
    assertThat(
            nodes
                .client("clerk")
                .getDatabase("shop")
                .listCollectionNames()
                .authorizedCollections(true))
        .containsExactly("orders");
  }

  private static void createUser(String name, String role) {
    String password = SecuredNodes.password(name);
    run(
        nodes.client("ua"),
        "admin",
        "{createUser: '" + name + "', pwd: '" + password + "', roles: [" + role + "]}");
  }

  @Test
  void check24AReaderWatchesItsDatabaseButNotTheSet() {
    try (MongoChangeStreamCursor<ChangeStreamDocument<Document>> stream =
        nodes.client("ro").getDatabase("shop").watch().cursor()) {
      items("app").insertOne(new Document("watched", true));
      assertThat(stream.next().getFullDocument()).containsEntry("watched", true);
    }
    assertThat(code(() -> nodes.client("ro").watch().cursor().close())).isEqualTo(13);
  }

  @Test
  void check38TheAuditLogHasTheLoginsThatItsFilterAsksFor() throws IOException {
    run(nodes.client("root"), "admin", "{logRotate: 'audit'}");
    String uri = "mongodb://bak:%s@" + nodes.host(0) + "/?directConnection=true";
    try (MongoClient good = nodes.connect(uri.formatted(SecuredNodes.password("bak")));
        MongoClient bad = nodes.connect(uri.formatted("wrong"))) {
      run(good, "shop", FIND);
      assertThat(code(() -> run(bad, "shop", FIND))).isEqualTo(18);
    }
    List<Document> events = Files.readAllLines(audit()).stream().map(Document::parse).toList();
    assertThat(events).extracting(each -> each.getInteger("result")).containsExactly(0, 18);
    assertThat(events)
        .extracting(each -> each.get("param"))
        .containsOnly(Document.parse("{user: 'bak', db: 'admin', mechanism: 'SCRAM-SHA-256'}"));
    assertThat(events.getFirst().get("local"))
        .isEqualTo(new Document("ip", "127.0.0.1").append("port", nodes.port(0)));
  }

  @Test
  void check39NoPasswordOrPayloadIsShown() throws IOException {
    MongoClient root = nodes.client("root");
    run(root, "admin", "{profile: 2, slowms: 0}");
    createUser("new", "");
    assertThat(wire("new", "admin", "{connectionStatus: 1}")).isZero();
    assertThat(grpc("new", "admin", "{connectionStatus: 1}")).isZero();
    run(root, "admin", "{updateUser: 'new', pwd: 'secret-of-later'}");
    run(root, "admin", "{profile: 0, slowms: 100}");
    TestCluster.await("the profile", () -> profile().contains("updateUser"));
    String shown =
        String.join(
            "\n",
            nodes.log(0),
            profile(),
            Files.readString(audit()),
            run(root, "admin", "{getLog: 'global'}").toJson(),
            run(root, "admin", "{getCmdLineOpts: 1}").toJson());
    assertThat(shown)
        .contains("createUser", "saslContinue", "\"payload\": \"###\"")
        .doesNotContain("secret-of-", "storedKey")
        .doesNotContainPattern("payload\\\\?\": \\{");
  }

  private static String profile() {
    MongoCollection<Document> profile =
        nodes.client("root").getDatabase("admin").getCollection("system.profile");
    return profile.find().map(Document::toJson).into(new ArrayList<>()).toString();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.security;

import static io.tapdb.server.config.SecuritySetting.CA_FILE;
import static io.tapdb.server.config.SecuritySetting.CERTIFICATE_FILE;
import static io.tapdb.server.config.SecuritySetting.KEY_FILE;
import static io.tapdb.server.config.SecuritySetting.TLS_MODE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.election.config.HostPort;
import io.tapdb.links.feed.FeedMessage;
import io.tapdb.links.feed.FeedPosition;
import io.tapdb.links.feed.FeedRequest;
import io.tapdb.links.feed.FeedStart;
import io.tapdb.links.feed.FeedSubject;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.peer.OtherSets;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.slow.Secrets;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import io.tapdb.server.config.SecurityOptions;
import io.tapdb.server.peer.LinkNetwork;
import io.tapdb.server.peer.PeerNetwork;
import io.tapdb.testkit.Eventually;
import io.tapdb.testkit.TestCa;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: a link reads what the user of its stored credential may read, and nothing else. Method: an
 * origin with TLS and access control in this process, and the real adapter of a target.
 */
class LinkLoginsTest {
  private static final String PASSWORD = "s3cret-of-the-link";
  private static final String SUBJECT = "CN=link,O=Branch";
  private static final Doc LOG = Json.parse("{getLog: 'global'}");

  @TempDir static Path directory;
  private static final List<Throwable> FAULTS = new CopyOnWriteArrayList<>();
  private static TestCa ca;
  private static RunningServer origin;
  private static NodeSecurity target;
  private static PeerNetwork network;
  private static LinkNetwork otherSets;

  @BeforeAll
  static void start() throws IOException {
    ca = TestCa.create(directory, "ca");
    origin =
        RunningServer.start(
            directory,
            Map.of("clusterReplicationExecutionPassword", PASSWORD),
            Map.of(
                TLS_MODE, "requireTLS",
                CERTIFICATE_FILE, ca.issue("a", "CN=a,O=Shop").file().toString(),
                CA_FILE, ca.file().toString(),
                KEY_FILE, secret("keys", "theKeyOfTheSet")));
    for (String user : List.of("reader", "revoked", "renewed")) {
      ok("shop", "{createUser: '" + user + "', pwd: '" + PASSWORD + "', roles: ['read']}");
    }
    ok("$external", "{createUser: '" + SUBJECT + "', roles: [{role: 'backup', db: 'admin'}]}");
    ok("shop", "{insert: 'c', documents: [{_id: 1}]}");
    ok("vault", "{insert: 'c', documents: [{_id: 1}]}");
    Map<String, String> parameters = Map.of("linkCredentialsFile", credentials());
    target = new NodeSecurity(new SecurityOptions(Map.of()), parameters, event -> {});
    network = new PeerNetwork(() -> 0, FAULTS::add, target, List.of(), event -> {});
    otherSets = network.otherSets(target::wayOf, (bytes, isCharged) -> {});
  }

  private static String credentials() throws IOException {
    String tls =
        "tlsCAFile: '"
            + ca.file()
            + "', tlsCertificateKeyFile: '"
            + ca.issue("link", SUBJECT).file()
            + "'}";
    String user = "authSource: 'shop', password: '" + PASSWORD + "', " + tls;
    return secret(
        "credentials.json",
        ("{reader: {user: 'reader', " + user + ", revoked: {user: 'revoked', " + user)
            + (", renewed: {user: 'renewed', " + user)
            + (", wrong: {user: 'reader', " + user.replace(PASSWORD, "other"))
            + (", certificate: {authSource: '$external', " + tls + ", nobody: {" + tls + "}"));
  }

  private static String secret(String name, String content) throws IOException {
    Path file = Files.writeString(directory.resolve(name), content);
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"))
        .toString();
  }

  @AfterAll
  static void stop() throws IOException {
    otherSets.close();
    network.close();
    origin.close();
    assertThat(FAULTS).isEmpty();
  }

  private static Doc ok(String database, String json) {
    Connection connection = new Connection(1, "127.0.0.1:1");
    connection.identity(Identity.MEMBER);
    CompletableFuture<Doc> answer = new CompletableFuture<>();
    byte[] command = Json.parse(json).toByteArray();
    origin.node().dispatcher().dispatch(connection, database, command, answer::complete);
    Doc reply = answer.orTimeout(60, TimeUnit.SECONDS).join();
    assertThat(reply.get("ok").float64()).as("%s", reply).isEqualTo(1);
    return reply;
  }

  private static Doc call(String credential, Doc command) {
    return call(new OtherSets.Route(credential, Optional.empty()), command);
  }

  private static Doc call(OtherSets.Route route, Doc command) {
    CompletableFuture<Doc> answer = new CompletableFuture<>();
    otherSets
        .by(route)
        .call(
            new HostPort("127.0.0.1", origin.port()),
            command,
            60_000,
            new Peers.ReplyListener() {
              @Override
              public void replied(Doc reply) {
                answer.complete(reply);
              }

              @Override
              public void failed(String reason) {
                answer.complete(new DocWriter().put("code", 0).put("errmsg", reason).build());
              }
            });
    return answer.join();
  }

  private static Doc feed(String credential, String database, FeedPosition position) {
    FeedSubject subject =
        FeedSubject.OneCollection.mirror(new Namespace(database, "c"), Doc.EMPTY, FeedStart.ALL);
    return call(credential, FeedRequest.of(subject, position).toDoc());
  }

  private static Doc feed(String credential, String database) {
    return feed(credential, database, FeedPosition.BEGINNING);
  }

  private static void assertRefused(Doc reply, int code, String why) {
    assertThat(reply.get("errmsg").toString()).contains(why).doesNotContain(PASSWORD);
    assertThat(reply.get("code").int32()).isEqualTo(code);
  }

  @Test
  void readsWithAPasswordOrACertificate() {
    assertThat(FeedMessage.parse(feed("reader", "shop")).range().count()).isOne();
    assertThat(FeedMessage.parse(feed("certificate", "vault")).range().count()).isOne();
    assertThat(call("reader", Json.parse("{count: 'c', $db: 'shop'}")).get("n")).hasToString("1");
  }

  @Test
  void readsNothingElseByNameOrByUuidAndIsNoMember() {
    FeedPosition inVault = FeedMessage.parse(feed("certificate", "vault")).position();

    assertRefused(feed("reader", "vault"), 13, "lacks the action find on vault.c");
    assertRefused(feed("reader", "shop", inVault.again()), 13, "find on vault.c");
    ok("vault", "{insert: 'c', documents: [{_id: 2}]}");
    ok("vault", "{drop: 'c'}");
    assertRefused(feed("reader", "shop", inVault), 13, "find on vault.c");
    ok("vault", "{insert: 'c', documents: [{_id: 1}]}");
    assertRefused(call("reader", Json.parse("{_feedHold: {}}")), 13, "internal");
    assertRefused(call("reader", LOG), 13, "getLog");
  }

  @Test
  void clonesAndJobsLogInWithStoredCredentials(@TempDir Path data) throws IOException {
    String from = "from: 'tapdb://127.0.0.1:" + origin.port() + "/shop.c?credential=";
    String clone = "{cloneCollection: 'copy.c', drop: true, " + from;
    String job = "{insert: 'jobs', documents: [{_id: 'j', at: '0:00', enabled: false, run: ";
    try (RunningServer copy =
            RunningServer.start(data, Map.of("linkCredentialsFile", credentials()));
        RawClient client = copy.client()) {
      assertThat(client.run("admin", Json.parse(clone + "reader'}")).get("documents"))
          .hasToString("1");
      client.run("config", Json.parse(job + clone + "certificate'}}]}"));
      assertThat(client.run("admin", Json.parse("{runJob: 'j'}")).get("documents"))
          .hasToString("1");
      String vault = clone.replace("shop.c", "vault.c") + "reader'}";
      assertRefused(client.run("admin", Json.parse(vault)), 13, "find on vault.c");
      assertRefused(client.run("admin", Json.parse(clone + "wrong'}")), 18, "cannot log in");
    }
  }

  @Test
  void mirrorsAndSourcesLogInAndKeepThePasswordOutOfDataReportsAndLogs(@TempDir Path data)
      throws IOException {
    String from = "'tapdb://127.0.0.1:" + origin.port() + "/shop.c?credential=reader'";
    Map<String, String> parameters =
        Map.of(
            "linkCredentialsFile",
            credentials(),
            "clusterReplicationExecutionPassword",
            PASSWORD,
            "slowOpThresholdMs",
            "0");
    try (RunningServer copy = RunningServer.start(data, parameters);
        RawClient client = copy.client()) {
      client.ok("{create: 'm', mirror: " + from + "}");
      client.ok("{create: 's', sources: [" + from + "]}");
      for (String target : List.of("m", "s")) {
        // replies when the link has made a whole pass
        Doc compare = Json.parse("{startReplication: 'test." + target + "', compare: true}");
        assertThat(client.run("admin", compare).has("differed")).isTrue();
        assertThat(client.ok("{count: '" + target + "'}").get("n")).hasToString("1");
      }

      assertThat(client.ok("{listCollections: 1}").toString())
          .contains("credential=reader")
          .doesNotContain(PASSWORD);
      for (Doc shown :
          List.of(
              client.run("admin", Json.parse("{replicationReport: 1, dot: true}")),
              client.run("config", Json.parse("{find: 'links'}")),
              client.run("admin", Json.parse("{serverStatus: 1}")),
              client.ok("{collStats: 'm'}"),
              ok("config", "{find: 'feeds'}"))) {
        assertThat(shown.toString()).doesNotContain("errmsg", PASSWORD);
      }
    }
    assertThat(Files.readString(directory.resolve("log"))).doesNotContain(PASSWORD);
    // the store is compressed, but what it holds is also in the oplog, which is not
    assertThat(filesWith("credential=reader", data.resolve("data"))).isNotEmpty();
    assertThat(filesWith(PASSWORD, data)).isEmpty();
  }

  private static List<Path> filesWith(String text, Path root) throws IOException {
    List<Path> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, ISO_8859_1).contains(text)) {
          found.add(file);
        }
      }
    }
    return found;
  }

  @Test
  void saysWhyALoginIsOfNoUse() {
    assertRefused(feed("wrong", "shop"), 18, "cannot log in with reader@shop");
    assertRefused(feed("unknown", "shop"), 18, "no credential 'unknown'");
    assertRefused(feed("nobody", "shop"), 13, "a login is required");
  }

  @Test
  void aPlainConnectionToAnOriginWithTlsFailsInOneLine() {
    Doc failure = call(new OtherSets.Route("reader", Optional.of(false)), LOG);
    assertThat(failure.get("errmsg").string()).contains("it may require TLS").hasLineCount(1);
  }

  @Test
  void aRevokedRightCountsFromTheNextRound() {
    assertThat(feed("revoked", "shop").has("errmsg")).isFalse();
    ok("shop", "{revokeRolesFromUser: 'revoked', roles: ['read']}");
    assertRefused(feed("revoked", "shop"), 13, "lacks the action find");
  }

  @Test
  void aUserThatIsCreatedAgainLogsInAgain() {
    assertThat(feed("renewed", "shop").has("errmsg")).isFalse();
    ok("shop", "{dropUser: 'renewed'}");
    ok("shop", "{createUser: 'renewed', pwd: '" + PASSWORD + "', roles: ['read']}");
    Eventually.until("a new login", () -> !feed("renewed", "shop").has("errmsg"));
  }

  @Test
  void thePasswordIsShownNowhere() throws IOException {
    ok("admin", "{setParameter: 1, slowOpThresholdMs: 0}");
    Doc set =
        ok("admin", "{setParameter: 1, clusterReplicationExecutionPassword: '" + PASSWORD + "'}");

    assertThat(set + " " + ok("admin", "{getParameter: '*'}") + ok("admin", "{getCmdLineOpts: 1}"))
        .contains("clusterReplicationExecutionPassword")
        .doesNotContain(PASSWORD);
    assertThat(Files.readString(directory.resolve("log"))).doesNotContain(PASSWORD);
    assertThat(Secrets.mask(List.of("--setParameter", "aPassword=" + PASSWORD)))
        .containsExactly("--setParameter", "aPassword=###");
  }

  @Test
  void aDamagedOrOpenFileIsRefusedWithoutItsContent() throws IOException {
    for (String content :
        List.of("{a: {password: SECRET}}", "{a: {password: 'SECRET'}}", "{a: 'SECRET'}")) {
      Path file = Path.of(secret("damaged.json", content));
      assertThatThrownBy(() -> CredentialsFile.read(file)).hasMessageNotContaining("SECRET");
    }
    Path open = Path.of(secret("open.json", "{}"));
    Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rw-r--r--"));
    assertThatThrownBy(() -> CredentialsFile.read(open)).hasMessageContaining("chmod 600");
  }
}

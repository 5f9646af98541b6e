// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.security;

import static io.tapdb.server.config.SecuritySetting.AUTH;
import static io.tapdb.server.config.SecuritySetting.CA_FILE;
import static io.tapdb.server.config.SecuritySetting.CERTIFICATE_FILE;
import static io.tapdb.server.config.SecuritySetting.CLUSTER_AUTH_MODE;
import static io.tapdb.server.config.SecuritySetting.KEY_FILE;
import static io.tapdb.server.config.SecuritySetting.TLS_MODE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.ReplySink;
import io.tapdb.server.RunningServer;
import io.tapdb.server.config.SecurityOptions;
import io.tapdb.server.config.SecuritySetting;
import io.tapdb.server.config.ServerOptions;
import io.tapdb.server.log.ServerLog;
import io.tapdb.server.process.NodeProcess;
import io.tapdb.testkit.Eventually;
import io.tapdb.testkit.TestCa;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: members connect in every mode and through every change of it, and to nobody else. Method:
 * nodes in this process, with their real ports; commands are given to their dispatchers.
 */
@Tag("full")
class MemberLoginsTest {
  @TempDir Path directory;
  private final Map<String, NodeProcess> nodes = new HashMap<>();
  private TestCa ca;

  @BeforeEach
  void makeCa() throws IOException {
    ca = TestCa.create(directory, "ca");
  }

  @AfterEach
  void stop() throws IOException {
    for (NodeProcess each : nodes.values()) {
      ok(each, "{setParameter: 1, shutdownTimeoutMillisForSignaledShutdown: 0}");
      RunningServer.close(each);
    }
  }

  private NodeProcess start(String name, Map<SecuritySetting, String> security) throws IOException {
    NodeProcess before = nodes.remove(name);
    if (before != null) {
      before.close();
    }
    Path log = directory.resolve(name + ".log");
    ServerOptions options =
        new ServerOptions(
            "rs0",
            directory.resolve(name),
            before == null ? 0 : before.port(),
            ServerOptions.DEFAULT_BIND_ADDRESS,
            64,
            0,
            16,
            ServerOptions.ROCKSDB,
            log,
            Map.of(),
            new SecurityOptions(security));
    nodes.put(name, NodeProcess.start(options, List.of(), ServerLog.open(log)));
    return nodes.get(name);
  }

  private String keyFile() throws IOException {
    Path file = Files.writeString(directory.resolve("keys"), "theKeyOfTheSet");
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"))
        .toString();
  }

  private Map<SecuritySetting, String> tls(String subject, String mode, String login)
      throws IOException {
    return Map.of(
        TLS_MODE, mode,
        CERTIFICATE_FILE, ca.issue(subject, subject).file().toString(),
        CA_FILE, ca.file().toString(),
        CLUSTER_AUTH_MODE, login,
        KEY_FILE, keyFile());
  }

  private static Doc run(NodeProcess node, String database, String json) {
    Connection connection = new Connection(1, "127.0.0.1:1");
    connection.identity(Identity.MEMBER);
    CompletableFuture<Doc> answer = new CompletableFuture<>();
    ReplySink sink =
        new ReplySink() {
          @Override
          public void reply(Doc reply) {
            answer.complete(reply);
          }

          @Override
          public void closeConnection() {
            answer.cancel(false);
          }
        };
    node.node().dispatcher().dispatch(connection, database, Json.parse(json).toByteArray(), sink);
    return answer.orTimeout(60, TimeUnit.SECONDS).join();
  }

  private static Doc ok(NodeProcess node, String json) {
    Doc reply = run(node, "admin", json);
    assertThat(reply.get("ok").float64()).as("%s", reply).isEqualTo(1);
    return reply;
  }

  private static String config(int version, NodeProcess first, NodeProcess... others) {
    StringBuilder members = new StringBuilder("{_id: 0, host: '127.0.0.1:" + first.port() + "'}");
    for (NodeProcess each : others) {
      members.append(", {_id: 1, priority: 0, votes: 0, host: '127.0.0.1:" + each.port() + "'}");
    }
    return "{_id: 'rs0', version: "
        + version
        + ", settings: {heartbeatIntervalMillis: 100}, members: ["
        + members
        + "]}";
  }

  private static void initiate(NodeProcess first) {
    ok(first, "{replSetInitiate: " + config(1, first) + "}");
    Eventually.until("a primary", () -> ok(first, "{hello: 1}").get("isWritablePrimary").bool());
  }

  private static void assertReplicates(NodeProcess primary) {
    Doc reply = run(primary, "shop", "{insert: 'c', documents: [{}], writeConcern: {w: 2}}");
    assertThat(reply.has("writeConcernError") || reply.has("code")).as("%s", reply).isFalse();
  }

  /** Why one node cannot form a set with another; empty if it has. */
  private static String whyNot(NodeProcess from, NodeProcess to) {
    Doc reply = run(from, "admin", "{replSetInitiate: " + config(1, from, to) + "}");
    return reply.has("errmsg") ? reply.get("errmsg").string() : "";
  }

  private static long tlsConnections(NodeProcess node) {
    return ok(node, "{serverStatus: 1}").get("transportSecurity").doc().get("1.3").int64();
  }

  @Test
  void aRunningSetChangesToTlsAndFromKeysToCertificates() throws IOException {
    NodeProcess first = start("a", tls("CN=a,O=Shop", "allowTLS", "sendKeyFile"));
    NodeProcess second = start("b", tls("CN=b,O=Shop", "allowTLS", "sendKeyFile"));
    initiate(first);
    ok(first, "{replSetReconfig: " + config(2, first, second) + "}");
    assertReplicates(first);
    assertThat(tlsConnections(first)).isZero();
    for (String early :
        List.of("tlsMode: 'requireTLS'", "tlsMode: 7", "clusterAuthMode: 'sendX509'")) {
      assertThat(run(first, "admin", "{setParameter: 1, " + early + "}").get("code").int32())
          .isEqualTo(2);
    }

    for (String step :
        List.of(
            "tlsMode: 'preferTLS'",
            "tlsMode: 'requireTLS'",
            "clusterAuthMode: 'sendX509'",
            "clusterAuthMode: 'x509'")) {
      for (NodeProcess each : List.of(second, first)) {
        ok(each, "{setParameter: 1, " + step + "}");
        assertReplicates(first);
      }
    }
    assertThat(tlsConnections(first)).isPositive();

    start("b", tls("CN=b,O=Shop", "requireTLS", "x509"));
    assertReplicates(first);
    NodeProcess withKey = start("c", tls("CN=c,O=Shop", "requireTLS", "keyFile"));
    assertThat(whyNot(withKey, first)).contains("the login failed");
  }

  @Test
  void aCertificateOfAnotherOrganisationIsAMembersOnlyByOverride() throws IOException {
    NodeProcess ours = start("a", tls("CN=a,O=Shop", "requireTLS", "x509"));
    NodeProcess theirs = start("b", tls("CN=b,O=Other", "requireTLS", "x509"));
    assertThat(whyNot(ours, theirs)).contains("'CN=b,O=Other', is not a member's");
    ok(theirs, "{setParameter: 1, tlsX509ClusterAuthDNOverride: 'CN=any,O=Shop'}");
    assertThat(whyNot(theirs, ours)).contains("does not take this node's certificate");
    ok(ours, "{setParameter: 1, tlsClusterAuthX509Override: {attributes: 'O=Other'}}");
    initiate(ours);
    Eventually.until(
        "the other member",
        () ->
            run(ours, "admin", "{replSetReconfig: " + config(2, ours, theirs) + "}")
                .get("code")
                .isMissing());
    assertReplicates(ours);
  }

  @Test
  void neitherEndTalksToOneThatHasNoKey() throws IOException {
    NodeProcess closed = start("a", Map.of(KEY_FILE, keyFile()));
    NodeProcess open = start("b", Map.of());
    assertThat(whyNot(closed, open)).contains("the login failed");
    assertThat(whyNot(open, closed)).contains("members have to log in");
  }

  @Test
  void aSetOfOneNeedsAKeyOnlyForItsSecondMember() throws IOException {
    NodeProcess alone = start("a", Map.of(AUTH, "enabled"));
    NodeProcess second = start("b", Map.of(KEY_FILE, keyFile()));
    initiate(alone);
    String grow = "{replSetReconfig: " + config(2, alone, second) + "}";
    assertThat(run(alone, "admin", grow).get("errmsg").string()).contains("--keyFile");

    NodeProcess first = start("a", Map.of(KEY_FILE, keyFile()));
    Eventually.until("a primary", () -> ok(first, "{hello: 1}").get("isWritablePrimary").bool());
    ok(first, grow);
    assertReplicates(first);
    assertThatThrownBy(() -> start("b", Map.of(AUTH, "enabled")))
        .hasMessageContaining("needs --keyFile");
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.shell.ToolRun;
import io.tapdb.shell.demo.TestNode;
import io.tapdb.testkit.TestCa;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tools on a node with access control that accepts connections with and without TLS. */
@Tag("release")
class LoginOptionsTest {
  private static final String PASSWORD = "p@ss:w/ord";
  private static final String WHO =
      "db.runCommand({connectionStatus: 1}).authInfo.authenticatedUsers";

  @TempDir private static Path directory;
  private static TestCa ca;
  private static TestNode node;

  @BeforeAll
  static void start() throws Exception {
    ca = TestCa.create(directory, "ca");
    node =
        TestNode.start(
            Files.createDirectory(directory.resolve("node")),
            "--auth",
            "--tlsMode=preferTLS",
            "--tlsCAFile=" + ca.file(),
            "--tlsCertificateKeyFile="
                + ca.request("CN=node").hosts("127.0.0.1").issue("node").file(),
            "--tlsAllowConnectionsWithoutCertificates");
    String users =
        """
        const pwd = '%s';
        db.createUser({user: 'root', pwd, roles: ['root']});
        db.auth('root', pwd);
        db.createUser({user: 'bak', pwd, roles: ['backup']});
        db.createUser({user: 'old', pwd, roles: [], mechanisms: ['SCRAM-SHA-1']});
        db.getSiblingDB('$external').createUser({user: 'CN=ann', roles: []});
        use('shop');
        const privileges = [{resource: {db: 'shop', collection: 'stock'}, actions: ['find']}];
        db.createRole({role: 'clerk', privileges, roles: []});
        db.createUser({user: 'app', pwd, roles: ['clerk']});
        db.stock.insertOne({_id: 'apple'});
        db.secret.insertOne({});
        """
            .formatted(PASSWORD);
    succeeds(tool("shell", "admin", "--eval", users));
  }

  @AfterAll
  static void stop() throws InterruptedException {
    node.close();
  }

  private static ToolRun tool(String name, String database, String... more) {
    return ToolRun.of(
        Stream.concat(Stream.of(name, node.uri(database)), Stream.of(more)).toArray(String[]::new));
  }

  private static ToolRun as(String user, String name, String database, String... more) {
    return tool(
        name,
        database,
        Stream.concat(Stream.of("-u", user, "-p", PASSWORD), Stream.of(more))
            .toArray(String[]::new));
  }

  private static String succeeds(ToolRun run) {
    assertThat(run.code()).as(run.err()).isZero();
    return run.out();
  }

  @Test
  void aRefusedLoginNamesTheDatabaseThatWasAsked() {
    ToolRun run = as("root", "shell", "shop", "--eval", WHO);
    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err()).contains("\"code\": 18", "database 'shop'").doesNotContain(PASSWORD);
    assertThat(as("root", "export", "shop", "--collection=stock").err()).contains("'shop'");
    assertThat(as("root", "stat", "shop").err()).contains("'shop'").doesNotContain("nobody");
  }

  @Test
  void theMechanismIsNegotiated() {
    assertThat(succeeds(as("old", "shell", "admin", "--eval", WHO))).contains("old");
    assertThat(as("old", "shell", "admin", "--authenticationMechanism=SCRAM-SHA-256").err())
        .contains("AuthenticationFailed");
  }

  @Test
  void withoutATerminalPasswordsAreLinesOfTheInput() {
    String typed =
        String.join("\n", PASSWORD, WHO, "db.auth('old')", PASSWORD, WHO, "db.logout()", WHO);
    InputStream before = System.in;
    System.setIn(new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8)));
    try {
      assertThat(succeeds(tool("shell", "admin", "--json", "-u", "bak")))
          .containsSubsequence("\"bak\"", "\"old\"", "[]");
      assertThat(tool("import", "admin", "--collection=c", "-u", "bak").err())
          .contains("set TAPDB_PASSWORD");
    } finally {
      System.setIn(before);
    }
  }

  @Test
  void aFailedLoginInTheShellKeepsTheOldOneWhoseCollectionsAreShown() {
    String script =
        "try { db.auth('app', 'wrong') } catch (e) { print(e.code) }; db.getCollectionNames()";
    assertThat(succeeds(as("app", "shell", "shop", "--json", "--eval", script)))
        .isEqualTo("18\n[\"stock\"]");
  }

  @Test
  void theShellManagesUsersAndRoles() {
    String script =
        """
        use('lab');
        const find = {resource: {db: 'lab', collection: ''}, actions: ['find']};
        db.createRole({role: 'a', privileges: [], roles: []}, {w: 1});
        db.createRole({role: 'b', privileges: [find], roles: []});
        db.grantPrivilegesToRole('a', [find]);
        db.revokePrivilegesFromRole('b', [find]);
        db.updateRole('a', {roles: ['read']});
        db.grantRolesToRole('a', ['b']);
        db.revokeRolesFromRole('a', ['read']);
        const a = db.getRole('a', {showPrivileges: true});
        print(a.roles.map(each => each.role).join(), a.privileges.length, show('roles').length > 2);
        db.createUser({user: 'u', pwd: 'x', roles: ['b']});
        db.createUser({user: 'v', pwd: 'x', roles: []});
        db.grantRolesToUser('u', ['a']);
        db.revokeRolesFromUser('u', ['b']);
        db.updateUser('u', {customData: {n: 1}});
        db.changeUserPassword('u', 'y');
        connect(db.getMongo().getURI()).getSiblingDB('lab').auth({user: 'u', pwd: 'y'});
        print(db.getUser('u').roles[0].role, db.getUser('u').customData.n, show('users').length);
        db.dropUser('u');
        db.dropRole('a');
        print(db.getUser('u'), db.getUsers().users.length, db.getRoles().roles.length);
        print(db.dropAllUsers().n, db.dropAllRoles().n);
        """;
    assertThat(succeeds(as("root", "shell", "admin", "--eval", script)).lines())
        .containsExactly("b 1 true", "a 1 2", "null 1 1", "1 1");
  }

  @Test
  void aCertificateLogsIn() throws Exception {
    ToolRun run =
        tool(
            "shell",
            "shop",
            "--authenticationMechanism=MONGODB-X509",
            "--tlsCAFile=" + ca.file(),
            "--tlsCertificateKeyFile=" + ca.issue("ann", "CN=ann").file(),
            "--eval",
            WHO);
    assertThat(succeeds(run)).contains("CN=ann", "$external");
  }

  private static ToolRun exportBy(String host, String... tls) {
    String uri = node.uri("shop?serverSelectionTimeoutMS=").replace("127.0.0.1", host);
    List<String> start =
        List.of("export", uri + 1500, "--collection=stock", "-uapp", "-p" + PASSWORD);
    return ToolRun.of(Stream.concat(start.stream(), Stream.of(tls)).toArray(String[]::new));
  }

  @Test
  void theServersCertificateIsCheckedUnlessThatIsTurnedOff() throws Exception {
    String trusted = "--tlsCAFile=" + ca.file();
    String other = "--tlsCAFile=" + TestCa.create(directory, "other").file();
    String anyHost = "--tlsAllowInvalidHostnames";
    assertThat(succeeds(as("app", "export", "shop", "--collection=stock", trusted)))
        .contains("apple");
    assertThat(exportBy("localhost", trusted).err()).contains("TLS failed", "localhost");
    assertThat(exportBy("127.0.0.1", other, anyHost).err()).contains("not signed by a trusted");
    assertThat(succeeds(exportBy("localhost", trusted, anyHost))).contains("apple");
    assertThat(succeeds(exportBy("localhost", "--tlsAllowInvalidCertificates"))).contains("apple");
  }

  @Test
  void statLogsInOrSaysWhatIsMissing() {
    String trusted = "--tlsCAFile=" + ca.file();
    assertThat(succeeds(as("root", "stat", "admin", "--count=1", "--interval=0.1", trusted)))
        .contains(node.host());
    assertThat(as("app", "top", "shop", "--count=1").err()).contains("serverStatus");
  }

  @Test
  void usersAndRolesAreRestoredFromAnExportWithTheirPasswords() throws Exception {
    TestNode empty = TestNode.start(Files.createDirectory(directory.resolve("empty")), "--auth");
    try {
      String restorer = "db.createUser({user: 'res', pwd: 'x', roles: ['restore']})";
      succeeds(ToolRun.of("shell", empty.uri("admin"), "--eval", restorer));
      copy("shop", "stock", "{}", empty);
      copy("admin", "system.roles", "{}", empty);
      copy("admin", "system.users", "{}", empty);
      ToolRun run =
          ToolRun.of("export", empty.uri("shop"), "--collection=stock", "-uapp", "-p" + PASSWORD);
      assertThat(succeeds(run)).contains("apple");
    } finally {
      empty.kill();
    }
  }

  private static void copy(String database, String collection, String query, TestNode to) {
    String file = "--file=" + directory.resolve(collection + ".bson");
    String db = "--db=" + database;
    String name = "--collection=" + collection;
    succeeds(as("bak", "export", "admin", db, name, file, "--type=bson", "--query=" + query));
    succeeds(ToolRun.of("import", to.uri("admin"), "-ures", "-px", db, name, file, "--type=bson"));
  }
}

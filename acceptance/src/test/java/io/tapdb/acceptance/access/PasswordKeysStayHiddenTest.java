// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.access;

import static io.tapdb.acceptance.access.SecuredNodes.run;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoCommandException;
import com.mongodb.client.MongoClient;
import io.tapdb.testkit.Eventually;
import io.tapdb.tools.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: no password key reaches a user who may not read {@code admin.system.users}, or any log.
 * Method: every tool and command that handles users runs against a set that logs, profiles and
 * audits everything. The keys are then taken from the oplog as {@code root} sees it, and searched
 * as plain text, so the search knows nothing of how they are hidden.
 */
@Tag("full")
class PasswordKeysStayHiddenTest {
  private static final Pattern KEY =
      Pattern.compile("(?:salt|storedKey|serverKey)\": \"([A-Za-z0-9+/=]{16,})\"");
  private static final String SPY = "spy";

  @TempDir private Path directory;

  private final StringWriter printed = new StringWriter();

  @Test
  void afterEveryToolAndCommandThatHandlesUsers() throws Exception {
    try (SecuredNodes origin = new SecuredNodes(directory.resolve("origin"));
        SecuredNodes target = new SecuredNodes(directory.resolve("target"))) {
      origin.startSet(1, List.of("--keyFile", origin.keyFile("key", "keyOfTheOrigin")));
      Path audit = directory.resolve("audit.json");
      List<String> options =
          List.of(
              "--keyFile=" + target.keyFile("key", "keyOfTheTarget"),
              "--setParameter=slowOpThresholdMs=-1",
              "--setParameter=auditAuthorizationSuccess=true",
              "--auditDestination=file",
              "--auditPath=" + audit);
      target.startSet(1, options).createUsers();
      origin.createUsers();
      resetPassword(target, options);
      MongoClient root = target.client("root");
      run(root, "admin", "{profile: 2}");
      createUser(
          root,
          SPY,
          "'readWriteAnyDatabase', 'dbAdminAnyDatabase', 'clusterAdmin', {role: 'read', db: 'local'}");

      runTools(origin, target);
      runCommands(root);

      Set<String> keys = new TreeSet<>();
      Set<String> places = new TreeSet<>();
      for (Document entry : root.getDatabase("local").getCollection("oplog.rs").find()) {
        List<String> found = keysIn(entry.toJson());
        keys.addAll(found);
        if (!found.isEmpty() && !entry.getString("op").equals("c")) {
          places.add(entry.getString("ns"));
        }
      }
      assertThat(keys).hasSizeGreaterThan(60);
      assertThat(places).hasSizeGreaterThan(2);
      MongoClient spy = target.client(SPY);
      // they are gone by now, but the user could have read them while they existed
      for (String place : places) {
        String[] name = place.split("\\.", 2);
        assertThat(SecuredNodes.code(() -> run(spy, name[0], "{find: '" + name[1] + "'}")))
            .as(place)
            .isEqualTo(13);
      }
      String seen = allThatCanBeRead(spy);
      assertThat(seen).contains("tapdb_migrate", "tempusers", "admin.moved");
      for (String text : List.of(seen, target.log(0), Files.readString(audit), "" + printed)) {
        assertThat(keys.stream().filter(text::contains)).isEmpty();
      }
    }
  }

  private static List<String> keysIn(String json) {
    return KEY.matcher(json).results().map(each -> each.group(1)).toList();
  }

  private static void createUser(MongoClient client, String name, String roles) {
    run(
        client,
        "admin",
        "{createUser: '%s', pwd: '%s', roles: [%s]}"
            .formatted(name, SecuredNodes.password(name), roles));
  }

  private void resetPassword(SecuredNodes target, List<String> options) throws IOException {
    Path password = Files.writeString(directory.resolve("password"), "another one");
    target.process(0).close();
    tool("user", "reset", "ro", "--dbpath", target.dataDirectory(0), "--passwordFile", password);
    target.start(0, options);
    target.awaitLog(0, "Reset the password");
  }

  private void runTools(SecuredNodes origin, SecuredNodes target) throws Exception {
    String from = origin.uri("root");
    String to = target.uri("root");
    Path backup = directory.resolve("backup");
    MongoClient source = origin.client("root");
    run(source, "shop", "{insert: 'stock', documents: [{}]}");

    createUser(source, "restored", "");
    tool("backup", from, "--dir", backup);
    tool("restore", to, "--dir", backup, "--users", "--ns", "admin");
    createUser(source, "copied", "");
    tool("restore", to, "--from", from, "--users", "--ns", "admin");
    createUser(source, "dumped", "");
    Path dump = directory.resolve("dump");
    if (mongoTool("mongodump", from, "--out=" + dump)) {
      assertThat(mongoTool("mongorestore", to, "--nsInclude=admin.*", "--dir=" + dump)).isTrue();
      run(target.client("root"), "admin", "{dropUser: 'dumped'}");
      tool("restore", to, "--dir", dump, "--users", "--ns", "admin");
    }
    createUser(source, "moved", "");
    Thread move =
        Thread.ofPlatform().start(() -> execute("migrate", "run", "--from", from, "--to", to));
    Eventually.passes(
        () ->
            assertThat(run(target.client("root"), "admin", "{usersInfo: 'moved'}").toJson())
                .contains("admin.moved"));
    run(source, "admin", "{updateUser: 'moved', pwd: 'changed'}");
    tool("migrate", "finish", "--from", from, "--to", to);
    move.join();
  }

  private static void runCommands(MongoClient root) {
    createUser(root, "ann", "");
    run(root, "admin", "{updateUser: 'ann', pwd: 'changed'}");
    run(root, "admin", "{grantRolesToUser: 'ann', roles: ['read']}");
    run(root, "admin", "{updateUser: 'ann', mechanisms: ['SCRAM-SHA-256']}");
    Document ann =
        run(root, "admin", "{usersInfo: 'ann', showCredentials: true}")
            .getList("users", Document.class)
            .getFirst();
    Document copy =
        new Document("_id", "admin.bob")
            .append("user", "bob")
            .append("db", "admin")
            .append("credentials", ann.get("credentials"))
            .append("roles", List.of());
    String entry = "{op: 'i', ns: 'admin.system.users', o: " + copy.toJson() + "}";
    run(root, "admin", "{applyOps: [" + entry + "]}");
    var users = root.getDatabase("admin").getCollection("system.users");
    // a retryable write, whose result is kept for its session
    users.findOneAndUpdate(copy, Document.parse("{$set: {customData: {}}}"));
    assertThat(SecuredNodes.code(() -> users.insertOne(copy))).isEqualTo(11000);
    run(root, "admin", "{repairUsersAndRoles: 1}");
    run(root, "admin", "{dropUser: 'bob'}");
  }

  private static String allThatCanBeRead(MongoClient spy) {
    StringBuilder seen = new StringBuilder();
    for (String database : List.of("admin", "config", "local", "shop", "tapdb_migrate")) {
      Set<String> names = new TreeSet<>(List.of("system.profile", "oplog.rs", "transactions"));
      spy.getDatabase(database).listCollectionNames().into(names);
      for (String name : names) {
        try {
          spy.getDatabase(database)
              .getCollection(name)
              .find()
              .forEach(each -> seen.append(each.toJson()));
        } catch (MongoCommandException refused) {
          assertThat(refused.getCode()).as(name).isEqualTo(13);
        }
      }
    }
    for (String report :
        List.of("{getLog: 'global'}", "{currentOp: 1, $all: true}", "{getHistory: 'events'}")) {
      seen.append(run(spy, "admin", report).toJson());
    }
    return seen.toString();
  }

  private void tool(Object... arguments) {
    assertThat(execute(arguments)).as("%s", printed).isZero();
  }

  private int execute(Object... arguments) {
    return Main.commandLine()
        .setOut(new PrintWriter(printed))
        .setErr(new PrintWriter(printed))
        .execute(Stream.of(arguments).map(String::valueOf).toArray(String[]::new));
  }

  /** Runs a tool of MongoDB, which must succeed; false if it is not installed. */
  private static boolean mongoTool(String name, String uri, String... options) throws Exception {
    Path program = Path.of(System.getenv().getOrDefault("TAPDB_MONGOD", "")).resolveSibling(name);
    if (!Files.isExecutable(program)) {
      return false;
    }
    List<String> line = new ArrayList<>(List.of(program.toString(), "--uri=" + uri));
    line.addAll(List.of(options));
    Process process = new ProcessBuilder(line).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return true;
  }
}

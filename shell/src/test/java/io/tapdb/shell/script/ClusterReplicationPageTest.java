// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.shell.TestOutput;
import io.tapdb.shell.ToolRun;
import io.tapdb.shell.demo.TestNode;
import io.tapdb.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Types the example, cluster-replication.md, takeover.md and the table of from-dolphindb.md. */
@Timeout(900)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("release")
class ClusterReplicationPageTest {
  private static final Path ROOT = Path.of(System.getProperty("tapdb.root"));
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| (.+?) \\| (origin|replica) \\| `(.+?)` \\|.*\\|$");

  private static final Pattern TYPED =
      Pattern.compile("(?m)^([AB])> (.*)\\n((?:(?![AB]> |```).*\\n)*+)");

  /** Fewer than in the example, which takes the full number of prices as a sign that it is done. */
  private static final int SECURITIES_OF_SESSION = 9;

  private static final String HELPERS =
      """
      var attempt = (call) => { try { return call() } catch (refused) { return refused.code } };
      var until = (holds) => { for (let i = 0; i < 1200 && !holds(); i++) sleep(50); return holds() };
      var status = () => db.adminCommand({clusterReplicationStatus: 1});
      var isAtRest = () => status().metrics.unfinishedTasks == 0;
      var explained = (name) => db.adminCommand({getLog: 'global'}).log
          .some((line) => line.includes('not needed') && line.includes(name));
      """;

  /** For each row of the table, what holds when its example has returned `last`. */
  private static final String EFFECTS =
      """
      `clusterReplicationSlaveNum` | status().role == 'origin'
      `clusterReplicationMasterCtl` | last.clusterReplicationMasterCtl == status().origin
      `clusterReplicationMode` | explained('clusterReplicationMode')
      `clusterReplicationWorkDir` | explained('clusterReplicationWorkDir')
      `clusterReplicationSyncPersistence` | explained('clusterReplicationSyncPersistence')
      `clusterReplicationExecutionUsername`, `…Password` | last.clusterReplicationExecutionUsername == 'reader'
      `setDatabaseForClusterReplication` | status().databases[0].role == 'carried'
      `schema(db).clusterReplicationEnabled` | last === true
      `getDatabaseClusterReplicationStatus` | String(last).includes('| testDB | true ')
      `rpc(getControllerAlias(), f)` | last === true
      `getMasterReplicationStatus` | last.rows[0].operationType == 'INSERT'
      `getRecentSlaveReplicationInfo` | last.rows.length == 1 && last.rows[0].lastFinishedTaskId > 0 && !String(last).includes('/cluster')
      `getSlaveReplicationStatus` | last.rows.every((task) => task.state == 'FINISHED')
      `getClusterReplicationMetrics` | last.finishedTasks > 2 && last.maxCostPerTask >= last.avgCostPerTask
      groups and hash queues | last >= 0
      `stopClusterReplication` | last.state == 'DISABLED'
      DISABLED | last == 'DISABLED'
      `startClusterReplication` | status().state == 'ENABLED'
      ENABLED, STOPPED | last == 'ENABLED'
      `skipClusterReplicationTask` | last == 20
      "Replication is not enabled" | last == 76
      `slaveReplicationDBScope` | status().databases.some((one) => one.dbName == 'other' && !one.enabled)
      """;

  @TempDir private static Path directory;
  private static Side origin;
  private static Side replica;

  /** A node with a shell. */
  private record Side(TestNode node, TapClient client, ScriptEngine engine, TestOutput output) {
    static Side start(String name, String... options) throws Exception {
      TestNode node = TestNode.start(Files.createDirectories(directory.resolve(name)), options);
      TapClient client = node.client("testDB");
      TestOutput output = new TestOutput();
      ScriptEngine engine = new ScriptEngine(output);
      engine.start(new ShellClient(client));
      engine.eval(HELPERS, "test");
      return new Side(node, client, engine, output);
    }

    String type(String script) {
      return engine.eval(script, "test").toString();
    }

    /** Types a line of the page, and returns what the shell prints. */
    String print(String line) {
      String script =
          line.replaceFirst("^use (\\w+)$", "use('$1')").replace("load(\"", "load(\"" + ROOT + "/");
      new ResultPrinter(engine, output, ResultPrinter.Form.WHOLE)
          .print(engine.eval(script, "page"));
      return String.join("\n", output.take());
    }

    void await(String condition) {
      assertThat(type("until(() => " + condition + ")")).as(condition).isEqualTo("true");
    }

    /** Runs a file of the example, and returns what it has printed. */
    String run(String file, int securities) throws IOException {
      String script = Files.readString(ROOT.resolve("examples/cluster-replication").resolve(file));
      type(
          "securities = "
              + securities
              + "; {"
              + script.replace("load('", "load('" + ROOT + "/")
              + "}");
      return String.join("\n", output.take());
    }

    void close() throws InterruptedException {
      engine.close();
      client.close();
      node.close();
    }
  }

  @BeforeAll
  static void start() throws Exception {
    ToolRun.silence();
    origin = Side.start("a", "--auth", "--setParameter", "clusterReplicationSlaveNum=1");
    origin.type(
        """
        var admin = db.getSiblingDB('admin');
        admin.createUser({user: 'boss', pwd: 'first', roles: ['root']});
        admin.auth('boss', 'first');
        admin.createUser({user: 'reader', pwd: 'not-for-logs', roles: [{role: 'read', db: 'testDB'}]});
        """);
    replica =
        Side.start(
            "b",
            "--setParameter",
            "clusterReplicationMasterCtl=" + origin.node().host(),
            "--setParameter",
            "clusterReplicationExecutionUsername=reader",
            "--setParameter",
            "clusterReplicationExecutionPassword=not-for-logs");
  }

  @AfterAll
  static void stop() throws InterruptedException {
    replica.close();
    origin.close();
  }

  @Test
  @Order(1)
  void aMissingRightIsAFailedTaskThatSaysSo() {
    assertThat(replica.type("until(() => attempt(status).tasks?.length > 0)")).isEqualTo("true");
    assertThat(replica.type("String(getSlaveReplicationStatus())"))
        .containsPattern("\\| LINK .*\\| FAILED \\| \\[1] +\\|\\n.*\\n\\[1] .*not authorized");
    grantTheRight();
    assertThat(replica.type("tojson([status(), db.adminCommand({getLog: 'global'})])"))
        .doesNotContain("not-for-logs");
  }

  private static void grantTheRight() {
    origin.type("admin.grantRolesToUser('reader', ['readAnyDatabase'])");
    replica.type("startClusterReplication()");
    replica.await("status().reached != null");
  }

  /** The guide to the setup, followed by the guide to a takeover. */
  private static String guides() throws IOException {
    return Files.readString(ROOT.resolve("docs/replicate/cluster-replication.md"))
        + Files.readString(ROOT.resolve("docs/replicate/takeover.md"));
  }

  /** The lines of a section that are typed into a shell, each with its side and its output. */
  private static List<MatchResult> session(String heading) throws IOException {
    String page = guides();
    int begin = page.indexOf("\n## " + heading);
    int end = page.indexOf("\n## ", begin + 1);
    return TYPED.matcher(page.substring(begin, end < 0 ? page.length() : end)).results().toList();
  }

  /** Without times, what follows from them, and the widths of columns. */
  private static String comparable(String output) {
    return output
        .replaceAll("\\d{4}-\\d\\d-\\d\\d[ T][\\d:.]+Z?|t: \\d+, i: \\d+", "TIME")
        .replaceAll("moreKnown: (true|false)", "moreKnown: BOOLEAN")
        .replaceAll("\\| (…|\\d+) ", "| NUMBER ")
        .replaceAll("-+", "-")
        .replaceAll("[ \\n]+", " ")
        .replaceAll("ok: 1(, .*)? }$", "ok: 1 }")
        .strip();
  }

  private static void assertPrintsWhatThePageShows(MatchResult line) {
    String printed = (line.group(1).equals("A") ? origin : replica).print(line.group(2));
    String shown = line.group(3).replace("1210000", "" + SECURITIES_OF_SESSION * 242).strip();
    assertThat(comparable(printed))
        .as("%s%n%s", line.group(2), printed)
        .isEqualTo(comparable(shown));
  }

  @Test
  @Order(2)
  void theFirstSessionPrintsWhatThePageShows() throws IOException {
    origin.type("db = db.getSiblingDB('test'); securities = " + SECURITIES_OF_SESSION);
    List<MatchResult> lines = session("Setting it up");
    assertThat(lines).hasSize(6);
    for (MatchResult line : lines) {
      assertPrintsWhatThePageShows(line);
      // a person types more slowly than the replica follows
      if (line.group(2).startsWith("setDatabase")) {
        replica.await("status().databases[0]?.role == 'followed'");
      } else if (line.group(2).startsWith("db.createCollection")) {
        replica.await("db.getCollectionNames().includes('testTB') && isAtRest()");
      } else if (line.group(2).startsWith("load")) {
        replica.await(
            "db.testTB.countDocuments() == " + SECURITIES_OF_SESSION * 242 + " && isAtRest()");
      }
    }
  }

  private static void runExample(int securities) throws IOException {
    assertThat(origin.run("origin.js", securities))
        .contains("clusterReplicationEnabled: true", "inserted " + securities * 242 + " prices");
    assertThat(replica.run("replica.js", securities))
        .contains(
            securities * 242 + " prices have arrived", "| INSERT ", "| FINISHED ", "finishedTasks");
    String hash = "db.runCommand({dbHash: 1}).md5";
    assertThat(replica.type(hash)).isEqualTo(origin.type(hash));
    assertThat(replica.type("Object.keys(db.testTB.findOne()).length")).isEqualTo("10");
  }

  @Test
  @Order(3)
  void theExampleRuns() throws IOException {
    runExample(10);
  }

  @Test
  @Order(4)
  @Tag("soak")
  void theExampleRunsAtItsFullSize() throws IOException {
    // a soak runs without the tests before this one
    replica.await("attempt(status).tasks?.length > 0");
    grantTheRight();
    runExample(Soak.scale(5000, 500));
  }

  @Test
  @Order(5)
  void eachRowOfTheTableDoesWhatItSays() throws IOException {
    Map<String, String> effects = new LinkedHashMap<>();
    EFFECTS.lines().map(line -> line.split(" \\| ", 2)).forEach(row -> effects.put(row[0], row[1]));
    String page = Files.readString(ROOT.resolve("docs/start/from-dolphindb.md"));
    List<MatchResult> rows =
        ROW.matcher(page.substring(page.indexOf("## Cluster replication"))).results().toList();
    assertThat(rows).extracting(row -> row.group(1)).containsExactlyElementsOf(effects.keySet());
    for (MatchResult row : rows) {
      Side side = row.group(2).equals("origin") ? origin : replica;
      String check =
          "until(() => { const last = attempt(() => "
              + row.group(3)
              + "); return "
              + effects.get(row.group(1))
              + " })";
      assertThat(side.type(check)).as(row.group(1)).isEqualTo("true");
    }
  }

  /** The parameters that {@code cluster start} keeps for the set b after all steps of the page. */
  private static String[] startOptionsOfReplica() throws IOException {
    Map<String, String> kept = new LinkedHashMap<>();
    guides()
        .lines()
        .filter(line -> line.startsWith("$ ./tapdb cluster start --dir b"))
        .flatMap(line -> Pattern.compile("--setParameter ((\\w+)=\\S*)").matcher(line).results())
        .forEach(parameter -> kept.put(parameter.group(2), "--setParameter=" + parameter.group(1)));
    return kept.values().toArray(String[]::new);
  }

  @Test
  @Order(6)
  void theReplicaTakesOverAndTurnsRoundAsThePageShows() throws Exception {
    assertThat(replica.type("attempt(() => db.testTB.insertOne({}))")).isEqualTo("371");
    List<MatchResult> lines = session("Losing the origin");
    assertThat(lines).hasSize(3);
    lines.forEach(ClusterReplicationPageTest::assertPrintsWhatThePageShows);
    assertThat(replica.type("db.testTB.insertOne({_id: 'new'}).acknowledged")).isEqualTo("true");
    replica.close();
    replica = Side.start("b", startOptionsOfReplica());
    assertThat(replica.type("status().role")).isEqualTo("origin");

    origin.type(
        "db.adminCommand({setParameter: 1, clusterReplicationMasterCtl: '"
            + replica.node().host()
            + "'})");
    origin.await("db.testTB.countDocuments({_id: 'new'}) == 1");
  }
}

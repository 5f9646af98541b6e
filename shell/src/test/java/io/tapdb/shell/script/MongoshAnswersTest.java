// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tapdb.driver.TapClient;
import io.tapdb.shell.TestOutput;
import io.tapdb.shell.demo.TestNode;
import io.tapdb.shell.script.ResultPrinter.Form;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bson.BsonArray;
import org.graalvm.polyglot.PolyglotException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Scripts compute what they compute in mongosh, and reach what they reach there, except for
 * processes and the network. {@code acceptance/clients/run} holds mongosh to the same tables.
 */
@Tag("full")
class MongoshAnswersTest {
  private static final Path ROOT = Path.of(System.getProperty("tapdb.root"));
  private static final Path TABLES = ROOT.resolve("shell/src/test/resources/mongosh");
  private static final TestOutput OUTPUT = new TestOutput();

  @TempDir private static Path directory;
  private static TestNode node;
  private static TapClient client;
  private static ScriptEngine engine;

  @BeforeAll
  static void start() throws IOException, InterruptedException {
    node = TestNode.start(directory, "--replSet", "rs0");
    client = node.client("test");
    engine = new ScriptEngine(OUTPUT);
    engine.start(new ShellClient(client));
    engine.eval(
        "rs.initiate({_id: 'rs0', members: [{_id: 0, host: '"
            + node.host()
            + "'}]});"
            + "while (!db.hello().isWritablePrimary) { sleep(20) }",
        "test");
  }

  @AfterAll
  static void stop() throws InterruptedException {
    engine.close();
    client.close();
    node.close();
  }

  private static ScriptFailure failureOf(Runnable script) {
    return ScriptFailure.of(catchThrowableOfType(PolyglotException.class, script::run));
  }

  private static List<String> printedBy(String name, String script) throws IOException {
    OUTPUT.take();
    engine.load(Files.writeString(directory.resolve(name), script));
    return OUTPUT.take();
  }

  @Test
  void everyExpressionOfTheTablesHasItsAnswer() {
    OUTPUT.take();
    engine.load(TABLES.resolve("judge.js"));
    assertThat(OUTPUT.take().getLast()).matches("\\d{3,} answers are right");
  }

  @Test
  void theExampleOfTheManualWorks() throws IOException {
    String page = Files.readString(ROOT.resolve("docs/use/shell.md"));
    int from = page.indexOf("const fs =");
    Files.writeString(directory.resolve("stock.json"), "[{\"at\": {\"$date\": 5}}]");
    engine.eval("process.env.APP_PASSWORD = 'x'", "test");
    engine.load(
        Files.writeString(
            directory.resolve("init.js"), page.substring(from, page.indexOf("```", from))));
    assertThat(engine.eval("shop.getUser('app').user + shop.stock.findOne().at.getTime()", "test"))
        .hasToString("app5");
  }

  @Test
  void theManualListsTheNamesThatTheShellLacks() throws IOException {
    List<String> lacking =
        Files.readAllLines(TABLES.resolve("names.txt")).stream()
            .map(line -> line.split(" ==> ", -1))
            .filter(columns -> columns.length == 3)
            .flatMap(columns -> BsonArray.parse(columns[2]).stream())
            .map(name -> "`" + name.asString().getValue() + "`")
            .toList();
    assertThat(Files.readString(ROOT.resolve("docs/reference/shell.md"))).contains(lacking);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          require('child_process')      | 'child_process' is not available: scripts start no processes
          require('node:net')           | 'node:net' is not available: scripts reach the network only
          require('dns/promises')       | 'dns/promises' is not available: scripts reach the network
          require('zlib')               | 'zlib' is not available: of the modules of Node.js the shell has
          fetch()                       | fetch is not a function: scripts reach the network only
          fs.createReadStream('a')      | fs.createReadStream is not a function: TapDB's shell lacks it
          db.c.find().objsLeftInBatch() | cursor.objsLeftInBatch is not a function: TapDB's shell lacks it
          db.c.aggregate([]).explian()  | cursor.explian is not a function: did you mean explain?
          db.getMongo().getKeyVault()   | Mongo.getKeyVault is not a function: there is no encryption
          Java.type('java.lang.System') | Java is not defined
          db.getMongo()._client.getClass() | getClass
          fs.closeSync('a')             | wrong type
          """)
  void whatIsMissingIsRefusedByName(String script, String message) {
    assertThat(failureOf(() -> engine.eval(script, "test")).message()).contains(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          try { db.once.insertMany([{_id: 1}, {_id: 1}]) } catch (e) { e instanceof TapBulkWriteError }
          try { db.runCommand({none: 1}) } catch (e) { e instanceof TapServerError && e.reply.ok === 0 }
          try { db.runCommand({none: 1}) } catch (e) { !(e instanceof TapBulkWriteError) }
          try { db.c.insertOne(1) } catch (e) { e instanceof TapClientError }
          try { db.one.insertOne({_id: 1}); db.one.insertOne({_id: 1}) } catch (e) { e instanceof TapBulkWriteError && e.writeErrors[0].code === 11000 && e.codeName === 'DuplicateKey' }
          DBRef('c', 1).$id === 1 && EJSON.parse("{a: NumberLong(1)}").a instanceof Long
          """)
  void whatOnlyThisShellOffersWorks(String script) {
    assertThat(engine.eval(script, "test").asBoolean()).isTrue();
  }

  @Test
  void jsonHasNoFunctions() {
    OUTPUT.take();
    new ResultPrinter(engine, OUTPUT, Form.JSON).print(engine.eval("({a: 7n, f() {}})", "test"));
    assertThat(OUTPUT.take()).containsExactly("{\"a\": 7}");
  }

  @Test
  void aFileWritesAndExitsThroughItsProcess() throws IOException {
    assertThat(
            printedBy(
                "exit.js", "process.stdout.write('a'); fs.writeSync(1, 'b'); process.exit(3)"))
        .containsExactly("a", "b", "quit 3");
  }

  @Test
  void aFileEndsWithItsLastPromiseAndWaitsForNoOtherTimer() throws IOException {
    String script =
        """
        const late = setTimeout(() => print('late'), 3600000);
        (async () => { await new Promise((done) => setTimeout(done, 1)); print(path.basename(__filename)); })();
        """;
    assertThat(printedBy("waiting.js", script)).containsExactly("waiting.js");
    engine.eval("clearTimeout(late)", "test");

    Path failing =
        Files.writeString(directory.resolve("f.js"), "(async () => { throw Error('no') })()");
    assertThat(failureOf(() -> engine.load(failing)).message()).isEqualTo("no");
  }

  @Test
  void aFileFindsModulesBesideItAndKeepsItsNameOverALoad() throws IOException {
    Files.writeString(directory.resolve("beside.js"), "module.exports = 'beside';");
    Files.writeString(directory.resolve("inner.js"), "let version;\nprint(version);");
    String script = "load(__dirname + '/inner.js'); print(require('./beside'), __filename)";
    engine.eval("var ownVersion = version", "test");
    assertThat(printedBy("outer.js", script))
        .containsExactly("undefined", "beside " + directory.resolve("outer.js"));
    engine.eval("version = ownVersion", "test");
  }

  @Test
  void anAddressNeedsNoScheme() {
    assertThat(CommandCalls.uriOf("a:1,b:2/shop?replicaSet=rs0"))
        .hasToString("tapdb://a:1,b:2/shop");
    assertThat(CommandCalls.uriOf("shop")).hasToString("tapdb://127.0.0.1:27017/shop");
    assertThat(CommandCalls.uriOf("ann:geheim@a:1/shop").user()).isEqualTo("ann");
  }

  @Test
  void aConnectionLogsInAndShowsNoPassword() {
    engine.eval(
        "db.getSiblingDB('shop').createUser({user: 'ann', pwd: 'geheim', roles: []})", "test");
    String shop = node.host() + "/shop";
    for (String arguments :
        List.of("'ann:geheim@" + shop + "'", "'" + shop + "', 'ann', 'geheim'")) {
      String script =
          "var shop = connect("
              + arguments
              + "); shop.getMongo().getURI() +"
              + " shop.runCommand('connectionStatus').authInfo.authenticatedUsers[0].user";
      assertThat(engine.eval(script, "test")).hasToString("tapdb://" + shop + "ann");
    }
    assertThat(
            catchThrowableOfType(
                IllegalArgumentException.class, () -> CommandCalls.uriOf("ann:geh/eim@" + shop)))
        .message()
        .doesNotContain("geh", "eim");
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tapdb.driver.TapClient;
import io.tapdb.shell.TestOutput;
import io.tapdb.shell.demo.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.graalvm.polyglot.PolyglotException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What people bring along from mongosh: functions that do not exist here, and {@code await}. */
@Tag("full")
class MongoshScriptsTest {
  @TempDir private static Path directory;
  private static TestNode node;
  private static TapClient client;
  private static ScriptEngine engine;

  @BeforeAll
  static void start() throws IOException, InterruptedException {
    node = TestNode.start(directory);
    client = node.client("test");
    engine = new ScriptEngine(new TestOutput());
    engine.start(new ShellClient(client));
    engine.eval("db.stock.insertOne({_id: 3, qty: 5, note: 'x'})", "test");
  }

  @AfterAll
  static void stop() throws InterruptedException {
    engine.close();
    client.close();
    node.close();
  }

  private static String failureOf(String script) {
    return ScriptFailure.of(
            catchThrowableOfType(PolyglotException.class, () -> engine.eval(script, "test")))
        .message();
  }

  private static String value(String script) {
    return engine.eval(script, "test").toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "db.stock.findd()            | db.stock.findd is not a function: did you mean find?",
        "db.stock.insretOne({})      | db.stock.insretOne is not a function: did you mean"
            + " insertOne?",
        "db.foo.bar()                | db.foo.bar is not a function",
        "db.getCollectionName()      | db.getCollectionName is not a function: did you mean"
            + " getCollectionNames?",
        "db.startSession()           | db.startSession is not a function: a session has it:"
            + " db.getMongo().startSession()",
        "db.stock.find().sortt({})   | cursor.sortt is not a function: did you mean sort?",
        "rs.stat()                   | rs.stat is not a function: did you mean status?",
        "rs.xyz()                    | rs.xyz is not a function",
        "sh.status()                 | sh.status is not a function: there is no sharding",
        "db()                        | db is not a function",
        "new db.stock()              | db.stock is not a constructor",
      })
  void aFunctionThatDoesNotExistIsExplainedInOneLine(String script, String message) {
    assertThat(failureOf(script)).isEqualTo(message);
  }

  @Test
  void aSyntaxErrorDoesNotQuoteALineWithAPassword() {
    assertThat(failureOf("db.createUser({user: 'a', pwd: 'geheim',, roles: []})"))
        .contains("Expected")
        .doesNotContain("geheim");
  }

  @Test
  void aViewIsCreatedAndReadLikeACollection() {
    value("db.createView('amounts', 'stock', [{$project: {_id: 0, qty: 1}}])");
    assertThat(value("JSON.stringify(db.amounts.findOne()) + db.amounts.countDocuments()"))
        .isEqualTo("{\"qty\":5}1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "c.find(upper).collation(collation).toArray().length",
        "c.find(upper, {}, options).count()",
        "c.findOne(upper, {}, options).n",
        "c.countDocuments(upper, options)",
        "c.count(upper, options)",
        "c.distinct('n', upper, options).length",
        "c.aggregate([{$match: upper}], options).toArray().length",
        "c.updateMany(upper, {$inc: {n: 1}}, options).modifiedCount",
        "c.replaceOne(upper, {}, options).matchedCount",
        "c.deleteOne(upper, options).deletedCount",
        "c.findOneAndDelete(upper, options).n",
        "c.bulkWrite([{deleteMany: {filter: upper, collation}}]).deletedCount",
        "c.createIndex({name: 1}, options); c.getIndexes()[1].collation.strength",
        "db.createView('any', 'names', [], options); db.any.countDocuments(upper)"
      })
  void aCollationReachesTheServer(String script) {
    String start =
        """
        var c = db.names, collation = {locale: 'en', strength: 1};
        var options = {collation}, upper = {name: 'ANN'};
        c.deleteMany({});
        c.insertOne({name: 'ann', n: 1});
        """;
    assertThat(value(start + script)).isEqualTo("1");
  }

  @Test
  void noMessageQuotesTheShellItself() {
    assertThat(failureOf("for (const each of db.stock) { print(each) }"))
        .endsWith("is not iterable")
        .doesNotContain("=>", "Proxy");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "help()",
        "db.help()",
        "db.c.help()",
        "rs.help()",
        "db.getMongo().startSession().help()"
      })
  void helpFitsAnUsualTerminal(String script) {
    assertThat(engine.eval(script, "test").invokeMember("_shown").asString().lines())
        .allMatch(line -> line.length() <= 80)
        .hasSizeGreaterThan(5);
  }

  @Test
  void collectionsKeepTheirNamesAndStayValues() {
    assertThat(value("[db.a.name, db.a.length, db.a.bind, db.a.prototype].join()"))
        .isEqualTo("test.a.name,test.a.length,test.a.bind,test.a.prototype");
    assertThat(engine.kind(engine.eval("db.a", "test"))).isEqualTo("shown");
    assertThat(failureOf("db.a.insertOne({a: db.b})")).startsWith("A document cannot hold");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "await db.stock.findOne({_id: 3}).qty                         | 5",
        "let a1 = await db.stock.findOne({_id: 3}, {note: 0}); a1.qty | 5",
        "const {qty, deep: [a2] = [7]} = await db.stock.findOne(), a3 = 1; qty + a2 + a3 | 13",
        "await (async () => 4)()                                      | 4",
        "await (4)                                                    | 4",
        "a4 = await 4; a4                                             | 4",
        "let n = 0; for (const x of [1, 2]) { n += await x }; n       | 3",
        "await 1; if (true) { 2 }                                     | undefined",
        "await 1; [1, 2].length;                                      | 2",
        "let a5 = 'await'; a5                                         | await",
      })
  void awaitWorksOutsideFunctions(String script, String result) {
    assertThat(value(script)).isEqualTo(result);
  }

  @Test
  void variablesOfAnAwaitingScriptRemain() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("await.js"),
            """
            const first = await db.stock.findOne(), { note } = first;
            async function twice(x) { return 2 * await x }
            class Box {}
            let total = await twice(first.qty);
            """);
    engine.load(file);
    assertThat(value("[total, note, typeof twice, typeof Box, typeof x].join()"))
        .isEqualTo("10,x,function,function,undefined");
  }

  @Test
  void aRejectedPromiseFailsTheScript() {
    assertThat(failureOf("await Promise.reject(new Error('gone'))")).isEqualTo("gone");
    assertThat(failureOf("let b = await f(,)")).contains(",").doesNotContain("await is only");
  }

  @ParameterizedTest
  @ValueSource(strings = {"await db.c.find({", "let x = await f(\n", "if (await f()) {"})
  void anAwaitingStatementCanContinueOnTheNextLine(String start) {
    assertThat(catchThrowableOfType(PolyglotException.class, () -> engine.parse(start)))
        .matches(PolyglotException::isIncompleteSource);
  }
}

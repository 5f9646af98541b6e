// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tapdb.driver.TapClient;
import io.tapdb.shell.TestOutput;
import io.tapdb.shell.demo.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bson.Document;
import org.graalvm.polyglot.PolyglotException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Transactions of scripts on a real set of one node. */
@Tag("full")
class TransactionScriptsTest {
  @TempDir private static Path directory;
  private static TestNode node;
  private static TapClient client;
  private static ScriptEngine engine;

  @BeforeAll
  static void start() throws Exception {
    node = TestNode.start(directory, "--replSet", "rs0");
    client = node.client("shop");
    Document member = new Document("_id", 0).append("host", node.host());
    engine = new ScriptEngine(new TestOutput());
    engine.start(new ShellClient(client));
    engine.eval(
        "rs.initiate({_id: 'rs0', members: ["
            + member.toJson()
            + "]});"
            + "while (!db.hello().isWritablePrimary) { sleep(20) }",
        "test");
  }

  @AfterAll
  static void stop() throws InterruptedException {
    engine.close();
    client.close();
    node.close();
  }

  @BeforeEach
  void fillStock() {
    engine.eval(
        "db.dropDatabase(); db.stock.insertMany([{_id: 'apple', qty: 5}, {_id: 'pear', qty: 5}]);"
            + "db.createCollection('orders')",
        "test");
  }

  private static String value(String script) {
    return engine.eval(script, "test").asString();
  }

  private static ScriptFailure failure(String script) {
    return ScriptFailure.of(
        catchThrowableOfType(PolyglotException.class, () -> engine.eval(script, "test")));
  }

  @Test
  void theExampleOfTheDocsWorks() throws Exception {
    String page = Files.readString(Path.of(System.getProperty("tapdb.root"), "docs/use/shell.md"));
    Matcher example = Pattern.compile("(?s)```js\\n(.*?)```").matcher(page);
    assertThat(example.find()).isTrue();
    engine.eval("{" + example.group(1) + "}", "example");
    assertThat(value("[db.stock.findOne({_id: 'apple'}).qty, db.orders.countDocuments()].join()"))
        .isEqualTo("4,1");
  }

  @Test
  void othersSeeItAfterTheCommit() {
    assertThat(
            value(
                """
                {
                  const session = db.getMongo().startSession();
                  const { stock } = session.getDatabase('shop');
                  const seen = [];
                  const look = () => seen.push(stock.countDocuments(), db.stock.countDocuments());
                  session.startTransaction({ readConcern: { level: 'snapshot' }, writeConcern: { w: 'majority' } });
                  stock.insertOne({ _id: 'fig' });
                  look();
                  session.commitTransaction();
                  look();
                  session.startTransaction();
                  stock.deleteMany({});
                  look();
                  session.abortTransaction();
                  look();
                  session.endSession();
                  seen.join();
                }
                """))
        .isEqualTo("3,2,3,3,0,3,3,3");
  }

  @Test
  void anAsynchronousFunctionIsCommittedToo() {
    assertThat(
            value(
                """
                const waiting = db.getMongo().startSession();
                await waiting.withTransaction(async () => {
                  const shop = waiting.getDatabase('shop');
                  await shop.stock.updateOne({ _id: 'apple' }, { $inc: { qty: 1 } });
                  await shop.orders.insertOne({ item: 'apple' });
                });
                waiting.endSession();
                [db.stock.findOne({ _id: 'apple' }).qty, db.orders.countDocuments()].join()
                """))
        .isEqualTo("6,1");
  }

  @Test
  void aConflictShowsItsLabelAndAFailedCommitItsCause() {
    ScriptFailure conflict =
        failure(
            """
            {
              const [a, b] = [1, 2].map(() => db.getMongo().startSession());
              try {
                a.startTransaction();
                b.startTransaction();
                a.getDatabase('shop').stock.findOne();
                b.getDatabase('shop').stock.updateOne({}, { $inc: { qty: 1 } });
                a.getDatabase('shop').stock.updateOne({}, { $inc: { qty: 1 } });
              } finally {
                a.endSession();
                b.endSession();
              }
            }
            """);
    assertThat(conflict.code()).isEqualTo(112);
    assertThat(conflict.line()).endsWith("(TransientTransactionError)");
    ScriptFailure commit =
        failure(
            """
            {
              const session = db.getMongo().startSession();
              session.startTransaction();
              try {
                session.getDatabase('shop').stock.insertOne({ _id: 'apple' });
              } catch (ignored) {
                session.commitTransaction();
              }
            }
            """);
    assertThat(commit.codeName()).isEqualTo("NoSuchTransaction");
    assertThat(commit.message()).contains("; caused by: E11000 duplicate key error");
  }
}

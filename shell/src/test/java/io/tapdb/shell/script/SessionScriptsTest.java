// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tapdb.driver.TapClient;
import io.tapdb.shell.TestOutput;
import io.tapdb.shell.demo.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import org.graalvm.polyglot.PolyglotException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sessions in scripts, and what their transactions do on the side of the client. */
@Tag("full")
class SessionScriptsTest {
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
    engine.eval("db.stock.insertMany([{_id: 1}, {_id: 2}, {_id: 3}])", "test");
  }

  @AfterAll
  static void stop() throws InterruptedException {
    engine.close();
    client.close();
    node.close();
  }

  /** The result of a function whose parameter is a new session. */
  private static String in(String options, String body) {
    return engine
        .eval("(function (s) {" + body + "})(db.getMongo().startSession(" + options + "))", "test")
        .toString();
  }

  private static ScriptFailure failure(String script) {
    return ScriptFailure.of(
        catchThrowableOfType(PolyglotException.class, () -> engine.eval(script, "test")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "return s.getDatabase('test').stock.find().batchSize(1).toArray().length    | 3",
        "return s.getDatabase('test').getSiblingDB('test').stock.countDocuments()    | 3",
        "return s.getDatabase('test').getCollectionNames().join()                    | stock",
        "return s.getDatabase('test').getMongo() === db.getMongo()                   | true",
        "return Object.keys(s.id).join()                                            | id",
        "return tojson(s.id, '', true) === tojson(s.getSessionId(), '', true)        | true",
        "const e = s.hasEnded(); s.endSession(); s.endSession(); return [e, s.hasEnded()].join() |"
            + " false,true",
        "s.advanceOperationTime(Timestamp(9, 1)); return s.getOperationTime().t      | 9",
        "const t = {clusterTime: Timestamp(9, 1)}; s.advanceClusterTime(t);"
            + " return s.getClusterTime().clusterTime.t                              | 9",
        "return [s.getOperationTime(), s.getClusterTime()].join()                    | ,",
        "return s.withTransaction(() => 5, {readConcern: {level: 'snapshot'}})       | 5",
        "s.startTransaction(); s.commitTransaction(); s.commitTransaction(); return 1 | 1",
      })
  void aSessionDoesWhatThatOfMongoshDoes(String body, String result) {
    assertThat(in("", body)).isEqualTo(result);
  }

  @Test
  void commandsOfASessionCarryItsId() {
    assertThat(
            in(
                "{causalConsistency: false}",
                """
                s.getDatabase('test').stock.findOne();
                const own = s.id.id.toString();
                const known = db.getSiblingDB('config').aggregate([{ $listLocalSessions: {} }]).toArray();
                return known.some((each) => each._id.id.toString() === own);
                """))
        .isEqualTo("true");
  }

  @Test
  void optionsAreKeptAndChecked() {
    assertThat(
            in(
                "{readPreference: {mode: 'primary'}, snapshot: false}",
                "return s.getOptions().snapshot"))
        .isEqualTo("false");
    assertThat(failure("db.getMongo().startSession({causal: true})").message())
        .isEqualTo("A session has no option 'causal'");
    assertThat(failure("db.getMongo().startSession().startTransaction({w: 1})").message())
        .isEqualTo("A transaction has no option 'w'");
    assertThat(
            failure("db.getMongo().startSession().startTransaction({readPreference: 'secondary'})")
                .message())
        .contains("read preference in a transaction must be primary");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "s.commitTransaction()                                   | No transaction started",
        "s.startTransaction(); s.startTransaction()              | Transaction already in progress",
        "s.startTransaction(); s.abortTransaction(); s.abortTransaction() | Cannot call"
            + " abortTransaction twice",
        "s.startTransaction({writeConcern: {w: 0}})              | The write concern is",
        "s.startTransaction(); s.getDatabase('a').b.insertOne({}, {writeConcern: {w: 1}}) | Cannot"
            + " set write concern after starting a transaction",
        "s.startTransaction(); s.getDatabase('a').b.find().readConcern('local').toArray() | Cannot"
            + " set read concern after starting a transaction",
        "s.withTransaction(() => s.getDatabase('test').stock.insertOne({})) | Transaction numbers",
        "s.withTransaction(1)                                    | withTransaction takes a"
            + " function",
        "s.withTransactoin()                                     | session.withTransactoin is not a"
            + " function: did you mean withTransaction?",
      })
  void mistakesAreExplained(String body, String message) {
    assertThat(failure("{const s = db.getMongo().startSession(); " + body + "}").message())
        .startsWith(message);
  }

  private static final String FAILING =
      """
      let calls = 0;
      const fail = (label, code) => {
        if (++calls < 3) {
          throw Object.assign(new Error('busy'), { errorLabels: [label], code });
        }
        return calls;
      };
      """;

  @Test
  void aConflictCallsTheFunctionAgain() {
    assertThat(
            in(
                "",
                FAILING + "return s.withTransaction(() => fail('TransientTransactionError', 112))"))
        .isEqualTo("3");
  }

  @Test
  void anOpenCommitIsRepeatedAlone() {
    String commit = "s.commitTransaction = () => fail('UnknownTransactionCommitResult', ";
    assertThat(in("", FAILING + commit + "64); return s.withTransaction(() => 7) + calls"))
        .isEqualTo("10");
    assertThat(
            in(
                "",
                FAILING
                    + commit
                    + "50); try { s.withTransaction(() => 7) } catch (e) { return e.code }"))
        .isEqualTo("50");
  }

  @Test
  void anAsynchronousFunctionIsAwaited() {
    assertThat(
            engine
                .eval(
                    FAILING.replace("calls", "called").replace("const fail", "let fails")
                        + """
                        const waits = db.getMongo().startSession();
                        let seen;
                        const result = await waits.withTransaction(async () => {
                          await 1;
                          seen = waits._isActive();
                          return fails('TransientTransactionError', 112);
                        });
                        [result, seen, waits._isActive()].join()
                        """,
                    "test")
                .asString())
        .isEqualTo("3,true,false");
    assertThat(
            failure(
                    "{const s = db.getMongo().startSession();"
                        + " s.withTransaction(async () => { await 1 }); s.endSession()}")
                .message())
        .contains("put await in front of it");
  }

  @Test
  void aFailureNamesItsLabelAndCause() {
    ScriptFailure failure =
        failure(
            "throw new TapServerError('ended', {code: 251, codeName: 'NoSuchTransaction',"
                + " errorLabels: ['TransientTransactionError'], cause: new Error('duplicate')})");
    assertThat(failure.line())
        .isEqualTo(
            "MongoServerError[NoSuchTransaction]: ended; caused by: duplicate"
                + " (TransientTransactionError)");
    assertThat(failure.document().getArray("errorLabels")).hasSize(1);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.grpc.Status;
import io.tapdb.driver.fake.FakeCommand;
import io.tapdb.driver.fake.FakeSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt64;
import org.bson.BsonString;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The statements of transactions: the rules of MongoDB's specification for drivers. */
class TapTransactionTest {
  private static final String TIMES =
      "operationTime: {$timestamp: {t: 7, i: 1}}, $clusterTime: {clusterTime: {$timestamp: {t: 8,"
          + " i: 1}}}";

  @AutoClose private final FakeSet set = FakeSet.start(2);
  private TapClient client;
  private TapSession session;
  private TapCollection<Document> stock;

  private void connect(String options) {
    client = TapClient.connect(set.uri(options));
    session = client.startSession(TapSession.Kind.CAUSAL);
    stock = client.database().collection("stock").withSession(session);
  }

  @AfterEach
  void closeClient() {
    if (client != null) {
      client.close();
    }
  }

  private BsonDocument last(String command) {
    return set.member(0).last(command);
  }

  private static long number(BsonDocument command) {
    return command.getInt64("txnNumber").getValue();
  }

  @Test
  void theFirstStatementStartsItAndAllHaveItsNumber() {
    connect("");
    stock.insertOne(new Document("_id", 1));
    assertThat(number(last("insert"))).isEqualTo(1);
    session.startTransaction();
    stock.insertOne(new Document("_id", 2));
    assertThat(last("insert"))
        .containsEntry("txnNumber", new BsonInt64(2))
        .containsEntry("startTransaction", BsonBoolean.TRUE)
        .containsEntry("autocommit", BsonBoolean.FALSE)
        .containsKey("lsid");
    stock.deleteOne(new Document("_id", 2));
    assertThat(last("delete"))
        .containsEntry("txnNumber", new BsonInt64(2))
        .containsEntry("autocommit", BsonBoolean.FALSE)
        .containsEntry("lsid", last("insert").get("lsid"))
        .doesNotContainKeys("startTransaction", "readConcern");
    session.commitTransaction();
    assertThat(last("commitTransaction"))
        .containsEntry("txnNumber", new BsonInt64(2))
        .containsEntry("autocommit", BsonBoolean.FALSE)
        .containsEntry("lsid", last("insert").get("lsid"))
        .doesNotContainKeys("startTransaction", "readConcern", "writeConcern", "maxTimeMS");
    assertThat(set.member(0).commands().getLast().database()).isEqualTo("admin");
    stock.insertOne(new Document("_id", 3));
    assertThat(last("insert"))
        .containsEntry("txnNumber", new BsonInt64(3))
        .doesNotContainKeys("startTransaction", "autocommit");
  }

  private static Stream<Consumer<TapCollection<Document>>> statements() {
    Document one = new Document("_id", 1);
    Document change = Document.parse("{$set: {a: 1}}");
    return Stream.of(
        stock -> stock.insertOne(new Document()),
        stock -> stock.insertMany(List.of(new Document(), new Document())),
        stock -> stock.updateOne(one, change),
        stock -> stock.updateMany(one, change),
        stock -> stock.replaceOne(one, new Document()),
        stock -> stock.deleteOne(one),
        stock -> stock.deleteMany(one),
        stock -> stock.bulk().updateOne(one, change).run(),
        stock -> stock.bulk().updateMany(one, change).runAsync().join(),
        stock -> stock.findOneAndUpdate(one, change),
        stock -> stock.findOneAndDelete(one),
        stock -> stock.findOne(one),
        stock -> stock.async().findOne(one).join(),
        stock -> stock.find(one).toList(),
        stock -> stock.aggregate(List.of()).toList(),
        stock -> stock.aggregate(List.of(Document.parse("{$match: {}}"))).first(),
        stock -> stock.distinct("a", one, String.class),
        stock -> stock.countDocuments(one),
        stock -> stock.createIndex(new Document("a", 1)));
  }

  @ParameterizedTest
  @MethodSource("statements")
  void noStatementHasConcernsOrGoesToASecondary(Consumer<TapCollection<Document>> statement) {
    connect("retryWrites=true&w=majority&readConcernLevel=majority&readPreference=secondary");
    session.startTransaction();
    stock.withReadPreference(TapReadPreference.PRIMARY).insertOne(new Document("_id", 1));
    statement.accept(
        stock
            .withWriteConcern(TapWriteConcern.of(0))
            .withReadConcern(TapReadConcern.LOCAL)
            .withReadPreference(TapReadPreference.SECONDARY));
    assertThat(set.member(1).commands()).isEmpty();
    assertThat(set.member(0).commands().getLast().document())
        .containsEntry("txnNumber", new BsonInt64(1))
        .containsEntry("autocommit", BsonBoolean.FALSE)
        .containsKey("lsid")
        .doesNotContainKeys(
            "startTransaction", "readConcern", "writeConcern", "$readPreference", "maxTimeMS");
  }

  @Test
  void resultsOfWritesAreReportedWhateverTheCollectionAsksFor() {
    connect("");
    session.startTransaction();
    TapCollection<Document> careless = stock.withWriteConcern(TapWriteConcern.of(0));
    assertThat(careless.insertOne(new Document("_id", 1)).acknowledged()).isTrue();
    assertThat(careless.insertMany(List.of(new Document())).insertedCount()).isEqualTo(1);
  }

  @Test
  void anyCommandOfTheDatabaseCanJoin() {
    connect("");
    TapDatabase database = client.database().withSession(session);
    session.startTransaction(new TapTransactionOptions().readConcern(TapReadConcern.SNAPSHOT));
    database.runCommand(new Document("echo", 1));
    assertThat(last("echo"))
        .containsEntry("txnNumber", new BsonInt64(1))
        .containsEntry("startTransaction", BsonBoolean.TRUE)
        .containsEntry("autocommit", BsonBoolean.FALSE)
        .containsEntry("readConcern", new BsonDocument("level", new BsonString("snapshot")));
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> database.runCommand(Document.parse("{echo: 1, readConcern: {level: 'local'}}")))
        .withMessageStartingWith("Cannot set read concern after starting a transaction");
    assertThatIllegalArgumentException()
        .isThrownBy(
            () ->
                database.runCommand(
                    Document.parse("{echo: 1, $readPreference: {mode: 'secondary'}}")))
        .withMessageContaining("read preference in a transaction must be primary");
    session.abortTransaction();
    database.runCommand(new Document("echo", 1));
    assertThat(last("echo")).containsKey("lsid").doesNotContainKeys("txnNumber", "readConcern");
  }

  @Test
  void concernsOfSingleStatementsAreRefusedBeforeAnythingIsSent() {
    connect("");
    session.startTransaction();
    TapOptions concern = new TapOptions().field("writeConcern", new BsonDocument());
    assertThatIllegalArgumentException()
        .isThrownBy(() -> stock.insertOne(new Document(), concern))
        .withMessageStartingWith("Cannot set write concern after starting a transaction");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> stock.insertMany(List.of(new Document()), concern));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> stock.find().field("readConcern", new BsonDocument()).toList())
        .withMessageStartingWith("Cannot set read concern after starting a transaction");
    assertThat(set.member(0).commands()).isEmpty();
    stock.findOne(new Document());
    assertThat(last("find")).containsEntry("startTransaction", BsonBoolean.TRUE);
  }

  @Test
  void optionsComeFromTheTransactionThenTheSessionThenTheClient() {
    connect("readConcernLevel=local&w=2");
    TapTransactionOptions defaults =
        new TapTransactionOptions().readConcern(TapReadConcern.MAJORITY);
    try (TapSession other = client.startSession(TapSession.Kind.PLAIN, defaults)) {
      TapCollection<Document> joined = stock.withSession(other);
      other.startTransaction();
      joined.findOne(new Document());
      other.commitTransaction();
      assertThat(last("find").getDocument("readConcern").getString("level").getValue())
          .isEqualTo("majority");
      assertThat(last("commitTransaction").get("writeConcern"))
          .isEqualTo(BsonDocument.parse("{w: 2}"));
      other.startTransaction(
          new TapTransactionOptions()
              .readConcern(TapReadConcern.SNAPSHOT)
              .writeConcern(TapWriteConcern.W1)
              .maxCommitTime(5, TimeUnit.SECONDS));
      joined.findOne(new Document());
      other.commitTransaction();
      assertThat(last("find").getDocument("readConcern").getString("level").getValue())
          .isEqualTo("snapshot");
      assertThat(last("commitTransaction"))
          .containsEntry("writeConcern", BsonDocument.parse("{w: 1}"))
          .containsEntry("maxTimeMS", new BsonInt64(5000));
    }
    session.startTransaction();
    stock.findOne(new Document());
    assertThat(last("find").getDocument("readConcern").getString("level").getValue())
        .isEqualTo("local");
  }

  @Test
  void aTransactionOfACausalSessionBeginsBehindWhatTheSessionDid() {
    connect("");
    set.member(0).answer("insert", "{ok: 1, n: 1, " + TIMES + "}");
    stock.insertOne(new Document());
    session.startTransaction();
    stock.insertOne(new Document());
    assertThat(last("insert").get("readConcern"))
        .isEqualTo(BsonDocument.parse("{afterClusterTime: {$timestamp: {t: 7, i: 1}}}"));
    stock.findOne(new Document());
    assertThat(last("find")).doesNotContainKey("readConcern").containsKey("$clusterTime");
    set.member(0).answer("commitTransaction", "{ok: 1, operationTime: {$timestamp: {t: 9, i: 1}}}");
    session.commitTransaction();
    stock.findOne(new Document());
    assertThat(last("find").get("readConcern"))
        .isEqualTo(BsonDocument.parse("{afterClusterTime: {$timestamp: {t: 9, i: 1}}}"));
  }

  @Test
  void theBatchesOfACursorBelongToIt() {
    connect("");
    session.startTransaction();
    stock.insertMany(List.of(new Document(), new Document(), new Document()));
    assertThat(stock.find().batchSize(1).prefetch(true).toList()).hasSize(3);
    assertThat(last("getMore"))
        .containsEntry("txnNumber", new BsonInt64(1))
        .containsEntry("autocommit", BsonBoolean.FALSE)
        .containsEntry("lsid", last("find").get("lsid"));
    set.member(0).on("getMore", command -> command.breakStream(Status.UNAVAILABLE));
    assertThat(failure(() -> stock.find().batchSize(1).toList()).errorLabels())
        .containsExactly(TapException.TRANSIENT_TRANSACTION_ERROR);
  }

  private static TapException failure(Runnable call) {
    return catchThrowableOfType(TapException.class, call::run);
  }

  @ParameterizedTest
  @MethodSource("statements")
  void aStatementWithoutAnAnswerIsNotRepeated(Consumer<TapCollection<Document>> statement) {
    connect("retryWrites=true&retryReads=true");
    session.startTransaction();
    stock.insertOne(new Document("_id", 1));
    int before = set.member(0).commands().size();
    for (String name :
        List.of(
            "insert update delete findAndModify find aggregate distinct createIndexes"
                .split(" "))) {
      set.member(0).on(name, command -> command.breakStream(Status.UNAVAILABLE));
    }
    Throwable lost = catchThrowable(() -> statement.accept(stock));
    Throwable cause = lost instanceof TapException ? lost : lost.getCause();
    assertThat(cause).isInstanceOf(TapNetworkException.class);
    assertThat(((TapException) cause).errorLabels())
        .containsExactly(TapException.TRANSIENT_TRANSACTION_ERROR);
    assertThat(set.member(0).commands()).hasSize(before + 1);
  }

  @Test
  void aStatementThatAServerRefusesIsNotRepeated() {
    connect("");
    session.startTransaction();
    set.member(0)
        .answer(
            "insert",
            "{ok: 0, code: 112, codeName: 'WriteConflict', errmsg: 'x', errorLabels:"
                + " ['TransientTransactionError']}");
    assertThat(failure(() -> stock.insertOne(new Document())).errorLabels())
        .containsExactly(TapException.TRANSIENT_TRANSACTION_ERROR);
    assertThat(set.member(0).commands("insert")).hasSize(1);
  }

  @Test
  void whatABusyServerRefusesIsSentAgainUnchanged() {
    connect("");
    for (String name : List.of("insert", "commitTransaction", "abortTransaction")) {
      set.member(0)
          .on(
              name,
              command -> {
                set.member(0).behave(name);
                command.reply(
                    "{ok: 0, code: 402, errmsg: 'x', errorLabels: ['SystemOverloadedError',"
                        + " 'RetryableError']}");
              });
    }
    session.startTransaction();
    stock.insertOne(new Document("_id", 1));
    session.commitTransaction();
    session.startTransaction();
    stock.insertMany(List.of(new Document("_id", 2)));
    session.abortTransaction();
    List<BsonDocument> inserts = set.member(0).commands("insert");
    assertThat(inserts).hasSize(3);
    assertThat(inserts.get(1)).isEqualTo(inserts.get(0)).containsKey("startTransaction");
    List<BsonDocument> commits = set.member(0).commands("commitTransaction");
    assertThat(commits).hasSize(2);
    assertThat(commits.get(1)).isEqualTo(commits.get(0));
    assertThat(set.member(0).commands("abortTransaction")).hasSize(2);
  }

  @Test
  void theFailureThatEndedItIsTheCauseOfLaterOnes() {
    connect("");
    session.startTransaction();
    stock.insertOne(new Document("_id", 1));
    TapException first = failure(() -> stock.insertOne(new Document("_id", 1)));
    set.member(0).answer("find", "{ok: 0, code: 251, errmsg: 'ended'}");
    set.member(0).answer("commitTransaction", "{ok: 0, code: 251, errmsg: 'ended'}");
    assertThat(failure(() -> stock.findOne(new Document()))).hasCause(first);
    assertThat(failure(session::commitTransaction)).hasCause(first);
  }

  @Test
  @Tag("full")
  void withoutAServerNothingHasBegun() {
    connect("serverSelectionTimeoutMS=3000");
    session.startTransaction();
    set.stepDownFor(client, 0);
    TapException timeout = failure(() -> stock.insertOne(new Document("_id", 1)));
    assertThat(timeout).isInstanceOf(TapTimeoutException.class);
    assertThat(timeout.errorLabels()).containsExactly(TapException.TRANSIENT_TRANSACTION_ERROR);
    set.elect(1);
    stock.insertOne(new Document("_id", 1));
    assertThat(set.member(1).last("insert")).containsEntry("startTransaction", BsonBoolean.TRUE);
  }

  @Test
  void theFirstFailureOfAnUnorderedBulkWriteIsNotHidden() {
    connect("");
    session.startTransaction();
    set.member(0)
        .on(
            "insert",
            command -> {
              set.member(0).answer("delete", "{ok: 0, code: 251, errmsg: 'ended'}");
              command.reply("{ok: 1, n: 0, writeErrors: [{index: 0, code: 11000, errmsg: 'x'}]}");
            });
    assertThatThrownBy(
            () ->
                stock
                    .bulk()
                    .options(new TapOptions().ordered(false))
                    .insertOne(new Document("_id", 1))
                    .deleteOne(new Document("_id", 2))
                    .run())
        .isInstanceOf(TapDuplicateKeyException.class);
    assertThat(set.member(0).commands("delete")).isEmpty();
  }

  @Test
  void stepsOutOfOrderAreRefused() {
    connect("");
    assertThatIllegalStateException()
        .isThrownBy(session::commitTransaction)
        .withMessageStartingWith("No transaction started");
    assertThatIllegalStateException()
        .isThrownBy(session::abortTransaction)
        .withMessageStartingWith("No transaction started");
    session.startTransaction();
    assertThat(session.hasActiveTransaction()).isTrue();
    assertThatIllegalStateException()
        .isThrownBy(session::startTransaction)
        .withMessageStartingWith("Transaction already in progress");
    session.abortTransaction();
    assertThat(session.hasActiveTransaction()).isFalse();
    assertThatIllegalStateException()
        .isThrownBy(session::abortTransaction)
        .withMessageStartingWith("Cannot call abortTransaction twice");
    assertThatIllegalStateException()
        .isThrownBy(session::commitTransaction)
        .withMessageStartingWith("Cannot call commitTransaction after calling abortTransaction");
    session.startTransaction();
    session.commitTransaction();
    assertThatIllegalStateException()
        .isThrownBy(session::abortTransaction)
        .withMessageStartingWith("Cannot call abortTransaction after calling commitTransaction");
    stock.findOne(new Document());
    assertThatIllegalStateException()
        .isThrownBy(session::commitTransaction)
        .withMessageStartingWith("No transaction started");
  }

  @Test
  void whatCannotBecomeATransactionIsRefused() {
    connect("w=0");
    assertThatIllegalArgumentException()
        .isThrownBy(session::startTransaction)
        .withMessageContaining("transactions do not support unacknowledged write concerns");
    assertThat(session.hasActiveTransaction()).isFalse();
    try (TapSession snapshot = client.startSession(TapSession.Kind.SNAPSHOT)) {
      assertThatIllegalStateException()
          .isThrownBy(snapshot::startTransaction)
          .withMessageStartingWith("Transactions are not supported in snapshot sessions");
    }
  }

  @Test
  void aTransactionWithoutStatementsIsNotSent() {
    connect("");
    session.startTransaction();
    session.commitTransaction();
    session.commitTransaction();
    session.startTransaction();
    session.abortTransaction();
    session.startTransaction();
    session.close();
    assertThat(set.member(0).commands()).isEmpty();
  }

  @Test
  void aSessionThatEndsAbortsItsTransaction() {
    connect("");
    session.startTransaction(new TapTransactionOptions().writeConcern(TapWriteConcern.MAJORITY));
    stock.insertOne(new Document());
    session.close();
    session.close();
    assertThat(set.member(0).commands("abortTransaction")).hasSize(1);
    assertThat(last("abortTransaction"))
        .containsEntry("txnNumber", new BsonInt64(1))
        .containsEntry("autocommit", BsonBoolean.FALSE)
        .containsEntry("writeConcern", BsonDocument.parse("{w: 'majority'}"))
        .containsEntry("lsid", last("insert").get("lsid"));
    assertThatIllegalStateException().isThrownBy(session::startTransaction);
  }

  @Test
  void anAbortIsRepeatedOnceAndNeverFails() {
    connect("retryWrites=false");
    set.member(0).on("abortTransaction", command -> command.breakStream(Status.UNAVAILABLE));
    session.startTransaction();
    stock.insertOne(new Document("_id", 1));
    session.abortTransaction();
    assertThat(set.member(0).commands("abortTransaction")).hasSize(2);
    set.member(0).on("abortTransaction", (FakeCommand command) -> command.fail(251, "", "gone"));
    session.startTransaction();
    stock.insertOne(new Document("_id", 2));
    session.abortTransaction();
    assertThat(set.member(0).commands("abortTransaction")).hasSize(3);
  }
}

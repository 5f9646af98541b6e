// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.grpc.Status;
import io.tapdb.driver.fake.FakeSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.bson.BsonDocument;
import org.bson.BsonTimestamp;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Retryable writes to a set, and explicit sessions. */
class TapSessionTest {
  private static final String AGAIN =
      "{ok: 0, code: 11602, codeName: 'InterruptedDueToReplStateChange', errmsg: 'x', errorLabels:"
          + " ['RetryableWriteError']}";
  private static final String NOTHING_DONE =
      "{ok: 0, code: 91, codeName: 'ShutdownInProgress', errmsg: 'y', errorLabels:"
          + " ['RetryableWriteError', 'NoWritesPerformed']}";

  @AutoClose private final FakeSet set = FakeSet.start(2);
  private TapClient client;

  private TapCollection<Document> connect(String options) {
    client = TapClient.connect(set.uri(options));
    return client.database().collection("stock");
  }

  @AfterEach
  void closeClient() {
    if (client != null) {
      client.close();
    }
  }

  private static long number(BsonDocument command) {
    return command.getInt64("txnNumber").getValue();
  }

  @Test
  void writesOfOneAfterTheOtherShareASession() {
    TapCollection<Document> stock = connect("");
    stock.insertOne(new Document("_id", 1));
    stock.async().deleteOne(new Document("_id", 1)).join();
    BsonDocument insert = set.member(0).last("insert");
    BsonDocument delete = set.member(0).last("delete");
    assertThat(number(insert)).isEqualTo(1);
    assertThat(number(delete)).isEqualTo(2);
    assertThat(delete.get("lsid")).isEqualTo(insert.get("lsid"));
  }

  @Test
  void aWriteWhoseAnswerIsLostIsSentAgainUnderItsNumber() {
    TapCollection<Document> stock = connect("");
    set.member(0)
        .on(
            "insert",
            command -> {
              set.elect(1);
              set.secondary(0);
              command.breakStream(Status.UNAVAILABLE);
            });
    assertThat(stock.insertOne(new Document("_id", 1)).insertedCount()).isEqualTo(1);
    BsonDocument first = set.member(0).last("insert");
    BsonDocument second = set.member(1).last("insert");
    assertThat(second).isEqualTo(first);
    stock.insertMany(List.of(new Document("_id", 2), new Document("_id", 3)));
    assertThat(number(set.member(1).last("insert"))).isEqualTo(2);
  }

  @Test
  void aLabelSaysThatAWriteMayBeSentAgain() {
    TapCollection<Document> stock = connect("");
    AtomicInteger count = new AtomicInteger();
    set.member(0)
        .on(
            "update",
            command ->
                command.reply(
                    switch (count.getAndIncrement()) {
                      case 0 -> AGAIN;
                      case 1 ->
                          "{ok: 1, n: 1, nModified: 1, writeConcernError: {code: 189, errmsg: 'x'},"
                              + " errorLabels: ['RetryableWriteError']}";
                      default -> "{ok: 1, n: 1, nModified: 1, retriedStmtIds: [0]}";
                    }));
    assertThat(
            stock
                .updateOne(new Document("_id", 1), Document.parse("{$inc: {n: 1}}"))
                .modifiedCount())
        .isEqualTo(1);
    assertThat(set.member(0).commands("update")).hasSize(3);
  }

  @Test
  void theFirstFailureIsReportedIfTheLastOneDidNothing() {
    // the limit ends the retries, and also has to cover the first connection on a busy machine
    TapCollection<Document> stock = connect("serverSelectionTimeoutMS=2000");
    AtomicInteger count = new AtomicInteger();
    set.member(0)
        .on(
            "insert",
            command -> command.reply(count.getAndIncrement() == 0 ? AGAIN : NOTHING_DONE));
    Throwable reported = catchThrowable(() -> stock.insertOne(new Document("_id", 1)));
    assertThat(reported).isInstanceOf(TapCommandException.class);
    assertThat(count).hasValueGreaterThan(1);
  }

  @Test
  void writesOfManyDocumentsAndThoseNobodyHearsOfHaveNoNumber() {
    TapCollection<Document> stock = connect("");
    stock.deleteMany(new Document());
    assertThat(set.member(0).last("delete")).doesNotContainKeys("txnNumber", "lsid");
    stock.bulk().deleteOne(new Document("_id", 1)).deleteMany(new Document("_id", 2)).run();
    assertThat(set.member(0).last("delete")).doesNotContainKeys("txnNumber", "lsid");
    stock.withWriteConcern(TapWriteConcern.of(0)).insertOne(new Document("_id", 1));
    assertThat(set.member(0).last("insert")).doesNotContainKeys("txnNumber", "lsid");
  }

  private static final String TIMES =
      ", operationTime: {$timestamp: {t: 7, i: 1}}, $clusterTime: {clusterTime: {$timestamp: {t: 8,"
          + " i: 1}}}";

  @Test
  void aCausalSessionReadsBehindWhatItDid() {
    TapCollection<Document> stock = connect("");
    set.member(0).answer("insert", "{ok: 1, n: 1" + TIMES + "}");
    try (TapSession session = client.startSession(TapSession.Kind.CAUSAL)) {
      TapCollection<Document> own = stock.withSession(session);
      own.insertOne(new Document("_id", 1));
      assertThat(session.operationTime()).isEqualTo(new BsonTimestamp(7, 1));
      own.withReadConcern(TapReadConcern.MAJORITY).findOne(new Document());
      BsonDocument find = set.member(0).last("find");
      assertThat(find.getDocument("readConcern"))
          .isEqualTo(
              BsonDocument.parse(
                  "{level: 'majority', afterClusterTime: {$timestamp: {t: 7, i: 1}}}"));
      assertThat(find.getDocument("$clusterTime").getTimestamp("clusterTime"))
          .isEqualTo(new BsonTimestamp(8, 1));
      assertThat(find.get("lsid")).isEqualTo(set.member(0).last("insert").get("lsid"));
      try (TapSession other = client.startSession(TapSession.Kind.CAUSAL)) {
        other.advance(session.operationTime(), session.clusterTime());
        stock.withSession(other).countDocuments(new Document());
        assertThat(
                set.member(0)
                    .last("aggregate")
                    .getDocument("readConcern")
                    .getTimestamp("afterClusterTime"))
            .isEqualTo(new BsonTimestamp(7, 1));
      }
    }
    stock.findOne(new Document());
    assertThat(set.member(0).last("find")).doesNotContainKeys("lsid", "readConcern");
  }

  @Test
  void aSnapshotSessionReadsAsOfOneMoment() {
    TapCollection<Document> stock = connect("");
    set.member(0)
        .answer(
            "find",
            "{ok: 1, cursor: {id: {$numberLong: '0'}, ns: 'test.stock', firstBatch: [],"
                + " atClusterTime: {$timestamp: {t: 5, i: 2}}}}");
    try (TapSession session = client.startSession(TapSession.Kind.SNAPSHOT)) {
      TapCollection<Document> own = stock.withSession(session);
      own.find().toList();
      assertThat(session.snapshotTime()).isEqualTo(new BsonTimestamp(5, 2));
      own.find().toList();
      assertThat(set.member(0).last("find").getDocument("readConcern"))
          .isEqualTo(
              BsonDocument.parse("{level: 'snapshot', atClusterTime: {$timestamp: {t: 5, i: 2}}}"));
    }
  }

  @Test
  void aClosedSessionIsNotUsed() {
    TapCollection<Document> stock = connect("");
    TapSession session = client.startSession(TapSession.Kind.PLAIN);
    session.close();
    session.close();
    assertThatThrownBy(() -> stock.withSession(session).findOne(new Document()))
        .isInstanceOf(IllegalStateException.class);
  }
}

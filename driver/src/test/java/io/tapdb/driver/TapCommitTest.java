// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.grpc.Status;
import io.tapdb.driver.fake.FakeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.bson.BsonDocument;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commits that fail: how they are repeated, and what the application learns. */
class TapCommitTest {
  private static final String STEPPED_DOWN =
      "{ok: 0, code: 11602, errmsg: 'x', errorLabels: ['RetryableWriteError']}";

  @AutoClose private final FakeSet set = FakeSet.start(2);
  private TapClient client;
  private TapSession session;

  /** Starts a transaction and runs a statement. */
  private void begin(TapTransactionOptions options) {
    begin(options, "retryWrites=false");
  }

  private void begin(TapTransactionOptions options, String uriOptions) {
    client = TapClient.connect(set.uri(uriOptions));
    session = client.startSession(TapSession.Kind.CAUSAL);
    session.startTransaction(options);
    client.database().collection("stock").withSession(session).insertOne(new Document());
  }

  @AfterEach
  void closeClient() {
    if (client != null) {
      client.close();
    }
  }

  private BsonDocument concern(int commit) {
    return set.member(0)
        .commands("commitTransaction")
        .get(commit)
        .getDocument("writeConcern", new BsonDocument());
  }

  private TapException failure() {
    return catchThrowableOfType(TapException.class, session::commitTransaction);
  }

  @Test
  void aLostCommitIsSentToTheNextPrimaryWithAMajority() {
    begin(new TapTransactionOptions());
    set.member(0)
        .on(
            "commitTransaction",
            command -> {
              set.elect(1);
              set.secondary(0);
              command.breakStream(Status.UNAVAILABLE);
            });
    session.commitTransaction();
    BsonDocument again = set.member(1).last("commitTransaction");
    assertThat(again.get("writeConcern"))
        .isEqualTo(BsonDocument.parse("{w: 'majority', wtimeout: {$numberLong: '10000'}}"));
    assertThat(again.get("txnNumber")).isEqualTo(set.member(0).last("insert").get("txnNumber"));
  }

  @Test
  void aCommitIsRepeatedOnceByItselfAndAsOftenAsTheApplicationWants() {
    begin(
        new TapTransactionOptions()
            .writeConcern(TapWriteConcern.of(2).withJournal(true).withTimeoutMillis(7)));
    set.member(0).answer("commitTransaction", STEPPED_DOWN);
    TapException first = failure();
    assertThat(first.errorLabels())
        .containsExactlyInAnyOrder(
            TapException.UNKNOWN_TRANSACTION_COMMIT_RESULT, "RetryableWriteError");
    assertThat(set.member(0).commands("commitTransaction")).hasSize(2);
    set.member(0).answer("commitTransaction", "{ok: 1}");
    session.commitTransaction();
    session.commitTransaction();
    assertThat(set.member(0).commands("commitTransaction")).hasSize(4);
    assertThat(concern(0))
        .isEqualTo(BsonDocument.parse("{w: 2, j: true, wtimeout: {$numberLong: '7'}}"));
    for (int repeated = 1; repeated < 4; repeated++) {
      assertThat(concern(repeated))
          .isEqualTo(BsonDocument.parse("{w: 'majority', j: true, wtimeout: {$numberLong: '7'}}"));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "{ok: 0, code: 50, errmsg: 'x'}                                   | true",
        "{ok: 1, writeConcernError: {code: 50, errmsg: 'x'}}              | true",
        "{ok: 1, writeConcernError: {code: 64, errmsg: 'x'}}              | true",
        "{ok: 1, writeConcernError: {code: 79, errmsg: 'x'}}              | false",
        "{ok: 1, writeConcernError: {code: 100, errmsg: 'x'}}             | false",
        "{ok: 0, code: 251, errmsg: 'x'}                                  | false",
        "{ok: 0, code: 112, errmsg: 'x'}                                  | false",
      })
  void onlySomeErrorsLeaveOpenWhetherItIsCommitted(String reply, boolean isOpen) {
    begin(new TapTransactionOptions());
    set.member(0).answer("commitTransaction", reply);
    assertThat(failure().hasErrorLabel(TapException.UNKNOWN_TRANSACTION_COMMIT_RESULT))
        .isEqualTo(isOpen);
    assertThat(set.member(0).commands("commitTransaction")).hasSize(1);
  }

  @Test
  @Tag("full")
  void aLostConnectionOrAMissingServerLeavesItOpen() {
    begin(new TapTransactionOptions(), "serverSelectionTimeoutMS=3000");
    set.member(0).on("commitTransaction", command -> command.breakStream(Status.UNAVAILABLE));
    TapException lost = failure();
    assertThat(lost).isInstanceOf(TapNetworkException.class);
    assertThat(lost.errorLabels()).containsExactly(TapException.UNKNOWN_TRANSACTION_COMMIT_RESULT);
    set.stepDownFor(client, 0);
    TapException noServer = failure();
    assertThat(noServer).isInstanceOf(TapTimeoutException.class);
    assertThat(noServer.errorLabels())
        .containsExactly(TapException.UNKNOWN_TRANSACTION_COMMIT_RESULT);
  }

  @Test
  void theFirstFailureIsReportedIfTheSecondAttemptDidNothing() {
    begin(new TapTransactionOptions());
    AtomicInteger count = new AtomicInteger();
    set.member(0)
        .on(
            "commitTransaction",
            command ->
                command.reply(
                    count.getAndIncrement() == 0
                        ? STEPPED_DOWN
                        : "{ok: 0, code: 91, errmsg: 'y', errorLabels: ['RetryableWriteError',"
                            + " 'NoWritesPerformed']}"));
    assertThat(((TapCommandException) failure()).code()).isEqualTo(11602);
  }
}

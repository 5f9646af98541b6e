// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tapdb.driver.fake.FakeCommand;
import io.tapdb.driver.fake.FakeSet;
import io.tapdb.testkit.Eventually;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.bson.Document;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Goal: what may have been written is never reported as "not started". */
class RefusedRetriesTest {
  private static final String STEPPED_DOWN =
      "{ok: 1, n: 1, writeConcernError: {code: 189, errmsg: 'x'}, errorLabels:"
          + " ['RetryableWriteError']}";
  private static final String NOT_READY =
      "{ok: 0, code: 262, errmsg: 'x', errorLabels: ['RetryableWriteError', 'NoWritesPerformed']}";

  /** As servers before 0.7 label it. */
  private static final String BUSY =
      "{ok: 0, code: 433, errmsg: 'busy', errorLabels: ['SystemOverloadedError', 'RetryableError']}";

  @AutoClose private final FakeSet set = FakeSet.start(1);
  @AutoClose private final TapClient client = TapClient.connect(set.uri(""));
  private final TapCollection<Document> stock = client.database().collection("stock");

  /** Answers a command with these replies, and then always with the last. */
  private void answer(String name, String... replies) {
    AtomicInteger count = new AtomicInteger();
    set.member(0)
        .on(
            name,
            each -> each.reply(replies[Math.min(count.getAndIncrement(), replies.length - 1)]));
  }

  @Test
  @Tag("full")
  void aCommitStaysUnknownHoweverOftenItsRepetitionIsRefused() {
    TapSession session = client.startSession(TapSession.Kind.CAUSAL);
    session.startTransaction();
    stock.withSession(session).insertOne(new Document());
    answer("commitTransaction", STEPPED_DOWN, BUSY);
    for (int commit = 0; commit < 2; commit++) {
      TapCommandException reported =
          catchThrowableOfType(TapCommandException.class, session::commitTransaction);
      assertThat(reported.code()).isEqualTo(189);
      assertThat(reported.errorLabels()).contains(TapException.UNKNOWN_TRANSACTION_COMMIT_RESULT);
    }
  }

  @Test
  void aCommitStaysUnknownWhenTheClientIsClosed() {
    TapSession session = client.startSession(TapSession.Kind.CAUSAL);
    session.startTransaction();
    stock.withSession(session).insertOne(new Document());
    answer("commitTransaction", STEPPED_DOWN);
    assertThat(catchThrowableOfType(TapException.class, session::commitTransaction)).isNotNull();
    client.close();
    assertThat(catchThrowableOfType(TapException.class, session::commitTransaction).errorLabels())
        .contains(TapException.UNKNOWN_TRANSACTION_COMMIT_RESULT);
  }

  @Test
  void aWriteReportsTheLastAttemptThatMayHaveWritten() {
    answer("insert", NOT_READY, STEPPED_DOWN, NOT_READY, BUSY);
    assertThat(
            catchThrowableOfType(TapCommandException.class, () -> stock.insertOne(new Document()))
                .code())
        .isEqualTo(189);
  }

  @Test
  void aBulkWriteWhoseFirstCommandWasExecutedDoesNotInviteARetry() {
    answer("delete", BUSY);
    TapBulk<Document> bulk =
        stock.bulk().insertOne(new Document("_id", 1)).deleteOne(new Document("_id", 2));
    TapCommandException reported = catchThrowableOfType(TapCommandException.class, bulk::run);
    assertThat(reported).hasMessageContaining("the first statements were executed");
    assertThat(reported.errorLabels()).containsExactly("SystemOverloadedError");
  }

  @Test
  void closingTheClientLeavesTheOutcomeOfASentWriteUnknown() {
    Queue<FakeCommand> held = set.member(0).hold("insert");
    CompletableFuture<?> write = stock.async().insertOne(new Document());
    Eventually.until("the server has it", () -> !held.isEmpty());
    client.close();
    assertThat(write.handle((result, failure) -> failure).join())
        .isInstanceOf(TapNetworkException.class);
  }

  @Test
  void aRetryThatCannotBeSentLeavesTheOutcomeUnknown() {
    set.member(0)
        .on(
            "insert",
            command -> {
              set.secondary(0);
              command.reply(STEPPED_DOWN);
            });
    CompletableFuture<?> write = stock.async().insertOne(new Document());
    Eventually.until(
        "the retry waits",
        () ->
            !set.member(0).commands("insert").isEmpty()
                && client.topology().getString("type").equals("ReplicaSetNoPrimary"));
    // the monitor may report that before the insert's reply is read; this reply comes behind it
    stock.withReadPreference(TapReadPreference.SECONDARY).find().first();
    client.close();
    assertThat(write.handle((result, failure) -> failure).join())
        .isInstanceOf(TapNetworkException.class);
  }
}

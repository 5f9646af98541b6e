// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.driver.fake.FakeSet;
import io.tapdb.testkit.Eventually;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Functions that run in a transaction, in the blocking and the asynchronous way. */
class WithTransactionTest {
  private static final String CONFLICT =
      "{ok: 0, code: 112, errmsg: 'x', errorLabels: ['TransientTransactionError']}";

  @AutoClose private final FakeSet set = FakeSet.start(1);
  private final TapClient client = TapClient.connect(set.uri(""));
  private final TapSession session = client.startSession(TapSession.Kind.CAUSAL);
  private final TapCollection<Document> stock =
      client.database().collection("stock").withSession(session);

  @AfterEach
  void closeClient() {
    client.close();
  }

  /** How a function runs. */
  enum Way {
    BLOCKING,
    ASYNCHRONOUS;

    <R> R run(TapSession session, Supplier<R> body) {
      if (this == BLOCKING) {
        return session.withTransaction(body);
      }
      try {
        return session
            .withTransactionAsync(() -> CompletableFuture.supplyAsync(body))
            .get(20, TimeUnit.SECONDS);
      } catch (ExecutionException e) {
        throw (RuntimeException) e.getCause();
      } catch (Exception e) {
        throw new AssertionError(e);
      }
    }
  }

  /** Answers the first commands of this name with these replies, and the others normally. */
  private void answerFirst(String command, String... replies) {
    AtomicInteger count = new AtomicInteger();
    set.member(0)
        .on(
            command,
            received -> {
              int index = count.getAndIncrement();
              if (index < replies.length) {
                received.reply(replies[index]);
              } else {
                set.member(0).handle(received);
              }
            });
  }

  private List<String> commands() {
    return set.member(0).commands().stream().map(command -> command.name()).toList();
  }

  private long insert() {
    return stock.insertOne(new Document("_id", 1)).insertedCount();
  }

  @ParameterizedTest
  @EnumSource
  void theResultIsReturnedAfterTheCommit(Way way) {
    assertThat(way.run(session, this::insert)).isEqualTo(1);
    assertThat(commands()).containsExactly("insert", "commitTransaction");
  }

  @ParameterizedTest
  @EnumSource
  void aConflictRunsTheFunctionAgainUnderAnotherNumber(Way way) {
    answerFirst("insert", CONFLICT, CONFLICT);
    assertThat(way.run(session, this::insert)).isEqualTo(1);
    assertThat(commands())
        .containsExactly(
            "insert",
            "abortTransaction",
            "insert",
            "abortTransaction",
            "insert",
            "commitTransaction");
    assertThat(set.member(0).last("commitTransaction").getInt64("txnNumber").getValue())
        .isEqualTo(3);
  }

  @ParameterizedTest
  @EnumSource
  void aConflictAtTheCommitRunsTheFunctionAgain(Way way) {
    answerFirst("commitTransaction", CONFLICT);
    set.member(0).answer("insert", "{ok: 1, n: 1}");
    assertThat(way.run(session, this::insert)).isEqualTo(1);
    assertThat(commands())
        .containsExactly("insert", "commitTransaction", "insert", "commitTransaction");
  }

  @ParameterizedTest
  @EnumSource
  void aCommitWithAnOpenOutcomeIsRepeatedAlone(Way way) {
    answerFirst("commitTransaction", "{ok: 1, writeConcernError: {code: 64, errmsg: 'x'}}");
    assertThat(way.run(session, this::insert)).isEqualTo(1);
    assertThat(commands()).containsExactly("insert", "commitTransaction", "commitTransaction");
  }

  @ParameterizedTest
  @EnumSource
  void otherExceptionsAbortIt(Way way) {
    assertThatThrownBy(
            () ->
                way.run(
                    session,
                    () -> {
                      insert();
                      throw new IllegalStateException("too few apples");
                    }))
        .hasStackTraceContaining("too few apples");
    assertThat(commands()).containsExactly("insert", "abortTransaction");
    assertThat(session.hasActiveTransaction()).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void aFunctionMayEndTheTransactionItself(Way way) {
    assertThat(
            way.run(
                session,
                () -> {
                  long inserted = insert();
                  session.abortTransaction();
                  return inserted;
                }))
        .isEqualTo(1);
    assertThat(commands()).containsExactly("insert", "abortTransaction");
  }

  @Test
  void aMethodWithAResultIsAFunctionAndOthersAreActions() {
    assertThat(session.withTransaction(this::insert)).isEqualTo(1);
    session.withTransaction(stock::drop);
    assertThat(commands())
        .containsExactly("insert", "commitTransaction", "drop", "commitTransaction");
  }

  @Test
  void anActionNeedsNoResult() {
    session.withTransaction((Runnable) this::insert, new TapTransactionOptions());
    session.withTransaction(
        () -> {
          stock.deleteOne(new Document("_id", 1));
        });
    assertThat(commands())
        .containsExactly("insert", "commitTransaction", "delete", "commitTransaction");
  }

  @Test
  void anAsynchronousFunctionUsesFutures() throws Exception {
    answerFirst("delete", CONFLICT);
    session
        .withTransactionAsync(
            () ->
                stock
                    .async()
                    .findOne(new Document())
                    .thenCompose(found -> stock.async().deleteOne(new Document("_id", 1))))
        .get(20, TimeUnit.SECONDS);
    assertThat(commands())
        .containsExactly(
            "find", "delete", "abortTransaction", "find", "delete", "commitTransaction");
  }

  @Test
  void aSessionClosedTooEarlyIsNotMistakenForACommit() {
    CompletableFuture<String> step = new CompletableFuture<>();
    CompletableFuture<String> all = session.withTransactionAsync(() -> step);
    session.close();
    step.complete("done");
    assertThatThrownBy(all::join)
        .hasMessageContaining("closed before its transaction was committed");
  }

  @Test
  void aCancelledFunctionIsNotCommitted() throws Exception {
    CompletableFuture<String> step = new CompletableFuture<>();
    CompletableFuture<String> all =
        session.withTransactionAsync(
            () -> stock.async().insertOne(new Document()).thenCompose(done -> step));
    all.cancel(true);
    step.complete("done");
    Eventually.until("it is aborted", () -> commands().contains("abortTransaction"));
    assertThat(commands()).containsExactly("insert", "abortTransaction");
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tapdb.acceptance.SharedSet;
import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapCommandException;
import io.tapdb.driver.TapDuplicateKeyException;
import io.tapdb.driver.TapException;
import io.tapdb.driver.TapSession;
import io.tapdb.driver.TapTransactionOptions;
import io.tapdb.driver.TapWriteConcern;
import io.tapdb.harness.set.TestCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Goal: transactions of TapDB's driver keep their promises on a set of three processes. */
@ExtendWith(SharedSet.class)
@Tag("full")
class DriverTransactionsTest {
  private static final int CLERKS = 4;
  private static final int TRANSFERS = 25;
  private static final int ACCOUNTS = 5;
  private static final int BALANCE = 100;

  private static TestCluster set;
  private static TapClient client;
  private static TapCollection<Document> accounts;

  @BeforeAll
  static void start(TestCluster shared) {
    set = shared;
    client = set.connect("&w=majority");
    accounts = client.database().collection("accounts");
  }

  @AfterAll
  static void stop() {
    client.close();
  }

  @BeforeEach
  void openAccounts() {
    accounts.deleteMany(new Document());
    List<Document> all = new ArrayList<>();
    for (int i = 0; i < ACCOUNTS; i++) {
      all.add(new Document("_id", i).append("balance", BALANCE));
    }
    accounts.insertMany(all);
  }

  private static Document id(int id) {
    return new Document("_id", id);
  }

  private static Document increment(int amount) {
    return new Document("$inc", new Document("balance", amount));
  }

  private static int balance(TapCollection<Document> where, int account) {
    return where.findOne(id(account)).getInteger("balance");
  }

  @Test
  void othersSeeAllOfItOrNothing() {
    try (TapSession session = client.startSession(TapSession.Kind.CAUSAL)) {
      TapCollection<Document> mine = accounts.withSession(session);
      session.startTransaction();
      mine.updateOne(id(0), increment(-10));
      mine.insertOne(id(9));
      assertThat(balance(mine, 0)).isEqualTo(90);
      assertThat(balance(accounts, 0)).isEqualTo(100);
      assertThat(accounts.findOne(id(9))).isNull();
      assertThat(mine.find().batchSize(2).toList()).hasSize(ACCOUNTS + 1);
      assertThat(mine.aggregate(List.of()).batchSize(1).first()).isNotNull();
      session.commitTransaction();
      session.commitTransaction();
      assertThat(balance(accounts, 0)).isEqualTo(90);
      session.startTransaction();
      mine.deleteMany(new Document());
      session.abortTransaction();
      assertThat(accounts.countDocuments(new Document())).isEqualTo(ACCOUNTS + 1);
    }
  }

  @Test
  void aClosedSessionLeavesNothingBehind() {
    try (TapSession session = client.startSession(TapSession.Kind.PLAIN)) {
      session.startTransaction();
      accounts.withSession(session).updateOne(id(1), increment(1));
    }
    accounts.updateOne(id(1), increment(5));
    assertThat(balance(accounts, 1)).isEqualTo(105);
  }

  @Test
  void aConflictSaysThatTheWholeCanBeRunAgain() {
    try (TapSession first = client.startSession(TapSession.Kind.CAUSAL);
        TapSession second = client.startSession(TapSession.Kind.CAUSAL)) {
      first.startTransaction();
      second.startTransaction();
      accounts.withSession(first).findOne(id(0));
      accounts.withSession(second).updateOne(id(2), increment(1));
      TapCommandException conflict =
          catchThrowableOfType(
              TapCommandException.class,
              () -> accounts.withSession(first).updateOne(id(2), increment(1)));
      assertThat(conflict.code()).isEqualTo(112);
      assertThat(conflict.errorLabels()).containsExactly(TapException.TRANSIENT_TRANSACTION_ERROR);
      second.commitTransaction();
    }
    assertThat(balance(accounts, 2)).isEqualTo(101);
  }

  @Test
  void aFailedStatementIsTheCauseOfTheFailedCommit() {
    try (TapSession session = client.startSession(TapSession.Kind.CAUSAL)) {
      session.startTransaction();
      TapException duplicate =
          catchThrowableOfType(
              TapDuplicateKeyException.class,
              () -> accounts.withSession(session).insertMany(List.of(id(8), id(0))));
      TapCommandException commit =
          catchThrowableOfType(TapCommandException.class, session::commitTransaction);
      assertThat(commit.code()).isEqualTo(251);
      assertThat(commit).hasCause(duplicate);
    }
  }

  @Test
  void anAsynchronousTransactionIsCommittedWithItsFuture() throws Exception {
    try (TapSession session = client.startSession(TapSession.Kind.CAUSAL)) {
      var mine = accounts.withSession(session).async();
      session
          .withTransactionAsync(
              () ->
                  mine.updateOne(id(0), increment(-1))
                      .thenCompose(done -> mine.updateOne(id(1), increment(1))))
          .get(60, TimeUnit.SECONDS);
    }
    assertThat(balance(accounts, 0) + balance(accounts, 1)).isEqualTo(2 * BALANCE);
    assertThat(balance(accounts, 1)).isEqualTo(101);
  }

  @Test
  void everyTransferHappensOnceAlthoughThePrimaryIsKilled() throws Exception {
    TapCollection<Document> transfers = client.database().collection("transfers");
    AtomicInteger done = new AtomicInteger();
    try (ExecutorService clerks = Executors.newFixedThreadPool(CLERKS)) {
      List<Future<?>> work = new ArrayList<>();
      for (int clerk = 0; clerk < CLERKS; clerk++) {
        int number = clerk;
        work.add(clerks.submit(() -> transferAll(number, transfers, done)));
      }
      TestCluster.await("some transfers", () -> done.get() >= CLERKS * TRANSFERS / 4);
      int killed = set.primary();
      set.process(killed).kill();
      for (Future<?> each : work) {
        each.get(3, TimeUnit.MINUTES);
      }
      set.startMember(killed);
    }
    assertThat(transfers.countDocuments(new Document())).isEqualTo(CLERKS * TRANSFERS);
    int[] expected = new int[ACCOUNTS];
    for (Document transfer : transfers.find()) {
      expected[transfer.getInteger("from")]--;
      expected[transfer.getInteger("to")]++;
    }
    for (int account = 0; account < ACCOUNTS; account++) {
      assertThat(balance(accounts, account)).isEqualTo(BALANCE + expected[account]);
    }
  }

  private static void transferAll(
      int clerk, TapCollection<Document> transfers, AtomicInteger done) {
    try (TapSession session = client.startSession(TapSession.Kind.CAUSAL)) {
      for (int i = 0; i < TRANSFERS; i++) {
        int from = (clerk + i) % ACCOUNTS;
        int to = (from + 1 + i % 3) % ACCOUNTS;
        Document transfer =
            new Document("_id", clerk * TRANSFERS + i).append("from", from).append("to", to);
        session.withTransaction(
            () -> {
              accounts.withSession(session).updateOne(id(from), increment(-1));
              accounts.withSession(session).updateOne(id(to), increment(1));
              transfers.withSession(session).insertOne(transfer);
            },
            new TapTransactionOptions().writeConcern(TapWriteConcern.MAJORITY));
        done.incrementAndGet();
      }
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.SharedSet;
import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapDatabase;
import io.tapdb.harness.set.TestCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.bson.Document;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Goal: the sum of all accounts is always right, and each transfer happens once, although the
 * primary is killed. Method: clients transfer money between accounts in two collections and record
 * each transfer in a third one, as an application would, while others read all accounts.
 */
@ExtendWith(SharedSet.class)
@Tag("release")
class TransfersTest {
  private static final int TRANSFERRING = 4;
  private static final int MORE = 50;

  private static TestCluster set;

  @BeforeAll
  static void start(TestCluster shared) {
    set = shared;
  }

  @Test
  void withTheOfficialDriver() throws Exception {
    try (OfficialBank bank = new OfficialBank(set.uri("").replace("tapdb:", "mongodb:"))) {
      run(bank);
    }
  }

  @Test
  void withTheDriverOfTapDb() throws Exception {
    try (TapBank bank = new TapBank(set.connect(""))) {
      run(bank);
    }
  }

  private void run(Bank bank) throws Exception {
    set.awaitHealthy();
    bank.open();
    AtomicBoolean enough = new AtomicBoolean();
    AtomicInteger transfers = new AtomicInteger();
    AtomicInteger reads = new AtomicInteger();
    List<CompletableFuture<Void>> clients = new ArrayList<>();
    for (int i = 0; i < TRANSFERRING; i++) {
      clients.add(repeat(enough, transfers, () -> transfer(bank)));
    }
    clients.add(
        repeat(enough, reads, () -> assertThat(bank.sum()).as("sum").isEqualTo(Bank.TOTAL)));

    awaitMore(transfers, reads, clients);
    int primary = set.primary();
    set.process(primary).kill();
    awaitMore(transfers, reads, clients);
    set.startMember(primary);
    awaitMore(transfers, reads, clients);
    enough.set(true);
    for (CompletableFuture<Void> client : clients) {
      client.get();
    }
    assertThat(bank.sum()).isEqualTo(Bank.TOTAL);
    try (TapClient client = set.connect("")) {
      assertBooked(client.database(Bank.DATABASE), transfers.get());
    }
  }

  private static void transfer(Bank bank) {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    bank.transfer(
        random.nextInt(Bank.CUSTOMERS), random.nextInt(Bank.CUSTOMERS), random.nextInt(-5, 6));
  }

  private static CompletableFuture<Void> repeat(
      AtomicBoolean enough, AtomicInteger count, Runnable action) {
    return CompletableFuture.runAsync(
        () -> {
          while (!enough.get()) {
            action.run();
            count.incrementAndGet();
          }
        },
        task -> Thread.ofPlatform().start(task));
  }

  private static void awaitMore(
      AtomicInteger transfers, AtomicInteger reads, List<CompletableFuture<Void>> clients) {
    int before = transfers.get();
    int readBefore = reads.get();
    TestCluster.await(
        "more transfers",
        () ->
            (transfers.get() > before + MORE && reads.get() > readBefore + 2)
                || clients.stream().anyMatch(CompletableFuture::isDone));
  }

  /** Checks each account against the recorded transfers. */
  private static void assertBooked(TapDatabase bank, int transfers) {
    int[] checking = new int[Bank.CUSTOMERS];
    int[] savings = new int[Bank.CUSTOMERS];
    int booked = 0;
    for (Document transfer : bank.collection("transfers").find()) {
      checking[transfer.getInteger("from")] -= transfer.getInteger("amount");
      savings[transfer.getInteger("to")] += transfer.getInteger("amount");
      booked++;
    }
    assertThat(booked).isEqualTo(transfers);
    for (int customer = 0; customer < Bank.CUSTOMERS; customer++) {
      Document id = new Document("_id", customer);
      assertThat(bank.collection("checking").findOne(id))
          .containsEntry("balance", Bank.EACH + checking[customer]);
      assertThat(bank.collection("savings").findOne(id))
          .containsEntry("balance", Bank.EACH + savings[customer]);
    }
  }
}

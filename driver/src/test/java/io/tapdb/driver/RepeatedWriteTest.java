// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.tapdb.driver.fake.FakeCommand;
import io.tapdb.driver.fake.FakeServer;
import io.tapdb.driver.fake.FakeSet;
import io.tapdb.testkit.Eventually;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Retried writes, however late they fail and however the client discovered the set. */
class RepeatedWriteTest {
  private static final String STEPPED_DOWN =
      "{ok: 1, n: 1, writeConcernError: {code: 189, errmsg: 'x'}, errorLabels:"
          + " ['RetryableWriteError']}";

  @AutoClose private final FakeSet set = FakeSet.start(2);
  private TapClient client;

  private TapCollection<Document> connect(String uri) {
    client = TapClient.connect(uri);
    return client.database().collection("stock");
  }

  @AfterEach
  void closeClient() {
    if (client != null) {
      client.close();
    }
  }

  private static void untilOlderThan(int millis, long startNanos) {
    long end = startNanos + TimeUnit.MILLISECONDS.toNanos(millis);
    Eventually.until("time goes by", () -> System.nanoTime() - end > 0);
  }

  private static TapWriteResult get(CompletableFuture<TapWriteResult> write) throws Exception {
    return write.get(20, TimeUnit.SECONDS);
  }

  @Test
  void aWriteMayFailLaterThanAServerIsLookedFor() throws Exception {
    TapCollection<Document> stock = connect(set.uri("serverSelectionTimeoutMS=300"));
    Queue<FakeCommand> held = set.member(0).hold("insert");
    long start = System.nanoTime();
    CompletableFuture<TapWriteResult> sent = stock.async().insertOne(new Document("_id", 1));
    CompletableFuture<TapWriteResult> awaited =
        CompletableFuture.supplyAsync(() -> stock.insertOne(new Document("_id", 2)));
    Eventually.until("both are there", () -> held.size() == 2);
    untilOlderThan(400, start);
    set.member(0).behave("insert");
    held.forEach(command -> command.reply(STEPPED_DOWN));
    assertThat(get(sent).insertedCount()).isEqualTo(1);
    assertThat(get(awaited).insertedCount()).isEqualTo(1);
    assertThat(set.member(0).commands("insert")).hasSize(4);
  }

  @Test
  @Tag("full")
  void whatAFrozenPrimaryHasAndWhatWaitsForItGoToTheNextOne() throws Exception {
    // it fails after the selection timeout, and only then is there another server
    TapCollection<Document> stock =
        connect(
            set.uri(
                "serverSelectionTimeoutMS=2000&heartbeatFrequencyMS=2500&connectTimeoutMS=100"
                    + "&sessions=1&maxInFlight=1"));
    client.onTopologyChange(
        report -> {
          if (report.getString("type").equals("ReplicaSetNoPrimary")) {
            set.elect(1);
          }
        });
    set.member(0).freeze();
    CompletableFuture<TapWriteResult> sent = stock.async().insertOne(new Document("_id", 1));
    CompletableFuture<TapWriteResult> unsent = stock.async().insertOne(new Document("_id", 2));
    assertThat(get(sent).insertedCount()).isEqualTo(1);
    assertThat(get(unsent).insertedCount()).isEqualTo(1);
    assertThat(set.member(0).commands("insert")).hasSize(1);
    assertThat(set.member(1).commands("insert")).hasSize(2);
  }

  @Test
  void severalHostsWithoutTheNameOfTheirSetGetNumberedWrites() {
    connect("tapdb://" + set.member(1).host() + "," + set.member(0).host() + "/")
        .insertOne(new Document("_id", 1));
    assertThat(set.member(0).last("insert")).containsKeys("lsid", "txnNumber");
  }

  @Test
  void aMemberCalledDirectlyGetsNumberedWrites() {
    TapCollection<Document> stock = connect(set.member(0).uri(""));
    set.member(0)
        .on(
            "insert",
            command -> {
              set.member(0).behave("insert");
              command.breakStream(Status.UNAVAILABLE);
            });
    assertThat(stock.insertOne(new Document("_id", 1)).insertedCount()).isEqualTo(1);
    assertThat(set.member(0).commands("insert")).hasSize(2);
    assertThat(set.member(0).last("insert")).isEqualTo(set.member(0).commands("insert").getFirst());
  }

  @Test
  void anUnreachableMemberStillCountsAsAMember() throws Exception {
    TapCollection<Document> stock = connect(set.member(0).uri(""));
    set.member(0).stop();
    Eventually.until(
        "the loss is noticed",
        () ->
            client
                .topology()
                .getList("servers", Document.class)
                .getFirst()
                .getString("type")
                .equals("Unknown"));
    CompletableFuture<TapWriteResult> write = stock.async().insertOne(new Document("_id", 1));
    CompletableFuture<Document> read = stock.async().findOne(new Document());
    set.member(0).startAgain();
    assertThat(get(write).insertedCount()).isEqualTo(1);
    read.get(20, TimeUnit.SECONDS);
    assertThat(set.member(0).last("insert")).containsKeys("lsid", "txnNumber");
    assertThat(set.member(0).last("find")).containsKey("$readPreference");
  }

  @Test
  void aServerOutsideEverySetGetsNoNumbers() {
    try (FakeServer alone = FakeServer.start()) {
      connect(alone.uri("")).insertOne(new Document("_id", 1));
      assertThat(alone.last("insert")).doesNotContainKeys("lsid", "txnNumber");
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.fake.FakeCommand;
import io.tapdb.driver.fake.FakeSet;
import io.tapdb.testkit.Eventually;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.Document;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A closed client ends its sessions on the servers. */
class EndedSessionsTest {
  @AutoClose private final FakeSet set = FakeSet.start(2);

  private TapClient connect() {
    return TapClient.connect(set.uri(""));
  }

  private static void insert(TapClient client) {
    client.database().collection("stock").insertOne(new Document("_id", 1));
  }

  @Test
  void theSessionsOfWritesAndOfApplicationsEndWithTheClient() {
    try (TapClient client = connect()) {
      try (TapSession session = client.startSession(TapSession.Kind.CAUSAL)) {
        client.database().collection("stock").withSession(session).findOne(new Document());
        insert(client);
      }
      assertThat(set.member(0).commands("endSessions")).isEmpty();
    }
    BsonDocument end = set.member(0).last("endSessions");
    assertThat(end.getArray("endSessions"))
        .containsExactlyInAnyOrderElementsOf(
            new BsonArray(
                List.of(
                    set.member(0).last("insert").get("lsid"),
                    set.member(0).last("find").get("lsid"))));
  }

  @Test
  void aClientWithoutSessionsEndsNone() {
    try (TapClient client = connect()) {
      client.database().collection("stock").findOne(new Document());
    }
    assertThat(set.member(0).commands("endSessions")).isEmpty();
  }

  @Test
  void aServerThatDoesNotAnswerIsNotWaitedForLong() {
    TapClient client = connect();
    insert(client);
    set.member(0).freeze();
    CompletableFuture<Document> inFlight =
        client.database().async().runCommand(new Document("echo", 1));
    long start = System.nanoTime();
    client.close();
    assertThat(System.nanoTime() - start).isLessThan(TimeUnit.SECONDS.toNanos(10));
    assertThat(inFlight).isCompletedExceptionally();
    assertThat(set.member(0).commands("endSessions")).hasSize(1);
  }

  @Test
  void aClientCanBeClosedInACallback() {
    TapClient client = connect();
    insert(client);
    Queue<FakeCommand> held = set.member(0).hold("echo");
    CompletableFuture<Void> closed =
        client.database().async().runCommand(new Document("echo", 1)).thenRun(client::close);
    Eventually.until("it is there", () -> held.size() == 1);
    set.member(0).handle(held.poll());
    Eventually.until("it is closed", closed::isDone);
    assertThat(closed).isCompleted();
  }
}

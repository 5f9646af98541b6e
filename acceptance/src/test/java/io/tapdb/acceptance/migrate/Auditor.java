// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoException;
import com.mongodb.ReadConcern;
import com.mongodb.TransactionOptions;
import com.mongodb.WriteConcern;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import io.tapdb.harness.migrate.Move;
import io.tapdb.harness.node.ToolProcess;
import io.tapdb.testkit.Delays;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.bson.Document;

/**
 * Reads snapshots of a target that follows. Each must have whole transfers of {@link Clients}, and
 * no fewer than the one before, as it would if old changes were applied again.
 */
final class Auditor implements AutoCloseable {
  private final MongoClient client;
  private final CompletableFuture<Void> reading;
  private volatile long transfers = -1;
  private volatile boolean isClosed;

  Auditor(Deployment target) {
    client = target.client();
    reading = CompletableFuture.runAsync(this::read, Thread.ofPlatform().daemon()::start);
  }

  private void read() {
    while (!isClosed) {
      try (ClientSession session = client.startSession()) {
        check(session);
      } catch (MongoException down) {
        // the next snapshot is taken on the new primary
      }
      Delays.inject(Duration.ofMillis(40));
    }
  }

  private void check(ClientSession session) {
    session.startTransaction(
        TransactionOptions.builder()
            .readConcern(ReadConcern.SNAPSHOT)
            .writeConcern(WriteConcern.MAJORITY)
            .build());
    List<Document> accounts =
        client.getDatabase("shop").getCollection("accounts").find(session).into(new ArrayList<>());
    long logged = client.getDatabase("audit").getCollection("transfers").countDocuments(session);
    session.commitTransaction();

    assertThat(sum(accounts, "balance")).as("the sum of all accounts").isZero();
    assertThat(sum(accounts, "bookings")).as("the bookings of all transfers").isEqualTo(2 * logged);
    assertThat(logged).as("the number of transfers").isGreaterThanOrEqualTo(transfers);
    transfers = logged;
  }

  private static long sum(List<Document> accounts, String field) {
    return accounts.stream().mapToLong(account -> account.getInteger(field, 0)).sum();
  }

  /** Waits until the tool has brought the transfers that the origin has now. */
  void awaitTransfersOf(Deployment origin, ToolProcess tool) {
    long wanted = origin.client().getDatabase("audit").getCollection("transfers").countDocuments();
    Move.await(tool, wanted + " transfers", () -> transfers >= wanted || reading.isDone());
  }

  /** Throws if a snapshot was wrong. */
  @Override
  public void close() {
    isClosed = true;
    reading.join();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.transaction;

import io.tapdb.driver.TapClient;
import io.tapdb.harness.load.BusyClients;
import io.tapdb.harness.transaction.CommandSession;
import io.tapdb.harness.transaction.CommandTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.bson.Document;

/** How long other writes wait while a large transaction commits. */
final class CommitPause {
  private static final Document W1 = new Document("w", 1).append("j", false);
  private static final String COLLECTION = "large";
  private static final long LOOK_NANOS = 100_000;

  /** Documents of one statement, whose message has to be below the limit. */
  private static final int STATEMENT_BYTES = 16 << 20;

  private final TapClient client;

  CommitPause(TapClient client) {
    this.client = client;
    client.database().collection("probe").insertOne(new Document("_id", 1).append("n", 0));
    client.database().createCollection(COLLECTION);
  }

  /**
   * Commits transactions while one client updates another document without pause.
   *
   * @param bytes size of each document
   * @return for each commit, the milliseconds of the longest update at that time, in order
   */
  List<Double> millis(int rounds, int documents, int bytes) {
    List<Double> longest = new ArrayList<>();
    CommandSession session = new CommandSession(client);
    try (BusyClients probe = new BusyClients(1, this::update)) {
      probe.runFor(1);
      for (int round = 0; round < rounds; round++) {
        CommandTransaction transaction = session.begin();
        fill(transaction, documents, bytes);
        awaitNext(probe);
        var unused = probe.newLatencies();
        transaction.commit(W1);
        awaitNext(probe);
        longest.add(probe.newLatencies().getMaxValue() / 1e6);
        client.database().collection(COLLECTION).deleteMany(new Document());
      }
    }
    return longest.stream().sorted().toList();
  }

  private void update() {
    Document statement =
        new Document("q", new Document("_id", 1))
            .append("u", new Document("$inc", new Document("n", 1)));
    var unused =
        client
            .database()
            .runCommand(
                new Document("update", "probe")
                    .append("updates", List.of(statement))
                    .append("writeConcern", W1));
  }

  private static void fill(CommandTransaction transaction, int documents, int bytes) {
    String text = "x".repeat(bytes);
    int max = Math.min(documents, STATEMENT_BYTES / bytes);
    for (int from = 0; from < documents; from += max) {
      List<Document> some = new ArrayList<>();
      for (int i = from; i < Math.min(documents, from + max); i++) {
        some.add(new Document("_id", i).append("text", text));
      }
      transaction.insert(COLLECTION, some.toArray(Document[]::new));
    }
  }

  /** Waits until an update that begins after this call has ended. */
  private static void awaitNext(BusyClients probe) {
    long before = probe.done();
    while (probe.done() < before + 2) {
      LockSupport.parkNanos(LOOK_NANOS);
    }
  }
}

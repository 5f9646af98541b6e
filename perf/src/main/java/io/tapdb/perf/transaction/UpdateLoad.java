// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.transaction;

import io.tapdb.driver.TapClient;
import io.tapdb.harness.transaction.CommandSession;
import io.tapdb.harness.transaction.CommandTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.bson.Document;

/**
 * Updates of small documents at {@code w: majority}, alone or in transactions. Each client has its
 * own documents, so that none meets another.
 */
final class UpdateLoad {
  private static final int CLIENTS = 128;
  private static final int DOCUMENTS_EACH = 100;
  private static final Document CHANGE = new Document("$inc", new Document("n", 1));
  private static final Document MAJORITY = new Document("w", "majority");

  private final TapClient client;
  private final String collection;
  private final AtomicInteger clients = new AtomicInteger();
  private final ThreadLocal<Documents> mine;

  /** Creates the documents. */
  UpdateLoad(TapClient client, String collection) {
    this.client = client;
    this.collection = collection;
    this.mine =
        ThreadLocal.withInitial(
            () -> new Documents(new CommandSession(client), clients.getAndIncrement() % CLIENTS));
    String text = "x".repeat(100);
    List<Document> all = new ArrayList<>();
    for (int i = 0; i < CLIENTS * DOCUMENTS_EACH; i++) {
      all.add(new Document("_id", i).append("n", 0).append("text", text));
    }
    client.database().collection(collection).insertMany(all);
  }

  /** The documents of one client, which it updates in turn. */
  private static final class Documents {
    private final CommandSession session;
    private final int first;
    private int next;

    Documents(CommandSession session, int number) {
      this.session = session;
      this.first = number * DOCUMENTS_EACH;
    }

    Document next() {
      next = (next + 1) % DOCUMENTS_EACH;
      return new Document("_id", first + next);
    }
  }

  /** Updates that many documents one after the other. */
  void alone(int documents) {
    Documents my = mine.get();
    for (int i = 0; i < documents; i++) {
      Document statement = new Document("q", my.next()).append("u", CHANGE);
      Document reply =
          client
              .database()
              .runCommand(
                  new Document("update", collection)
                      .append("updates", List.of(statement))
                      .append("writeConcern", MAJORITY));
      check(reply.getInteger("nModified") == 1, reply);
    }
  }

  /** Updates documents with retryable writes, which drivers send unless they are told otherwise. */
  void retryable(int documents) {
    Documents my = mine.get();
    for (int i = 0; i < documents; i++) {
      var result = client.database().collection(collection).updateOne(my.next(), CHANGE);
      check(result.modifiedCount() == 1, result);
    }
  }

  /** Updates that many documents in one transaction. */
  void together(int documents) {
    Documents my = mine.get();
    CommandTransaction transaction = my.session.begin();
    for (int i = 0; i < documents; i++) {
      check(transaction.update(collection, my.next(), CHANGE), collection);
    }
    transaction.commit();
  }

  private static void check(boolean isDone, Object reply) {
    if (!isDone) {
      throw new IllegalStateException("an update has changed nothing: " + reply);
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.transaction;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapException;
import io.tapdb.harness.load.BusyClients;
import java.util.Locale;
import java.util.concurrent.atomic.LongAdder;
import org.bson.Document;
import org.bson.types.ObjectId;

/** Transactions that all change the same document first and then insert one. */
public final class HotDocument {
  private static final Document COUNTER = new Document("_id", 1);
  private static final Document ONE_MORE = new Document("$inc", new Document("n", 1));
  private static final String COUNTERS = "hot";
  private static final String OTHERS = "orders";

  private final TapClient client;
  private final ThreadLocal<CommandSession> sessions;
  private final LongAdder attempts = new LongAdder();
  private final LongAdder commits = new LongAdder();

  /**
   * What the clients needed.
   *
   * @param attempts transactions begun
   * @param commits transactions committed
   */
  public record Count(long attempts, long commits) {
    /** Attempts for each commit. */
    public double each() {
      return attempts / (double) commits;
    }

    @Override
    public String toString() {
      return String.format(Locale.ROOT, "%.3f (%,d commits)", each(), commits);
    }
  }

  /** Creates the document. */
  public HotDocument(TapClient client) {
    this.client = client;
    this.sessions = ThreadLocal.withInitial(() -> new CommandSession(client));
    client.database().collection(COUNTERS).insertOne(new Document(COUNTER).append("n", 0));
    client.database().createCollection(OTHERS);
  }

  /** Lets clients repeat the transaction until there are that many commits. */
  public Count run(int clients, int wanted) {
    attempts.reset();
    commits.reset();
    try (BusyClients busy = new BusyClients(clients, this::transact)) {
      while (busy.done() < wanted) {
        busy.runFor(0.01);
      }
    }
    return new Count(attempts.sum(), commits.sum());
  }

  /** Runs the transaction until it is committed. */
  private void transact() {
    while (true) {
      CommandTransaction transaction = sessions.get().begin();
      attempts.increment();
      try {
        boolean unused = transaction.update(COUNTERS, COUNTER, ONE_MORE);
        transaction.insert(OTHERS, new Document("_id", new ObjectId()));
        transaction.commit();
        commits.increment();
        return;
      } catch (TapException failed) {
        if (!CommandTransaction.isTransient(failed)) {
          throw failed;
        }
      }
    }
  }

  /** The number that the document has, which must equal the number of all commits. */
  public long counted() {
    return client.database().collection(COUNTERS).findOne(COUNTER).getInteger("n");
  }

  /** Number of documents that were inserted, which must be the same. */
  public long inserted() {
    return client.database().collection(OTHERS).countDocuments(new Document());
  }
}

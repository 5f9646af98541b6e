// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.transaction;

import io.tapdb.driver.TapClient;
import io.tapdb.harness.transaction.CommandSession;
import io.tapdb.harness.transaction.CommandTransaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.bson.Document;

/** Work while transactions are open that have changed other documents. */
final class NextToOpen implements Work {
  /** The rate that plain writes must keep. */
  static final double RATE = 0.97;

  private static final int TRANSACTIONS = 1000;
  private static final String COLLECTION = "held";
  private static final Document CHANGE = new Document("$set", new Document("changed", true));

  private final Work work;
  private final List<CommandSession> sessions;
  private final List<CommandTransaction> open = new ArrayList<>();

  NextToOpen(Work work, TapClient client) {
    this.work = work;
    this.sessions =
        IntStream.range(0, TRANSACTIONS).mapToObj(i -> new CommandSession(client)).toList();
    client
        .database()
        .collection(COLLECTION)
        .insertMany(
            IntStream.range(0, TRANSACTIONS).mapToObj(i -> new Document("_id", i)).toList());
  }

  @Override
  public void begin() {
    for (int i = 0; i < TRANSACTIONS; i++) {
      CommandTransaction transaction = sessions.get(i).begin();
      boolean unused = transaction.update(COLLECTION, new Document("_id", i), CHANGE);
      open.add(transaction);
    }
  }

  @Override
  public void end() {
    open.forEach(CommandTransaction::abort);
    open.clear();
  }

  @Override
  public void run() throws Exception {
    work.run();
  }

  @Override
  public Duration cpuTime() {
    return work.cpuTime();
  }
}

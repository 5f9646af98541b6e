// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.work;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapDatabase;
import io.tapdb.harness.transaction.CommandSession;
import io.tapdb.harness.transaction.CommandTransaction;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.bson.Document;

/** Lists in two collections, to which transactions append numbers and which they read. */
public final class Appends implements Workload {
  private static final String NAME = "appends";
  private static final String OTHERS = "appends2";
  private static final String NUMBERS = "all";
  private static final int CLIENTS = 3;

  /** Number of lists in use at the same time. */
  private static final int LISTS = 4;

  /** Number of transactions after which other lists are used. */
  private static final int LENGTH = 100;

  private static final int MAX_STEPS = 5;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final List<CommandSession> sessions;
  private final AppendChecker book = new AppendChecker();
  private final AtomicLong numbers = new AtomicLong();
  private final AtomicLong transactions = new AtomicLong();

  /** Empty lists. */
  public Appends(TapClient client) {
    this.sessions = IntStream.range(0, CLIENTS).mapToObj(i -> new CommandSession(client)).toList();
    collections().forEach(client.database()::createCollection);
  }

  private static String home(int list) {
    return list % 2 == 0 ? NAME : OTHERS;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<String> collections() {
    return List.of(NAME, OTHERS);
  }

  @Override
  public int clients() {
    return CLIENTS;
  }

  @Override
  public boolean step(int number, RandomGenerator random) {
    CommandTransaction transaction = sessions.get(number).begin();
    AppendChecker.Attempt attempt = book.begin();
    boolean ready = false;
    try {
      int first = (int) (transactions.incrementAndGet() / LENGTH) * LISTS;
      for (int steps = random.nextInt(1, MAX_STEPS); steps >= 0; steps--) {
        touch(transaction, attempt, first + random.nextInt(LISTS), random.nextBoolean());
      }
      ready = true;
    } finally {
      if (!ready) {
        attempt.refused();
      }
    }
    boolean done = transaction.commitSurely(TIMEOUT);
    if (done) {
      attempt.done();
    } else {
      attempt.refused();
    }
    return done;
  }

  private void touch(
      CommandTransaction transaction, AppendChecker.Attempt attempt, int list, boolean append) {
    Document id = new Document("_id", list);
    if (append) {
      long number = numbers.incrementAndGet();
      attempt.append(list, number);
      Document push = new Document("$push", new Document(NUMBERS, number));
      transaction.upsert(home(list), id, push);
    } else {
      List<Document> found = transaction.find(home(list), id);
      attempt.shown(
          list, found.isEmpty() ? List.of() : found.getFirst().getList(NUMBERS, Long.class));
    }
  }

  @Override
  public List<String> check(TapDatabase end) {
    Map<Integer, List<Long>> found = new TreeMap<>();
    for (String collection : collections()) {
      for (Document each : end.collection(collection).find()) {
        found.put(each.getInteger("_id"), each.getList(NUMBERS, Long.class));
      }
    }
    return book.check(found);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.backup;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapException;
import io.tapdb.driver.TapOptions;
import io.tapdb.driver.TapSession;
import io.tapdb.testkit.Delays;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.random.RandomGenerator;
import org.bson.Document;

/** Clients that insert, replace and delete as fast as they can, also in transactions. */
final class ChangingLoad implements AutoCloseable {
  static final List<String> COLLECTIONS = List.of("journal", "left", "right");

  private static final int CLIENTS = 4;
  private static final int KEYS = 3000;

  private final TapClient client;
  private final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
  private final AtomicInteger numbers = new AtomicInteger();
  private final AtomicInteger acknowledged = new AtomicInteger();
  private final ReadWriteLock running = new ReentrantReadWriteLock();
  private volatile boolean closed;

  ChangingLoad(TapClient client, RandomGenerator random) {
    this.client = client;
    for (String name : COLLECTIONS) {
      collection(name).createIndex(new Document("n", 1));
    }
    for (int i = 0; i < CLIENTS; i++) {
      Random own = new Random(random.nextLong());
      threads.execute(() -> work(own));
    }
  }

  /** The greatest {@code _id} in the journal that a majority has acknowledged; 0 for none. */
  int acknowledged() {
    return acknowledged.get();
  }

  interface Task {
    void run() throws Exception;
  }

  /** Waits for the writes that are in progress, and runs a task while there are none. */
  void pausedFor(Task task) throws Exception {
    running.writeLock().lock();
    try {
      task.run();
    } finally {
      running.writeLock().unlock();
    }
  }

  private TapCollection<Document> collection(String name) {
    return client.database("test").collection(name);
  }

  private void work(Random random) {
    while (!closed) {
      running.readLock().lock();
      try {
        write(random);
      } catch (TapException sourceIsDown) {
        Delays.inject(Duration.ofMillis(20));
      } finally {
        running.readLock().unlock();
      }
    }
  }

  private void write(Random random) {
    int number = numbers.incrementAndGet();
    Document key = new Document("_id", random.nextInt(KEYS));
    byte[] noise = new byte[random.nextInt(4000)];
    random.nextBytes(noise);
    Document whole = new Document("n", number).append("noise", noise);
    switch (random.nextInt(4)) {
      case 0 -> {
        collection("journal").insertOne(new Document("_id", number).append("n", -number));
        acknowledged.accumulateAndGet(number, Math::max);
      }
      case 1 -> collection("left").deleteOne(key);
      case 2 -> put(collection("left"), key, whole);
      default -> {
        try (TapSession session = client.startSession(TapSession.Kind.CAUSAL)) {
          session.withTransaction(
              () -> {
                put(collection("left").withSession(session), key, whole);
                put(collection("right").withSession(session), key, whole);
              });
        }
      }
    }
  }

  private static void put(TapCollection<Document> collection, Document key, Document whole) {
    collection.replaceOne(key, whole, new TapOptions().upsert(true));
  }

  @Override
  public void close() {
    closed = true;
    threads.close();
  }
}

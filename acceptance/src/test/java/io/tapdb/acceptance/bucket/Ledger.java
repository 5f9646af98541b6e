// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.IndexOptions;
import com.mongodb.client.model.ReplaceOptions;
import io.tapdb.testkit.Delays;
import io.tapdb.testkit.Eventually;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import org.bson.Document;
import org.bson.types.Binary;

/**
 * A client that writes all the time, and knows what the data were after each of its steps. A step
 * follows from its number alone, and is atomic: it adds that number to a journal, and may replace
 * or delete an account.
 */
final class Ledger implements AutoCloseable {
  static final String DATABASE = "privateClinic";
  static final String ACCOUNTS = "patientAccounts";
  static final String INDEX = "byDiagnosisCode";
  static final String FIELD = "confidentialNote";
  static final String TEXT = "suffers from a rare disease";

  private static final String JOURNAL = "journal";
  private static final String SCANS = "scans";
  private static final int KEYS = 50;
  private static final Duration PACE = Duration.ofMillis(25);

  /** A time at which exactly that many steps and scans were written. */
  record Moment(Instant time, int steps, int scans) {}

  private final MongoClient client;
  private final MongoDatabase database;
  private final Lock turn = new ReentrantLock(true);
  private final List<Integer> scanBytes = new ArrayList<>();
  private final CompletableFuture<Void> writer;
  private volatile int steps;
  private volatile boolean isClosed;

  Ledger(String uri) {
    client = MongoClients.create(uri);
    database = client.getDatabase(DATABASE);
    database.createCollection(JOURNAL);
    database.createCollection(SCANS);
    database
        .getCollection(ACCOUNTS)
        .createIndex(new Document("step", 1), new IndexOptions().name(INDEX));
    writer =
        CompletableFuture.runAsync(this::write, task -> Thread.ofPlatform().daemon().start(task));
  }

  private void write() {
    while (!isClosed) {
      turn.lock();
      try (ClientSession session = client.startSession()) {
        int step = steps + 1;
        if (changesAccount(step)) {
          session.withTransaction(() -> transact(session, step));
        } else {
          database.getCollection(JOURNAL).insertOne(line(step));
        }
        steps = step;
      } finally {
        turn.unlock();
      }
      Delays.inject(PACE);
    }
  }

  private Object transact(ClientSession session, int step) {
    Document key = new Document("_id", keyOf(step));
    if (deletes(step)) {
      database.getCollection(ACCOUNTS).deleteOne(session, key);
    } else {
      database
          .getCollection(ACCOUNTS)
          .replaceOne(session, key, account(step), new ReplaceOptions().upsert(true));
    }
    return database.getCollection(JOURNAL).insertOne(session, line(step));
  }

  private static boolean changesAccount(int step) {
    return step % 2 == 1;
  }

  private static boolean deletes(int step) {
    return step % 7 == 0;
  }

  private static int keyOf(int step) {
    return new Random(step).nextInt(KEYS);
  }

  private static Document line(int step) {
    return new Document("_id", step);
  }

  private static Document account(int step) {
    return new Document("_id", keyOf(step)).append("step", step).append(FIELD, TEXT);
  }

  private static Document scan(int number, int bytes) {
    byte[] image = new byte[bytes];
    new Random(number).nextBytes(image);
    return new Document("_id", number).append("image", new Binary(image));
  }

  /** Adds a document that does not compress, so that the next backup has something to send. */
  void addScan(int bytes) {
    database.getCollection(SCANS).insertOne(scan(scanBytes.size(), bytes));
    scanBytes.add(bytes);
  }

  /** Notes a moment between two steps, and returns after some further ones. */
  Moment moment() {
    awaitSteps();
    Moment moment;
    turn.lock();
    try {
      moment = new Moment(nextMillisecond(), steps, scanBytes.size());
      var unused = nextMillisecond();
    } finally {
      turn.unlock();
    }
    awaitSteps();
    return moment;
  }

  /** Stops writing, and notes the moment after the last step. */
  Moment end() {
    close();
    return new Moment(nextMillisecond(), steps, scanBytes.size());
  }

  /** The nodes are on this machine, so their entries have the times of this clock. */
  private static Instant nextMillisecond() {
    long next = System.currentTimeMillis() + 2;
    Eventually.until(() -> System.currentTimeMillis() >= next);
    return Instant.ofEpochMilli(next);
  }

  private void awaitSteps() {
    int enough = steps + 5;
    Eventually.until("further writes", () -> steps >= enough || writer.isDone());
    assertThat(writer).isNotDone();
  }

  /** Asserts that a server has the data of a moment, and nothing else. */
  void assertIsAt(Moment moment, String uri) {
    Map<Integer, Document> accounts = new TreeMap<>();
    for (int step = 1; step <= moment.steps(); step++) {
      if (changesAccount(step) && deletes(step)) {
        accounts.remove(keyOf(step));
      } else if (changesAccount(step)) {
        accounts.put(keyOf(step), account(step));
      }
    }
    try (MongoClient restored = MongoClients.create(uri)) {
      MongoDatabase there = restored.getDatabase(DATABASE);
      assertThat(there.listCollectionNames()).containsExactlyInAnyOrder(JOURNAL, ACCOUNTS, SCANS);
      assertThat(there.getCollection(ACCOUNTS).listIndexes())
          .extracting(index -> index.getString("name"))
          .containsExactly("_id_", INDEX);
      assertThat(read(there, JOURNAL))
          .isEqualTo(IntStream.rangeClosed(1, moment.steps()).mapToObj(Ledger::line).toList());
      assertThat(read(there, ACCOUNTS)).isEqualTo(List.copyOf(accounts.values()));
      List<Document> scans = read(there, SCANS);
      assertThat(scans.size()).isEqualTo(moment.scans());
      for (int number = 0; number < scans.size(); number++) {
        assertThat(scans.get(number).equals(scan(number, scanBytes.get(number))))
            .as("scan %s", number)
            .isTrue();
      }
    }
  }

  private static List<Document> read(MongoDatabase from, String collection) {
    return from.getCollection(collection)
        .find()
        .sort(new Document("_id", 1))
        .into(new ArrayList<>());
  }

  /** Stops writing; the moments can still be compared. */
  @Override
  public void close() {
    isClosed = true;
    try (client) {
      writer.join();
    }
  }
}

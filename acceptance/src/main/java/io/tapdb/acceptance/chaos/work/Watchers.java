// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.work;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapDatabase;
import io.tapdb.driver.TapWriteConcern;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.harness.stream.StreamTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.bson.Document;

/**
 * Clients that insert documents, and a change stream of each scope that reads them on changing
 * members.
 */
public final class Watchers implements Workload, AutoCloseable {
  private static final String NAME = "watched";
  private static final int WRITERS = 2;

  private final TapCollection<Document> documents;
  private final List<Watcher> watchers = new ArrayList<>();
  private final EventChecker book = new EventChecker();
  private final AtomicLong numbers = new AtomicLong();

  /** Opens the streams, before there are documents. */
  public Watchers(TestCluster set, TapClient client) {
    this.documents = client.database().collection(NAME);
    String database = client.database().name();
    Document only = new Document("$match", new Document("ns.coll", NAME));
    watchers.add(new Watcher(set, StreamTarget.collection(database, NAME)));
    watchers.add(new Watcher(set, StreamTarget.database(database).then(only)));
    watchers.add(new Watcher(set, StreamTarget.everything().then(only)));
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public int clients() {
    return WRITERS + watchers.size();
  }

  @Override
  public boolean step(int client, RandomGenerator random) {
    if (client >= WRITERS) {
      watchers.get(client - WRITERS).step(random);
      return false;
    }
    long number = numbers.incrementAndGet();
    ListChecker.Addition addition = book.begin(number, System.nanoTime());
    Document document = new Document("_id", number);
    if (random.nextInt(4) == 0) {
      // may be rolled back, and must not be shown then
      documents.withWriteConcern(TapWriteConcern.W1).insertOne(document);
      return false;
    }
    documents.insertOne(document);
    addition.done(System.nanoTime());
    return true;
  }

  @Override
  public List<String> check(TapDatabase end) {
    long last = numbers.incrementAndGet();
    book.begin(last, System.nanoTime()).done(System.nanoTime());
    documents.insertOne(new Document("_id", last));
    List<Long> found = new ArrayList<>();
    end.collection(NAME).find().forEach(each -> found.add(each.getLong("_id")));
    List<List<Long>> shown = watchers.stream().map(watcher -> watcher.readTo(last)).toList();
    return book.check(found, shown);
  }

  @Override
  public String remark() {
    return watchers.stream().mapToInt(Watcher::resumed).sum() + " times a stream was resumed";
  }

  @Override
  public void close() {
    watchers.forEach(Watcher::close);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.search;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.ReplaceOptions;
import io.tapdb.harness.load.Targets;
import io.tapdb.perf.load.Alternation;
import io.tapdb.perf.load.PacedLoad;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.bson.BsonDocument;
import org.bson.BsonString;

/**
 * What a steady load of single writes to an indexed collection costs its searches, and the writes
 * of another collection. Half of the writes insert a document, and half replace one.
 */
final class UnderWrites {
  private static final double SEARCH_GOAL = 2;
  private static final double OTHERS_GOAL = 0.8;
  private static final String IDLE = "idle";
  private static final String WRITES = "writes";

  /** The same writes to a collection without a search index, which tell what they cost anyway. */
  private static final String UNINDEXED = "unindexed";

  /**
   * A collection with its writes and searches.
   *
   * @param document makes one from an id and the number of a write
   */
  record Workload(
      String name,
      int documents,
      int perSecond,
      BiFunction<Integer, Integer, BsonDocument> document,
      Search search) {}

  private final Workload workload;
  private final SearchNode node;
  private final Figures figures;
  private final AtomicInteger writes = new AtomicInteger();
  private final AtomicInteger queries = new AtomicInteger();
  private final Search otherWrite;

  UnderWrites(Workload workload, SearchNode node, Figures figures) {
    this.workload = workload;
    this.node = node;
    this.figures = figures;
    MongoCollection<BsonDocument> other = node.collection("other");
    BsonString padding = new BsonString("x".repeat(100));
    this.otherWrite =
        number -> {
          other.insertOne(new BsonDocument("padding", padding));
          return List.of();
        };
  }

  void run(int writeSeconds) {
    Alternation searches = new Alternation();
    Alternation others = new Alternation();
    measure(WRITES, (int) Math.ceil(figures.warmUp()), new Alternation(), new Alternation());
    int shortSeconds = (int) Math.ceil(4 * figures.seconds());
    for (int pair = 0; pair < figures.pairs(); pair++) {
      node.awaitRest(workload.name());
      measure(UNINDEXED, shortSeconds, searches, others);
      measure(IDLE, shortSeconds, searches, others);
      measure(WRITES, writeSeconds, searches, others);
    }
    String row = workload.name() + ": " + workload.perSecond() + " writes/s, ";
    for (String side : List.of(IDLE, UNINDEXED, WRITES)) {
      figures.note(row + "a search", side, searches.median(side), "ms");
      figures.note(row + "inserts into another collection", side, others.median(side), "/s");
    }
    Targets targets = figures.report().targets();
    searches
        .ratio(WRITES, IDLE)
        .judgeAtMost(targets, row + "time of a search to idle", SEARCH_GOAL);
    others.ratio(WRITES, IDLE).judgeAtLeast(targets, row + "other inserts to idle", OTHERS_GOAL);
    figures.report().line(row + "other inserts to unindexed: " + others.ratio(WRITES, UNINDEXED));
  }

  /** Lets one searching client and many inserting ones take turns, as long as a load lasts. */
  private void measure(String side, int seconds, Alternation searches, Alternation others) {
    CompletableFuture<Void> load =
        CompletableFuture.runAsync(() -> write(side, seconds), Thread.ofPlatform()::start);
    double searchRates = 0;
    double otherRates = 0;
    int turns = Math.max(1, (int) (seconds / figures.seconds() / 2));
    for (int turn = 0; turn < turns; turn++) {
      searchRates += Figures.rate(workload.search(), 1, figures.seconds(), queries);
      otherRates += Figures.rate(otherWrite, Figures.MANY_CLIENTS, figures.seconds(), queries);
    }
    load.join();
    searches.add(side, 1e3 * turns / searchRates);
    others.add(side, otherRates / turns);
  }

  private void write(String side, int seconds) {
    if (side.equals(IDLE)) {
      return;
    }
    MongoCollection<BsonDocument> collection =
        node.collection(side.equals(WRITES) ? workload.name() : workload.name() + "-" + side);
    try {
      var unused = new PacedLoad(workload.perSecond(), seconds).run(() -> writeOne(collection));
    } catch (InterruptedException stopped) {
      throw new CompletionException(stopped);
    }
  }

  private void writeOne(MongoCollection<BsonDocument> collection) {
    int number = writes.getAndIncrement();
    if (number % 2 == 0) {
      collection.insertOne(workload.document().apply(workload.documents() + number, number));
    } else {
      int id = new SplittableRandom(number).nextInt(workload.documents());
      collection.replaceOne(
          Filters.eq(id), workload.document().apply(id, number), new ReplaceOptions().upsert(true));
    }
  }
}

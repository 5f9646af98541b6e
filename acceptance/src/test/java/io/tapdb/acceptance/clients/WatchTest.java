// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.clients;

import static com.mongodb.client.model.Filters.eq;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.ChangeStreamIterable;
import com.mongodb.client.MongoChangeStreamCursor;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Aggregates;
import com.mongodb.client.model.changestream.ChangeStreamDocument;
import io.tapdb.acceptance.SharedSet;
import io.tapdb.harness.set.TestCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Goal: {@code watch} of the official Java driver shows each document once and in order, although
 * the primary is killed.
 */
@Tag("full")
@ExtendWith(SharedSet.class)
class WatchTest {
  private static final int PART = 100;
  private static final int ALL = 3 * PART;

  @Test
  void eachScopeShowsEachDocumentOnceAlthoughThePrimaryIsKilled(TestCluster set) throws Exception {
    try (MongoClient client = MongoClients.create(set.uri("").replace("tapdb:", "mongodb:"))) {
      MongoDatabase database = client.getDatabase("watched");
      MongoCollection<Document> numbers = database.getCollection("numbers");
      List<CompletableFuture<List<Integer>>> shown =
          List.of(
              read(numbers.watch()),
              read(database.watch()),
              read(client.watch(List.of(Aggregates.match(eq("ns.db", "watched"))))));

      insert(numbers, 0);
      int primary = set.primary();
      set.process(primary).kill();
      insert(numbers, PART);
      set.startMember(primary);
      insert(numbers, 2 * PART);
      List<Integer> inserted = IntStream.range(0, ALL).boxed().toList();
      for (CompletableFuture<List<Integer>> each : shown) {
        assertThat(each.get(1, TimeUnit.MINUTES)).isEqualTo(inserted);
      }
    }
  }

  private static void insert(MongoCollection<Document> numbers, int from) {
    for (int number = from; number < from + PART; number++) {
      numbers.insertOne(new Document("_id", number));
    }
  }

  /** Opens a stream, and reads it up to the last number on another thread. */
  private static CompletableFuture<List<Integer>> read(ChangeStreamIterable<Document> stream) {
    MongoChangeStreamCursor<ChangeStreamDocument<Document>> cursor = stream.cursor();
    return CompletableFuture.supplyAsync(
        () -> {
          List<Integer> shown = new ArrayList<>();
          try (cursor) {
            while (shown.isEmpty() || shown.getLast() < ALL - 1) {
              shown.add(cursor.next().getDocumentKey().getInt32("_id").getValue());
            }
          }
          return shown;
        },
        task -> Thread.ofPlatform().daemon().start(task));
  }
}

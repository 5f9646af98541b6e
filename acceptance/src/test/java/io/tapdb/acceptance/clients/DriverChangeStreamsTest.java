// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.SharedSet;
import io.tapdb.driver.TapChange;
import io.tapdb.driver.TapChangeStream;
import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapReadPreference;
import io.tapdb.harness.set.TestCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Goal: change streams of TapDB's driver show each change once although the primary is killed. */
@ExtendWith(SharedSet.class)
@Tag("release")
class DriverChangeStreamsTest {
  private static final int BEFORE = 200;
  private static final int CHANGES = 1000;

  @Test
  void eachChangeIsShownOnceInOrderAlthoughThePrimaryIsKilled(TestCluster set) throws Exception {
    try (TapClient client = set.connect("&w=majority");
        ExecutorService threads = Executors.newFixedThreadPool(4)) {
      TapCollection<Document> stock = client.database().collection("stock");
      List<Future<List<Integer>>> readers = new ArrayList<>();
      for (TapReadPreference preference :
          List.of(TapReadPreference.PRIMARY, TapReadPreference.SECONDARY_PREFERRED)) {
        TapChangeStream<Document> stream = stock.withReadPreference(preference).watch().open();
        readers.add(threads.submit(() -> read(stream)));
      }
      TapChangeStream<Document> all = client.watch().openAsync().get(1, TimeUnit.MINUTES);
      readers.add(threads.submit(() -> readBatches(all)));
      Future<?> writer = threads.submit(() -> write(stock));
      TestCluster.await("some changes", () -> stock.estimatedDocumentCount() > BEFORE);
      set.process(set.primary()).kill();
      writer.get(2, TimeUnit.MINUTES);
      for (Future<List<Integer>> reader : readers) {
        assertThat(reader.get(1, TimeUnit.MINUTES))
            .containsExactlyElementsOf(IntStream.range(0, CHANGES).boxed().toList());
      }
    }
  }

  private static void write(TapCollection<Document> stock) {
    for (int i = 0; i < CHANGES; i++) {
      stock.insertOne(new Document("_id", i));
    }
  }

  private static int id(TapChange<Document> change) {
    return change.documentKey().getInt32("_id").getValue();
  }

  private static List<Integer> read(TapChangeStream<Document> stream) {
    try (stream) {
      List<Integer> seen = new ArrayList<>();
      while (!seen.contains(CHANGES - 1)) {
        seen.add(id(stream.next()));
      }
      return seen;
    }
  }

  private static List<Integer> readBatches(TapChangeStream<Document> stream) {
    try (stream) {
      List<Integer> seen = new ArrayList<>();
      while (!seen.contains(CHANGES - 1)) {
        stream.nextBatchAsync().join().forEach(change -> seen.add(id(change)));
      }
      return seen;
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.shell.demo.MarketData;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.bson.BsonDocument;
import org.bson.codecs.BsonDocumentCodec;

/** Clients that insert market data in batches of a thousand documents. */
record BulkLoad(String uri, String collection, int clients) {
  static final String DATABASE = "bulk";

  private static final int BATCH = 1000;

  /** Inserts this many documents in total. */
  void run(int documents) throws InterruptedException {
    List<Future<?>> running = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(clients)) {
      for (int i = 0; i < clients; i++) {
        int share = documents / clients + (i < documents % clients ? 1 : 0);
        running.add(threads.submit(() -> insert(share)));
      }
    }
    for (Future<?> each : running) {
      try {
        each.get();
      } catch (ExecutionException failed) {
        throw new IllegalStateException("a client of the bulk load failed", failed.getCause());
      }
    }
  }

  private void insert(int documents) {
    try (TapClient client = TapClient.connect(uri + TestCluster.TIME_LIMIT)) {
      TapCollection<BsonDocument> into =
          client.database(DATABASE).collection(collection, new BsonDocumentCodec());
      MarketData data = new MarketData(documents);
      List<BsonDocument> batch = new ArrayList<>(BATCH);
      while (data.hasNext()) {
        batch.add(data.next());
        if (batch.size() == BATCH || !data.hasNext()) {
          into.insertMany(batch);
          batch.clear();
        }
      }
    }
  }
}

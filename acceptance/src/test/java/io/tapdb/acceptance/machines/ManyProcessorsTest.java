// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.machines;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.ReplaceOptions;
import io.tapdb.harness.node.ChildProcess;
import io.tapdb.harness.node.NodeUnderTest;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.bson.Document;
import org.bson.types.Binary;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A small node that sees 16 processors and has the optimising compiler, as most users' nodes do.
 * Its documents are just above half a MiB, for which a collector with regions takes twice as much.
 */
@Tag("release")
class ManyProcessorsTest {
  private static final int MEGABYTES = 1024;
  private static final int DOCUMENT_BYTES = 515 << 10;
  private static final int CLIENTS = 4;
  private static final int DOCUMENTS_OF_EACH = 100;

  @Test
  void largeDocumentsAreServedWithinItsMemory(@TempDir Path directory) throws Exception {
    List<String> options =
        List.of("--dbpath=" + directory, "--port=0", "--oplogSize=256", "--memoryMB=" + MEGABYTES);
    List<String> flags = List.of("-XX:ActiveProcessorCount=16", "-XX:TieredStopAtLevel=4");
    try (ChildProcess node = NodeUnderTest.process(options, flags);
        MongoClient client =
            MongoClients.create(
                "mongodb://127.0.0.1:" + node.port() + "/?retryReads=false&retryWrites=false");
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
      MongoDatabase database = client.getDatabase("test");
      List<Callable<Void>> loads =
          IntStream.range(0, CLIENTS)
              .<Callable<Void>>mapToObj(number -> () -> work(database.getCollection("c"), number))
              .toList();
      for (Future<Void> each : threads.invokeAll(loads)) {
        each.get();
      }

      Document status = database.runCommand(new Document("serverStatus", 1));
      assertThat(number(status, "memory", "backstop", "shortages")).isZero();
      assertThat(number(status, "memory", "resident", "usedBytes"))
          .isLessThan((long) MEGABYTES << 20);
      assertThat(number(status, "store", "cache", "hits")).isPositive();
    }
  }

  private static long number(Document status, String... path) {
    return status.getEmbedded(List.of(path), Number.class).longValue();
  }

  /** Writes each of its documents twice, and reads it in between. */
  private static Void work(MongoCollection<Document> collection, int client) {
    for (int step = 0; step < 2 * DOCUMENTS_OF_EACH; step++) {
      int id = client * DOCUMENTS_OF_EACH + step % DOCUMENTS_OF_EACH;
      if (step >= DOCUMENTS_OF_EACH) {
        Binary stored = collection.find(Filters.eq(id)).first().get("body", Binary.class);
        assertThat(stored.equals(body(id))).as("the body of %d is as written", id).isTrue();
      }
      Document next = new Document("body", body(step < DOCUMENTS_OF_EACH ? id : ~id));
      collection.replaceOne(Filters.eq(id), next, new ReplaceOptions().upsert(true));
    }
    return null;
  }

  private static Binary body(int seed) {
    byte[] bytes = new byte[DOCUMENT_BYTES];
    new SplittableRandom(seed).nextBytes(bytes);
    return new Binary(bytes);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.UpdateOptions;
import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapOptions;
import io.tapdb.harness.set.SetAccess;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.testkit.TestCa;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToIntFunction;
import javax.net.ssl.SSLContext;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: the official driver and TapDB's log in to a set with TLS, and notice nothing of a failover.
 * Method: both count up in documents while the primary is killed; any error fails the test.
 */
@Tag("release")
class SecuredFailoverTest {
  private static final int WRITERS = 3;
  private static final int MORE = 50;
  private static final Document ONE_UP = Document.parse("{$inc: {n: 1}}");

  @TempDir private Path directory;
  private final List<Writer> writers = new ArrayList<>();
  private volatile boolean enough;

  private record Writer(AtomicInteger count, CompletableFuture<Void> running) {}

  @Test
  void bothDriversGoOnWithoutAnError() throws Exception {
    TestCa ca = TestCa.create(directory, "ca");
    SetAccess access =
        SetAccess.withLogins(directory)
            .withTls(ca.file(), ca.issue("member", "CN=localhost").file());
    try (TestCluster set = TestCluster.start(directory, SetShape.of(3).withHeap(256), access);
        TapClient own = set.connect("&w=majority");
        MongoClient official = official(set, ca.clientContext(null))) {
      for (int i = 0; i < WRITERS; i++) {
        countUp(id -> once(own.database().collection("counters"), id));
        countUp(id -> once(official.getDatabase("test").getCollection("counters"), id));
      }
      awaitMore();
      set.process(set.primary()).kill();
      awaitMore();
      enough = true;
      writers.forEach(writer -> writer.running().join());
      assertThat(own.database().collection("counters").find().sort(new Document("_id", 1)).toList())
          .extracting(counter -> counter.getInteger("n"))
          .isEqualTo(writers.stream().map(writer -> writer.count().get()).toList());
    }
  }

  private static MongoClient official(TestCluster set, SSLContext tls) {
    String uri =
        set.uri("&w=majority").replace("tapdb:", "mongodb:").replaceAll("&tlsCAFile.*", "");
    return MongoClients.create(
        MongoClientSettings.builder()
            .applyConnectionString(new ConnectionString(uri))
            .applyToSslSettings(ssl -> ssl.enabled(true).context(tls))
            .build());
  }

  private static int once(TapCollection<Document> counters, Document id) {
    counters.updateOne(id, ONE_UP, new TapOptions().upsert(true));
    return counters.findOne(id).getInteger("n");
  }

  private static int once(MongoCollection<Document> counters, Document id) {
    counters.updateOne(id, ONE_UP, new UpdateOptions().upsert(true));
    return counters.find(id).first().getInteger("n");
  }

  private void countUp(ToIntFunction<Document> step) {
    Document id = new Document("_id", writers.size());
    AtomicInteger count = new AtomicInteger();
    Runnable loop =
        () -> {
          while (!enough) {
            assertThat(step.applyAsInt(id)).isEqualTo(count.incrementAndGet());
          }
        };
    writers.add(new Writer(count, CompletableFuture.runAsync(loop, Thread.ofVirtual()::start)));
  }

  private void awaitMore() {
    for (Writer writer : writers) {
      int goal = writer.count().get() + MORE;
      TestCluster.await("writes", () -> writer.count().get() >= goal || writer.running().isDone());
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.copying;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import io.tapdb.harness.node.ChildProcess;
import io.tapdb.harness.node.NodeUnderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.bson.BsonDateTime;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code examples/nightly-sync} from a node in Shanghai to one in New York. */
@Tag("release")
class NightlySyncTest {
  private static final Path EXAMPLE = Tools.ROOT.resolve("examples/nightly-sync");
  private static final ZoneId SHANGHAI = ZoneId.of("Asia/Shanghai");
  private static final ZoneId NEW_YORK = ZoneId.of("America/New_York");

  @TempDir Path directory;

  private ChildProcess start(String name, ZoneId zone) throws IOException {
    String data = Files.createDirectory(directory.resolve(name)).toString();
    return NodeUnderTest.process(
        Map.of("TZ", zone.getId()),
        List.of("--dbpath", data, "--port", "0", "--oplogSize", "64", "--cacheSizeMB", "64"));
  }

  private static long midnight(ZoneId zone) {
    return LocalDate.now(zone).atStartOfDay(zone).toInstant().toEpochMilli();
  }

  private static long since(MongoCollection<Document> trades, long millis) {
    return trades.countDocuments(
        new Document("Timestamp", new Document("$gte", new BsonDateTime(millis))));
  }

  @Test
  void eachWayBringsTheDayOfItsServer() throws Exception {
    Tools tools = new Tools(directory);
    List<Long> midnights = List.of(midnight(SHANGHAI), midnight(NEW_YORK));
    try (ChildProcess a = start("a", SHANGHAI);
        ChildProcess b = start("b", NEW_YORK);
        MongoClient atA = MongoClients.create("mongodb://127.0.0.1:" + a.port());
        MongoClient atB = MongoClients.create("mongodb://127.0.0.1:" + b.port())) {
      String uriA = "tapdb://127.0.0.1:" + a.port();
      String uriB = "tapdb://127.0.0.1:" + b.port();
      MongoCollection<Document> origin = atA.getDatabase("db1").getCollection("mt");
      MongoCollection<Document> copy = atB.getDatabase("db1").getCollection("mt");
      tools.succeeded(tools.tapdb("shell", uriA, EXAMPLE + "/trades.js"));
      for (long midnight : midnights) {
        origin.insertOne(new Document("Timestamp", new BsonDateTime(midnight - 1)));
        origin.insertOne(new Document("Timestamp", new BsonDateTime(midnight)));
      }

      String offline =
          tools.succeeded(
              tools.script(
                  EXAMPLE.resolve("sync.sh"),
                  uriA,
                  uriB,
                  directory + "/back",
                  directory + "/restore"));
      long restored = copy.countDocuments();
      copy.drop();
      String online =
          tools.succeeded(
              tools.tapdb("shell", uriB, "--eval", "origin = '" + uriA + "'", EXAMPLE + "/job.js"));

      assumeTrue(
          midnights.equals(List.of(midnight(SHANGHAI), midnight(NEW_YORK))),
          "a day has ended during the test");
      assertThat(offline).contains("Restored collection \"db1.mt\"", "2 indexes");
      assertThat(restored).isEqualTo(since(origin, midnights.getFirst())).isGreaterThan(100);
      assertThat(online).containsPattern("syncDB +\\| FINISHED").contains("today's trades");
      assertThat(copy.countDocuments()).isEqualTo(since(origin, midnights.getLast()));
    }
  }
}

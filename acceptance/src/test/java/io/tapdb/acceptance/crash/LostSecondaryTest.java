// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapOptions;
import io.tapdb.driver.TapWriteConcern;
import io.tapdb.driver.TapWriteConcernException;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import java.nio.file.Path;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: in a set with an arbiter whose secondary is down, writes that do not wait for it continue,
 * and errors of those that do name the missing member. Method: three processes, one of which is
 * killed. The benchmark {@code replication} measures the throughput.
 */
@Tag("release")
class LostSecondaryTest {
  private static final List<Integer> WITH_DATA = List.of(0, 1);
  private static final int WRITE_CONCERN_FAILED = 64;
  private static final int UNSATISFIABLE_WRITE_CONCERN = 100;
  private static final int WRITES = 200;

  @TempDir private Path directory;

  @Test
  void writesGoOnWithoutTheSecondaryUnlessTheyWaitForIt() throws Exception {
    try (TestCluster set = TestCluster.start(directory, SetShape.of(3).withArbiter());
        TapClient client = set.connect("")) {
      set.awaitHealthy();
      int secondary = 1 - set.primary();
      TapCollection<Document> collection = client.database("test").collection("c");
      insert(collection, 0);
      set.process(secondary).kill();
      insert(collection, WRITES);
      checkMajority(set, collection, secondary);
      checkTooMany(collection);
      assertThat(collection.countDocuments(new Document())).isEqualTo(2 * WRITES + 2);
      set.startMember(secondary);
      SetChecks.awaitEqual(set, WITH_DATA);
    }
  }

  private static void insert(TapCollection<Document> collection, int from) {
    for (int i = from; i < from + WRITES; i++) {
      collection.insertOne(new Document("_id", i));
    }
  }

  private static void checkMajority(
      TestCluster set, TapCollection<Document> collection, int secondary) {
    TestCluster.await(
        "the primary to miss the secondary",
        () ->
            errorOf(collection, TapWriteConcern.MAJORITY.withTimeoutMillis(100), "m")
                .getMessage()
                .contains(set.host(secondary) + " is not reachable"));
    TapWriteConcernException late =
        errorOf(collection, TapWriteConcern.MAJORITY.withTimeoutMillis(100), "m");
    assertThat(late.code()).isEqualTo(WRITE_CONCERN_FAILED);
    assertThat(late)
        .hasMessageContaining("waiting for replication timed out")
        .hasMessageNotContaining(set.host(1 - secondary) + " is");
  }

  private static void checkTooMany(TapCollection<Document> collection) {
    long begun = System.nanoTime();
    TapWriteConcernException refused =
        errorOf(collection, TapWriteConcern.of(3).withTimeoutMillis(60_000), "t");
    assertThat(refused.code()).isEqualTo(UNSATISFIABLE_WRITE_CONCERN);
    assertThat((System.nanoTime() - begun) / 1e9).as("seconds").isLessThan(30);
  }

  /** The write concern error of a write that took effect. */
  private static TapWriteConcernException errorOf(
      TapCollection<Document> collection, TapWriteConcern concern, String id) {
    TapWriteConcernException error =
        catchThrowableOfType(
            TapWriteConcernException.class,
            () ->
                collection
                    .withWriteConcern(concern)
                    .updateOne(
                        new Document("_id", id),
                        new Document("$inc", new Document("n", 1)),
                        new TapOptions().upsert(true)));
    assertThat(error).isNotNull();
    return error;
  }
}

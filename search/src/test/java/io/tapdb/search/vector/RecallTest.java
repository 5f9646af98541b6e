// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.testkit.Seeds;
import io.tapdb.testkit.VectorShape;
import java.io.IOException;
import java.util.List;
import java.util.random.RandomGenerator;
import org.apache.lucene.index.NoMergePolicy;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Goal: searches find the nearest vectors of data that trouble a graph, and mostly without a scan.
 */
class RecallTest {
  private static final double GOAL = 0.97;
  private static final int SIZE = 4200;
  private static final int DIMENSIONS = 24;

  private final RandomGenerator random = Seeds.random();

  private static BruteForce model(int dimensions, String similarity, String elements)
      throws IOException {
    return new BruteForce(dimensions, similarity, elements, new ByteBuffersDirectory());
  }

  @Tag("full")
  @ParameterizedTest
  @EnumSource(names = {"COPIES", "NEAR_COPIES", "TIGHT_CLUSTERS", "CLUSTERS_IN_ORDER"})
  void theGraphFindsThem(VectorShape shape) throws IOException {
    VectorShape.Sample sample = shape.draw(SIZE, 50, DIMENSIONS, random);
    try (BruteForce model = model(DIMENSIONS, "euclidean", "none")) {
      model.load(sample.indexed(), 2);
      WorkMeter meter = model.index.operation().meter();
      model.index.search(TestIndex.floats(sample.queries().getFirst()), "{limit: 10, exact: true}");
      long scan = meter.total();

      assertThat(model.recall(sample.queries())).isGreaterThanOrEqualTo(GOAL);
      assertThat(meter.total()).isLessThan(sample.queries().size() * scan / 2);
    }
  }

  @Tag("release")
  @ParameterizedTest
  @CsvSource({
    "TOPICS, euclidean, bits",
    "COPIES, cosine, scalar",
    "NEAR_COPIES, euclidean, binary",
    "MANY_COPIES, cosine, int8",
    "MANY_NEAR_COPIES, dotProduct, none",
    "TIGHT_CLUSTERS, cosine, binary",
    "SMALL_CLUSTERS, dotProduct, int8",
    "LARGE_CLUSTERS, euclidean, scalar",
    "CLUSTERS_IN_ORDER, euclidean, int8",
    "DRIFT, cosine, none"
  })
  void soItDoesWithFiltersAndAfterDeletes(VectorShape shape, String similarity, String elements)
      throws IOException {
    VectorShape.Sample sample = shape.draw(9000, 50, 32, random);
    List<float[]> queries = sample.queries();
    try (BruteForce model = model(32, similarity, elements)) {
      model.load(sample.indexed(), 3);
      assertThat(model.recall(queries)).isGreaterThanOrEqualTo(GOAL);
      for (String path : List.of("declared", "other")) {
        assertThat(model.recall(queries, "{" + path + ": {$lt: 7}}", id -> id % 10 < 7))
            .as(path)
            .isGreaterThanOrEqualTo(GOAL);
      }
      // every second round ends in a merge, which mends the graph
      for (int round = 0; round < 4; round++) {
        model.remove(id -> random.nextInt(6) == 0);
        assertThat(model.recall(queries)).as("round " + round).isGreaterThanOrEqualTo(GOAL);
      }
    }
  }

  @Tag("full")
  @Test
  void quantizedVectorsWithoutAGraphAreComparedInFullIfTheyLookAlike() throws IOException {
    VectorShape.Sample sample = VectorShape.LARGE_CLUSTERS.draw(SIZE, 30, DIMENSIONS, random);
    try (BruteForce model = model(DIMENSIONS, "euclidean", "binary")) {
      model.index.writer().getConfig().setMergePolicy(NoMergePolicy.INSTANCE);
      model.load(sample.indexed(), 1);
      assertThat(model.recall(sample.queries())).isGreaterThanOrEqualTo(GOAL);
    }
  }

  @Test
  void copiesAreFoundThoughTheFirstIsFilteredOutOrDeleted() throws IOException {
    try (TestIndex index = TestIndex.of(1, "similarity: 'euclidean'")) {
      for (int id = 0; id < 3000; id++) {
        index.put(id, Json.parse("{v: [" + id % 100 + "], declared: " + id + "}"));
      }
      index.flush();
      Value seven = TestIndex.floats(7);
      String three = "{limit: 3, numCandidates: 10";
      assertThat(TestIndex.ids(index.search(seven, three + "}"))).containsExactly(7L, 107L, 207L);
      assertThat(
              TestIndex.ids(index.search(seven, three + ", filter: {declared: {$nin: [7, 207]}}}")))
          .containsExactly(107L, 307L, 407L);
      for (int id = 0; id < 800; id++) {
        index.remove(id);
      }
      index.flush();
      assertThat(index.writer().getDocStats().maxDoc).isEqualTo(2200);
      assertThat(TestIndex.ids(index.search(seven, three + "}")))
          .containsExactly(807L, 907L, 1007L);
      assertThat(index.operation().meter().total()).as("the work of three scans").isLessThan(8200);
    }
  }

  @Test
  void aGraphMayHaveOneNodeOrNone() throws IOException {
    try (TestIndex index = TestIndex.of(1, "similarity: 'euclidean'")) {
      for (int id = 0; id < 3000; id++) {
        index.put(id, Json.parse(id < 800 ? "{v: [1]}" : "{}"));
      }
      index.flush();
      assertThat(index.search(TestIndex.floats(0), "{limit: 3, numCandidates: 3}")).hasSize(3);
      for (int id = 0; id < 800; id++) {
        index.remove(id);
      }
      index.flush();
      assertThat(index.search(TestIndex.floats(0), "{limit: 3, numCandidates: 3}")).isEmpty();
    }
  }
}

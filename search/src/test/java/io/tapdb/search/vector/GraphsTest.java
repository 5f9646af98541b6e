// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import static io.tapdb.search.vector.TestIndex.ids;
import static io.tapdb.search.vector.TestIndex.randomVector;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.search.vector.TestIndex.Hit;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;
import org.apache.lucene.index.CodecReader;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.FieldInfo;
import org.apache.lucene.index.LeafReaderContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GraphsTest {
  private static final int DIMENSIONS = 2;

  private final RandomGenerator random = Seeds.random();

  private void load(TestIndex index, int dimensions, int count, int perSegment) throws IOException {
    for (int i = 1; i <= count; i++) {
      int id = index.records().size();
      DocWriter record = new DocWriter().put("v", randomVector(random, dimensions));
      index.put(id, record.put("declared", id % 1000).put("other", id % 1000).build());
      if (i % perSegment == 0) {
        index.flush();
      }
    }
  }

  /** The sizes of the segments, the largest first; negative for those without a graph. */
  private static List<Integer> segments(TestIndex index) throws IOException {
    List<Integer> sizes = new ArrayList<>();
    try (DirectoryReader reader = DirectoryReader.open(index.writer())) {
      for (LeafReaderContext leaf : reader.leaves()) {
        CodecReader segment = (CodecReader) leaf.reader();
        FieldInfo field = segment.getFieldInfos().fieldInfo("v\0FLOAT32");
        long graph = segment.getVectorReader().getOffHeapByteSize(field).getOrDefault("vex", 0L);
        sizes.add(graph > 0 ? segment.maxDoc() : -segment.maxDoc());
      }
    }
    sizes.sort(Comparator.comparingInt(size -> -Math.abs(size)));
    return sizes;
  }

  @Test
  void newSegmentsAreMergedIntoAGraphWhenThereAreEnough() throws IOException {
    try (TestIndex index = TestIndex.of(DIMENSIONS, "similarity: 'euclidean'")) {
      load(index, DIMENSIONS, 2000, 400);
      assertThat(segments(index)).containsExactly(-1600, -400);
      load(index, DIMENSIONS, 400, 400);
      assertThat(segments(index)).containsExactly(2400);
      load(index, DIMENSIONS, 2100, 2100);
      assertThat(segments(index)).containsExactly(4500);
      for (int id = 0; id < 1500; id++) {
        index.remove(id);
      }
      index.flush();
      assertThat(segments(index)).containsExactly(3000);
    }
  }

  @Test
  void noMergeOutgrowsTheHeap() throws IOException {
    String field = "{type: 'vector', path: 'v', numDimensions: 2, similarity: 'euclidean'}";
    try (TestIndex index = new TestIndex("{fields: [" + field + "]}", 0)) {
      load(index, DIMENSIONS, 4200, 2100);
      load(index, DIMENSIONS, 20, 10);
      assertThat(segments(index)).containsExactly(2100, 2100, -10, -10);
      index.writer().forceMerge(1);
      assertThat(segments(index)).containsExactly(2120, 2100);
    }
  }

  @Test
  void aFlatFieldGetsNoGraph() throws IOException {
    try (TestIndex index = TestIndex.of(2, "similarity: 'euclidean', indexingMethod: 'flat'")) {
      load(index, DIMENSIONS, 2100, 1050);
      index.writer().forceMerge(1);
      assertThat(segments(index)).containsExactly(-2100);
    }
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({"none, 0.98", "scalar, 0.98", "binary, 0.95"})
  void aGraphFindsTheNearestWithTheirFullScores(String quantization, double recall)
      throws IOException {
    String options = "similarity: 'cosine', quantization: '" + quantization + "'";
    try (TestIndex index = TestIndex.of(16, options)) {
      load(index, 16, 5000, 2500);
      assertThat(segments(index)).containsExactly(5000);
      for (String filter :
          List.of(
              "{}",
              "{declared: {$lt: 900}}",
              "{declared: 1}",
              "{other: {$lt: 500}}",
              "{other: 1}")) {
        int found = 0;
        for (int i = 0; i < 40; i++) {
          Value vector = randomVector(random, 16);
          List<Hit> exact = index.search(vector, "{limit: 5, exact: true, filter: " + filter + "}");
          List<Hit> near =
              index.search(vector, "{limit: 5, numCandidates: 80, filter: " + filter + "}");
          assertThat(near).hasSize(5);
          for (Hit hit : near) {
            int place = ids(exact).indexOf(hit.id());
            found += place >= 0 && Math.abs(exact.get(place).score() - hit.score()) < 1e-6 ? 1 : 0;
          }
        }
        assertThat(found / 200.0).as(filter).isGreaterThanOrEqualTo(recall);
      }
    }
  }

  @Test
  void theLimitIsReachedThoughAllNearVectorsAreFilteredOut() throws IOException {
    try (TestIndex index = TestIndex.of(1, "similarity: 'euclidean'")) {
      for (int id = 0; id < 2100; id++) {
        index.put(id, Json.parse("{v: [" + id + "], declared: " + id + ", other: " + id + "}"));
      }
      index.flush();
      assertThat(segments(index)).containsExactly(2100);
      for (String path : List.of("declared", "other")) {
        String options = "{limit: 3, numCandidates: 3, filter: {" + path + ": {$gte: 1500}}}";
        assertThat(ids(index.search(TestIndex.floats(0), options)))
            .containsExactly(1500L, 1501L, 1502L);
      }
    }
  }
}

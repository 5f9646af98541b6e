// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import static io.tapdb.search.vector.TestIndex.floats;
import static io.tapdb.search.vector.TestIndex.ids;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BinaryVector;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.vector.VectorField;
import io.tapdb.search.vector.TestIndex.Hit;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VectorScoresTest {
  private static final String TEN = "{limit: 10, numCandidates: 10}";

  private static Doc with(Value vector) {
    return new DocWriter().put("v", vector).build();
  }

  private static Value int8(int first, int second) {
    return BinaryVector.ofInt8((byte) first, (byte) second).value();
  }

  private static Value bits(int first, int second) {
    return BinaryVector.ofBits(new byte[] {(byte) first, (byte) second}, 0).value();
  }

  @ParameterizedTest
  @CsvSource({
    "cosine, none, 0.8, 0.8",
    "cosine, binary, 0.8, 0.8",
    "dotProduct, scalar, 0.65, 0.500045776",
    "euclidean, none, 0.6060606, 0.04761905"
  })
  void scoresFollowTheSimilarityAndTypesAreNotMixed(
      String similarity, String quantization, double ofFloats, double ofInt8) throws IOException {
    String options = "similarity: '" + similarity + "', quantization: '" + quantization + "'";
    try (TestIndex index = TestIndex.of(2, options)) {
      index.put(1, Json.parse("{v: [0.3, 0.4]}"));
      index.put(2, with(int8(3, 4)));
      assertThat(index.search(floats(1, 0), TEN))
          .singleElement()
          .satisfies(hit -> assertThat(hit.score()).isCloseTo(ofFloats, within(1e-6)));
      assertThat(index.search(int8(1, 0), TEN))
          .singleElement()
          .satisfies(hit -> assertThat(hit.score()).isCloseTo(ofInt8, within(1e-6)));
    }
  }

  @Test
  void bitsAreScoredByTheShareThatIsEqual() throws IOException {
    try (TestIndex index = TestIndex.of(16, "similarity: 'euclidean'")) {
      for (int id = 0; id < GraphMergePolicy.MIN_GRAPH; id++) {
        index.put(id, with(bits(id >> 8, id)));
      }
      for (int round = 0; round < 2; round++) {
        assertThat(index.search(bits(0xf0, 7), "{limit: 1, numCandidates: 50}"))
            .containsExactly(new Hit(7, 0.75));
        index.flush();
      }
    }
  }

  @Test
  void whatIsNoFittingVectorIsLeftOut() throws IOException {
    try (TestIndex index = TestIndex.of(2, "similarity: 'cosine'")) {
      long id = 0;
      for (String value :
          List.of("[0, 0]", "[1]", "[1, 2, 3]", "[1, 'x']", "[1, NaN]", "[1, 1e39]", "[[1, 2]]")) {
        index.put(++id, Json.parse("{v: " + value + "}"));
      }
      index.put(++id, Doc.EMPTY);
      index.put(++id, with(Value.binary(BinaryVector.SUBTYPE, new byte[] {0x27})));
      index.put(100, Json.parse("{v: [3e38, NumberLong(1)]}"));
      assertThat(index.search(floats(1, 0), TEN)).containsExactly(new Hit(100, 1));
    }
  }

  @Test
  void equalScoresAreInTheOrderOfTheRecords() throws IOException {
    try (TestIndex index = TestIndex.of(1, "similarity: 'euclidean'")) {
      for (long id : new long[] {3, 1, 2}) {
        index.put(id, with(floats(1)));
      }
      assertThat(ids(index.search(floats(0), TEN))).containsExactly(1L, 2L, 3L);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", "scalar", "binary"})
  void theMostDimensionsAreIndexed(String quantization) throws IOException {
    Value vector = TestIndex.randomVector(Seeds.random(), VectorField.MAX_DIMENSIONS);
    String options = "similarity: 'cosine', quantization: '" + quantization + "'";
    try (TestIndex index = TestIndex.of(VectorField.MAX_DIMENSIONS, options)) {
      index.put(1, with(vector));
      assertThat(ids(index.search(vector, TEN))).containsExactly(1L);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          [1, 2, 3] | {}                         | 3 dimensions, and the index has 2
          [0, 0]    | {}                         | no cosine
          [1, 2]    | {path: 'declared'}         | declared is not indexed as a vector
          [1, 2]    | {nestedOptions: {}}        | nestedRoot
          [1, 2]    | {returnStoredSource: true} | storedSource
          """)
  void aQueryMustFitTheIndex(String vector, String options, String message) throws IOException {
    Doc all = new DocWriter().copyAll(Json.parse(TEN)).copyAll(Json.parse(options)).build();
    try (TestIndex index = TestIndex.of(2, "similarity: 'cosine'")) {
      assertThatThrownBy(() -> index.search(Json.parse("{v: " + vector + "}").get("v"), all))
          .isInstanceOf(TapdbException.class)
          .hasMessageContaining(message);
    }
  }
}

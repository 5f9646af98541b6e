// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.vector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.tapdb.document.QueryFixture;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Json;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VectorSyntaxTest {
  private static final String FIELD =
      "{type: 'vector', path: 'a.v', numDimensions: 3, similarity: 'cosine'}";

  /** A document with some fields replaced or added. */
  private static Doc changed(String usual, String changes) {
    Doc changed = Json.parse(changes);
    DocWriter all = new DocWriter().copyAll(changed);
    for (FieldCursor field = Json.parse(usual).fields(); field.next(); ) {
      if (!changed.has(field.name())) {
        all.copy(field);
      }
    }
    return all.build();
  }

  private static void assertRefused(Runnable parser, int code, String message) {
    assertThatExceptionOfType(TapdbException.class)
        .isThrownBy(parser::run)
        .withMessageContaining(message)
        .satisfies(error -> assertThat(error.code().code()).isEqualTo(code));
  }

  @Test
  void aDefinitionHasDefaultsAndReadsOnlyItsFields() {
    VectorDefinition definition =
        VectorDefinition.parse(
            Json.parse("{fields: [" + FIELD + ", {type: 'filter', path: 'b'}]}"));
    assertThat(definition.vectors())
        .containsExactly(
            new VectorField(
                "a.v",
                3,
                VectorField.Similarity.COSINE,
                VectorField.Quantization.NONE,
                new VectorField.Graph(16, 100)));
    assertThat(Stream.of("a", "b", "v", "c").filter(definition::reads)).containsExactly("a", "b");
  }

  @Test
  void theOlderMappingMeansTheSame() {
    assertThat(
            VectorField.ofMapping(
                "a.v", Json.parse("{type: 'knnVector', dimensions: 3, similarity: 'cosine'}")))
        .isEqualTo(VectorField.ofMapping("a.v", Json.parse(FIELD).without("path")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {numDimensions: 8193}                       | from 1 to 8192
          {numDimensions: 2.5}                        | must be an integer
          {similarity: null}                          | is required
          {similarity: 'Cosine'}                      | one of euclidean, cosine, dotProduct
          {quantization: 'int4'}                      | one of none, scalar, binary
          {hnswOptions: {maxEdges: 65}}               | from 16 to 64
          {hnswOptions: {}, indexingMethod: 'flat'}   | does not go with
          {dimensions: 3}                             | is not one of its fields
          {path: 'a..v'}                              | path of a field
          {type: 'autoEmbed'}                         | autoEmbed needs a hosted embedding model
          """)
  void aWrongFieldIsRefused(String changes, String message) {
    Doc definition = new DocWriter().putDocs("fields", List.of(changed(FIELD, changes))).build();
    assertRefused(() -> VectorDefinition.parse(definition), 8, message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {fields: []}                                     | 8   | not empty
          {fields: [{type: 'filter', path: 'a'}]}          | 8   | of the type vector
          {mappings: {}}                                   | 8   | is not one of its fields
          {storedSource: true}                             | 8   | must be a document
          {storedSource: {include: ['a'], exclude: ['b']}} | 8   | either include or exclude
          {nestedRoot: 'a.v'}                              | 125 | no vector field
          """)
  void aWrongDefinitionIsRefused(String changes, int code, String message) {
    Doc definition = changed("{fields: [" + FIELD + "]}", changes);
    assertRefused(() -> VectorDefinition.parse(definition), code, message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {limit: '5'}                      | 8575100 | must be a number
          {limit: 0.5}                      | 7912700 | must be positive
          {limit: 11}                       | 8       | not be less than the limit
          {numCandidates: 10001}            | 8       | from 1 to 10000
          {exact: true}                     | 8       | must be left out
          {index: ''}                       | 8       | must not be empty
          {queryVector: [1, NaN]}           | 8       | finite
          {queryVector: null, query: 'cat'} | 8       | hosted embedding model
          {filter: null}                    | 10065   | must be a document
          {filter: {$and: []}}              | 2       | $and
          {parentFilter: {$and: []}}        | 8       | $and
          {nestedOptions: {scoreMode: 'x'}} | 8       | one of max, avg
          """)
  void aWrongQueryIsRefused(String changes, int code, String message) {
    Doc query =
        changed("{index: 'i', path: 'v', queryVector: [1], limit: 5, numCandidates: 10}", changes);
    assertRefused(() -> VectorQuery.parse(query, QueryFixture.context()), code, message);
  }
}

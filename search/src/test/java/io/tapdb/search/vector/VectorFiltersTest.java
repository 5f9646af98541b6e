// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import static io.tapdb.search.vector.TestIndex.floats;
import static io.tapdb.search.vector.TestIndex.ids;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.QueryFixture;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.RandomQuery;
import io.tapdb.document.search.vector.VectorDefinition;
import io.tapdb.search.schema.Omissions;
import io.tapdb.search.vector.TestIndex.Hit;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.lucene.document.Document;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VectorFiltersTest {
  private static final String DECLARED =
      Stream.of("a", "b", "a.a", "a.b", "a.0", "b.a", "b.1")
          .map(path -> "{type: 'filter', path: '" + path + "'}")
          .collect(Collectors.joining(", "));

  private static final String NESTED =
      """
      {nestedRoot: 'parts', fields: [{type: 'filter', path: 'parts.kind'}, {type: 'filter', path: 'shop'},
        {type: 'vector', path: 'parts.v', numDimensions: 1, similarity: 'euclidean'}]}\
      """;

  /** The vector of a record is its id, so the nearest to zero are the first that match. */
  @Test
  void anyFilterKeepsWhatItKeepsInAFind() {
    int[] partial = {0};
    Seeds.forEach(
        10,
        random -> {
          RandomQuery queries = new RandomQuery(random);
          String vector = "{type: 'vector', path: 'v', numDimensions: 1, similarity: 'euclidean'}";
          try (TestIndex index = new TestIndex("{fields: [" + vector + ", " + DECLARED + "]}")) {
            for (int i = 0; i < 80; i++) {
              int id = random.nextInt(60);
              index.put(
                  id, new DocWriter().put("v", floats(id)).copyAll(queries.document(3)).build());
              if (random.nextInt(30) == 0) {
                index.remove(random.nextInt(60));
                index.flush();
              }
            }
            for (int i = 0; i < 100; i++) {
              partial[0] += compare(index, queries.filter(2), 1 + random.nextInt(40)) ? 1 : 0;
            }
          }
        });
    Seeds.assertCovered(partial[0], 200);
  }

  /** Returns whether the filter keeps some records, but not all. */
  private static boolean compare(TestIndex index, Doc filter, int limit) throws IOException {
    if (filter.toString().contains("null")) {
      return false;
    }
    Filter parsed = Filters.parse(filter, QueryFixture.context());
    List<Long> matching =
        index.records().keySet().stream().filter(id -> parsed.matches(index.record(id))).toList();
    Doc options =
        new DocWriter()
            .put("limit", limit)
            .put("numCandidates", limit)
            .put("filter", filter)
            .build();
    assertThat(ids(index.search(floats(0), options)))
        .as("%s", filter)
        .isEqualTo(matching.stream().limit(limit).toList());
    return !matching.isEmpty() && matching.size() < index.records().size();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {declared: null}                        | [1]       | 0
          {declared: {$ne: null}}                 | [2, 3, 4] | 0
          {declared: {$exists: false}}            | [2]       | 0
          {declared: {$gt: 'x'}}                  | [3]       | 0
          {other: null}                           | [1, 2, 4] | 0
          {$or: [{declared: null}, {other: 1}]}   | [1, 3]    | 1
          """)
  void nullAtADeclaredPathIsNoMissingField(String filter, String expected, int scans)
      throws IOException {
    try (TestIndex index = TestIndex.of(1, "similarity: 'euclidean'")) {
      index.put(1, Json.parse("{v: [1], declared: null, other: null}"));
      index.put(2, Json.parse("{v: [2]}"));
      index.put(3, Json.parse("{v: [3], declared: '" + "x".repeat(40_000) + "', other: 1}"));
      index.put(4, Json.parse("{v: [4], declared: []}"));
      String options = "{limit: 9, numCandidates: 9, filter: " + filter + "}";
      assertThat(ids(index.search(floats(0), options))).hasToString(expected);
      assertThat(index.scans()).isEqualTo(scans);
    }
  }

  @Test
  void aFieldThatIsLeftOutPassesNoNegation() throws IOException {
    Value many = Value.arrayOf(IntStream.rangeClosed(0, 100_000).mapToObj(Value::of).toList());
    try (TestIndex index = TestIndex.of(1, "similarity: 'euclidean'")) {
      index.put(1, new DocWriter().put("v", floats(1)).put("declared", many).build());
      index.put(2, Json.parse("{v: [2]}"));
      for (String filter :
          List.of(
              "declared: {$ne: 7}",
              "declared: {$nin: [7, 8]}",
              "declared: {$exists: false}",
              "declared: {$not: {$gt: 7}}",
              "$nor: [{declared: 7}, {other: 1}]")) {
        assertThat(
                ids(index.search(floats(0), "{limit: 9, exact: true, filter: {" + filter + "}}")))
            .as(filter)
            .containsExactly(2L);
      }
      assertThat(
              index.search(
                  floats(0), "{limit: 9, exact: true, filter: {$nor: [{declared: {$ne: -1}}]}}"))
          .isEmpty();
      assertThat(index.search(floats(0), "{limit: 9, exact: true}")).hasSize(2);
    }
  }

  @Test
  void tooManyValuesAreLeftOutAndTheirRecordIsNot() {
    Value many =
        Value.arrayOf(
            IntStream.rangeClosed(0, 100_000)
                .mapToObj(i -> Value.of(new DocWriter().put("n", i).build()))
                .toList());
    try (VectorSchema schema = new VectorSchema(VectorDefinition.parse(Json.parse(NESTED)))) {
      for (String path : List.of("parts", "shop")) {
        List<Document> block = schema.documents(new DocWriter().put(path, many).build());
        assertThat(Omissions.noteOf(block).toString()).contains(path, "more than 100000");
        assertThat(block.size()).isLessThanOrEqualTo(100_001);
      }
    }
  }

  @Test
  void aFilterThatAnOrdinaryIndexAnswersReadsNoDocuments() throws IOException {
    try (TestIndex index = TestIndex.of(1, "similarity: 'euclidean'")) {
      for (int id = 0; id < 500; id++) {
        index.put(id, Json.parse("{v: [" + id + "], indexed: " + id + "}"));
      }
      String few = "{limit: 2, numCandidates: 2, filter: {indexed: {$gte: 490}}}";
      assertThat(ids(index.search(floats(0), few))).containsExactly(490L, 491L);
      assertThat(index.fetches()).isZero();
      String many = "{limit: 2, numCandidates: 2, filter: {indexed: {$gte: 3}}}";
      assertThat(ids(index.search(floats(0), many))).containsExactly(3L, 4L);
      assertThat(index.fetches()).isEqualTo(5);
    }
  }

  @Test
  void longValuesThatBeginAlikeAreToldApart() throws IOException {
    String start = "x".repeat(2000);
    try (TestIndex index = TestIndex.of(1, "similarity: 'euclidean'")) {
      index.put(1, Json.parse("{v: [1], declared: '" + start + "a'}"));
      index.put(2, Json.parse("{v: [2], declared: '" + start + "b'}"));
      for (String operator : List.of("$eq", "$gte")) {
        String filter = "{declared: {" + operator + ": '" + start + "b'}}";
        assertThat(ids(index.search(floats(0), "{limit: 9, exact: true, filter: " + filter + "}")))
            .containsExactly(2L);
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          limit: 2                                                       | [1, 2]
          limit: 9, filter: {'parts.kind': 'b'}                          | [3, 1]
          limit: 9, filter: {'parts.size': {$gt: 1}}                     | [2, 1]
          limit: 9, filter: {'parts.kind': 'a', 'parts.size': 2}         | [2]
          limit: 9, filter: {$or: [{'parts.kind': 'c'}, {'parts.size': 2}]} | [2, 1]
          limit: 9, parentFilter: {shop: 'x'}                            | [1, 3]
          limit: 9, parentFilter: {shop: {$ne: 'x'}}                     | [2]
          limit: 9, parentFilter: {open: true}, filter: {'parts.kind': 'b'} | [3]
          limit: 9, nestedOptions: {scoreMode: 'avg'}                    | [2, 1, 3]
          limit: 9, nestedOptions: {scoreMode: 'avg'}, filter: {'parts.kind': 'a'} | [1, 2]
          """)
  void nestedVectorsFindEachRecordOnce(String options, String expected) throws IOException {
    try (TestIndex index = new TestIndex(NESTED)) {
      index.put(
          1,
          Json.parse(
              """
              {shop: 'x', parts: [{v: [0], kind: 'a'}, 7, {v: [0.1], kind: 'a'}, {kind: 'b'},
                {v: [9], kind: 'b', size: 2}, {v: [9], kind: 'b'}, {v: [9], kind: 'b'}]}\
              """));
      index.put(2, Json.parse("{shop: 'y', parts: {v: [1], kind: 'a', size: 2}}"));
      index.put(3, Json.parse("{shop: 'x', open: true, parts: [{v: [2], kind: 'b'}]}"));
      index.put(4, Json.parse("{shop: 'x', parts: []}"));
      for (String method : List.of("exact: true", "numCandidates: 9")) {
        List<Hit> hits =
            index.search(floats(0), "{path: 'parts.v', " + method + ", " + options + "}");
        assertThat(ids(hits)).as(method).hasToString(expected);
      }
    }
  }
}

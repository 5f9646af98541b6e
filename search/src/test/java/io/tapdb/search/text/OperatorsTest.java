// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Metadata;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Goal: each operator matches the documents that the manual says, and no others. */
class OperatorsTest {
  private static final TextIndex BOOKS =
      new TextIndex(
          """
          {mappings: {dynamic: true, fields: {
             title: [{type: 'string', multi: {stem: {type: 'string', analyzer: 'lucene.english'},
                                              whole: {type: 'string', analyzer: 'lucene.keyword'}}},
                     {type: 'autocomplete', maxGrams: 8}],
             shelf: {type: 'token', normalizer: 'lowercase'},
             copies: {type: 'number', representation: 'int64'},
             'shop.city': {type: 'token'},
             at: {type: 'geo', indexShapes: true},
             v: {type: 'vector', numDimensions: 2, similarity: 'euclidean'}}},
           synonyms: [{name: 'sea', analyzer: 'lucene.standard', source: {collection: 'words'}}]}
          """,
          """
          {title: 'Sailing the open sea', shelf: 'A', price: 10, copies: 3, tags: ['old map', 'blue'],
           shop: {city: 'Oslo', name: 'Harbour books'}, at: {type: 'Point', coordinates: [10, 60]},
           sold: true, v: [0, 0]}""",
          """
          {title: 'The ocean and its sailors', shelf: 'b', price: 12.5, copies: 4.9, note: null,
           at: {type: 'LineString', coordinates: [[0, 0], [4, 4]]}, v: [1, 0],
           day: {$date: '2024-03-01T00:00:00Z'}}""",
          """
          {title: 'Café on the high seas', shelf: ['a', 'c'], price: [5, 40], v: [5, 5],
           copies: {$numberLong: '9007199254740993'}, at: {type: 'Point', coordinates: [1, 1]},
           owner: {$oid: '000000000000000000000007'}}""",
          "{title: 7, price: 'free', shelf: 3, at: {type: 'Point', coordinates: [500, 0]}, 'x.y': 1}");

  private static final String SQUARE =
      "{type: 'Polygon', coordinates: [[[-1, -1], [2, -1], [2, 2], [-1, 2], [-1, -1]]]}";

  static {
    BOOKS.collections.put(
        "words",
        List.of(
            Json.parse("{mappingType: 'equivalent', synonyms: ['ocean', 'Open Sea']}"),
            Json.parse("{mappingType: 'explicit', input: ['bar'], synonyms: ['café']}")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          text: {path: 'title', query: 'SEA ocean'}                                     | 1 2
          text: {path: 'title', query: 'the sea', matchCriteria: 'all'}                 | 1
          text: {path: {value: 'title', multi: 'stem'}, query: 'sea'}                   | 1 3
          text: {path: {wildcard: 'sh*.n*e'}, query: 'harbour'}                         | 1
          text: {path: {wildcard: 't*'}, query: ['harbour', 'ocean']}                   | 2
          text: {path: 'title', query: 'ocaen', fuzzy: {maxEdits: 1}}                   | 2
          text: {path: 'title', query: 'acean', fuzzy: {prefixLength: 1}}               | ``
          text: {path: 'title', query: 'ocean', synonyms: 'sea'}                        | 1 2
          text: {path: 'title', query: 'bar', synonyms: 'sea'}                          | 3
          text: {path: 'title', query: 'ocean sailing', synonyms: 'sea'}                | 1
          text: {path: 'shelf', query: 'a'}                                             | ``
          phrase: {path: 'title', query: 'the ocean', synonyms: 'sea'}                  | 1 2
          phrase: {path: 'title', query: 'sailing open'}                                | ``
          phrase: {path: 'title', query: 'sailing open', slop: 1}                       | 1
          phrase: {path: 'tags', query: 'map blue', slop: 5}                            | ``
          autocomplete: {path: 'title', query: 'sail'}                                  | 1 2
          autocomplete: {path: 'title', query: 'CAFE'}                                  | 3
          autocomplete: {path: 'title', query: 'the hi', tokenOrder: 'sequential'}      | 3
          autocomplete: {path: 'title', query: 'ocean and its', tokenOrder: 'sequential'} | 2
          autocomplete: {path: 'title', query: 'ocen', fuzzy: {maxEdits: 1, prefixLength: 2}} | 2
          wildcard: {path: {value: 'title', multi: 'whole'}, query: 'The * s?ilors'}    | 2
          wildcard: {path: 'title', query: 'SAIL*', allowAnalyzedField: true}           | 1 2
          regex: {path: 'title', query: 'seas?', allowAnalyzedField: true}              | 1 3
          term: {path: 'title', query: 'oce', prefix: true}                             | 2
          queryString: {defaultPath: 'title', query: 'the AND NOT (ocean OR tags:blue)'} | 3
          queryString: {defaultPath: 'title', query: 'NOT the'}                         | 4
          queryString: {defaultPath: 'title', query: '"open sea" ocen~1'}               | 1 2
          queryString: {defaultPath: 'title', query: '[high TO its] AND s*rs'}          | 2
          queryString: {defaultPath: 'title', query: 'sea AND nowhere:sea'}             | ``
          moreLikeThis: {like: {title: 'an ocean', shop: {name: 'books'}}}              | 1 2
          span: {first: {operator: {term: {path: 'title', query: 'the'}}, endPositionLte: 2}} | 1 2
          equals: {path: 'shelf', value: 'a'}                                           | 1 3
          equals: {path: 'shop.city', value: 'Oslo'}                                    | 1
          equals: {path: 'sold', value: true}                                           | 1
          equals: {path: 'note', value: null}                                           | 2
          equals: {path: 'copies', value: 4}                                            | 2
          equals: {path: 'copies', value: 3.5}                                          | ``
          equals: {path: 'copies', value: {$numberLong: '9007199254740992'}}            | ``
          in: {path: 'price', value: [10.0, 40]}                                        | 1 3
          range: {path: 'price', gt: 10, lt: 40}                                        | 2
          range: {path: 'copies', gt: 2.5, lte: 3.5}                                    | 1
          range: {path: 'copies', gte: 1e300}                                           | ``
          range: {path: 'shelf', gt: 'A'}                                               | 2 3
          range: {path: 'shelf', lte: 'b'}                                              | 1 2 3
          range: {path: 'day', lt: {$date: '2025-01-01T00:00:00Z'}}                     | 2
          range: {path: 'owner', gte: {$oid: '000000000000000000000007'}}               | 3
          exists: {path: 'shop'}                                                        | 1
          exists: {path: 'title'}                                                       | 1 2 3
          exists: {path: 'x.y'}                                                         | ``
          geoWithin: {path: 'at', geometry: SQUARE}                                     | 3
          geoShape: {path: 'at', relation: 'intersects', geometry: SQUARE}              | 2 3
          geoShape: {path: 'at', relation: 'disjoint', geometry: SQUARE}                | 1
          compound: {mustNot: {exists: {path: 'v'}}}                                    | 4
          compound: {filter: {exists: {path: 'v'}}, should: {exists: {path: 'day'}}}    | 1 2 3
          vectorSearch: {path: 'v', queryVector: [4, 4], limit: 2, exact: true}         | 2 3
          knnBeta: {path: 'v', vector: [4, 4], k: 1, filter: {exists: {path: 'sold'}}}  | 1
          """)
  void matches(String request, String records) {
    assertThat(BOOKS.matches(request.replace("SQUARE", SQUARE))).isEqualTo(records);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          equals: {path: 'title', value: 'x'}                          | indexed as token
          text: {path: {value: 'title', multi: 'no'}, query: 'x'}      | multi 'no'
          text: {path: 'title', query: 'x', synonyms: 'no'}            | no synonyms
          autocomplete: {path: 'tags', query: 'x'}                     | indexed as autocomplete
          regex: {path: 'title', query: 'x.'}                          | allowAnalyzedField
          regex: {path: 'title', query: '(x', allowAnalyzedField: true} | invalid
          queryString: {defaultPath: 'title', query: 'a OR ('}         | Cannot parse
          geoWithin: {path: 'title', geometry: SQUARE}                 | indexed as geo
          hasRoot: {operator: {exists: {path: 'v'}}}                   | returnScope
          exists: {path: 'v'}, sort: {title: 1}                        | indexed as token
          exists: {path: 'v'}, highlight: {path: 'shelf'}              | highlighted
          exists: {path: 'v'}, returnStoredSource: true                | storedSource
          exists: {path: 'v', score: {boost: {path: 'shelf'}}}         | indexed as number
          """)
  void refusesWhatTheDefinitionCannotAnswer(String request, String reason) {
    BOOKS.refuses(request.replace("SQUARE", SQUARE), reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {boost: {value: 3}}                                                 | 3
          {constant: {value: 7}}                                              | 7
          {boost: {path: 'price'}}                                            | 10
          {boost: {path: 'missing', undefined: 2}}                            | 2
          {function: {add: [{score: 'relevance'}, {log: {path: 'price'}}]}}   | 2
          {function: {multiply: [{constant: -1}, {path: 'copies'}]}}          | 0
          {function: {log1p: {constant: 99}}}                                 | 2
          {function: {gauss: {path: 'price', origin: 4, offset: 2, scale: 2}}} | 0.0625
          """)
  void scoresAsAsked(String option, double score) {
    assertThat(BOOKS.scores("equals: {path: 'sold', value: true, score: " + option + "}"))
        .containsExactly(score);
  }

  @Test
  void nearScoresTheNearestValue() {
    assertThat(BOOKS.ids("near: {path: 'price', origin: 40, pivot: 30}")).containsExactly(3, 2, 1);
    assertThat(BOOKS.scores("near: {path: 'price', origin: 40, pivot: 30}"))
        .startsWith(1.0)
        .endsWith(0.5);
    assertThat(
            BOOKS.ids(
                "near: {path: 'at', origin: {type: 'Point', coordinates: [9, 59]}, pivot: 9}"))
        .containsExactly(1, 3);
  }

  @Test
  void textScoresAreBm25AndExplainThemselves() {
    TextIndex index = TextIndex.dynamic("{a: 'x y'}", "{a: 'y z'}");
    Doc row = index.rows("text: {path: 'a', query: 'x'}, scoreDetails: true").getFirst();
    double score = Metadata.SEARCH_SCORE.of(row).float64();
    assertThat(score).isCloseTo(Math.log(2) / 2.2, within(1e-6));
    assertThat(Metadata.SEARCH_SCORE_DETAILS.of(row).doc().get("value").float64()).isEqualTo(score);
  }

  @Test
  void otherSimilaritiesIgnoreOtherDocuments() {
    String query = "text: {path: 'a', query: 'pear'}";
    assertThat(
            TextIndex.ofField("{type: 'string', similarity: {type: 'boolean'}}", "{a: 'pear pear'}")
                .scores(query))
        .containsExactly(1.0);
    String stable = "{type: 'string', similarity: {type: 'stableTfl'}}";
    double alone = TextIndex.ofField(stable, "{a: 'pear'}").scores(query).getFirst();
    List<Double> both =
        TextIndex.ofField(stable, "{a: 'pear'}", "{a: 'a pear tree'}").scores(query);
    assertThat(both.get(0)).isEqualTo(alone).isGreaterThan(both.get(1));
  }

  @Test
  void aTypeSetAppliesAtAnyDepth() {
    TextIndex index =
        new TextIndex(
            """
            {mappings: {dynamic: {typeSet: 'exact'}},
             typeSets: [{name: 'exact', types: [{type: 'token'}]}]}""",
            "{a: [{b: 'Two words'}], n: 1}");
    assertThat(index.matches("equals: {path: 'a.b', value: 'Two words'}")).isEqualTo("1");
    assertThat(index.matches("equals: {path: 'n', value: 1}")).isEmpty();
  }

  @Test
  void aWrongSynonymIsNamed() {
    TextIndex index =
        new TextIndex(
            """
            {mappings: {dynamic: true},
             synonyms: [{name: 's', analyzer: 'lucene.standard', source: {collection: 'w'}}]}""",
            "{a: 'x'}");
    String query = "text: {path: 'a', query: 'x', synonyms: 's'}";
    assertThat(index.matches(query)).isEqualTo("1");
    index.collections.put(
        "w", List.of(Json.parse("{_id: 17, mappingType: 'explicit', synonyms: ['y']}")));
    index.refuses(query, "17");
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.SearchTrace;
import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code explain} shows of each kind of operator. */
class QueryTraceTest {
  private static final String DEFINITION =
      """
      {analyzer: 'lucene.english', mappings: {fields: {t: {type: 'string'}, k: {type: 'token'},
        n: {type: 'number'}, d: {type: 'date'}, b: {type: 'boolean'},
        e: {type: 'embeddedDocuments', dynamic: true}}}}
      """;

  private static Doc trace(String request) throws IOException {
    try (TextIndex index =
        new TextIndex(DEFINITION, "{t: 'green teas', e: [{s: 'bag'}]}", "{t: 'tea team'}")) {
      index.trace = new SearchTrace("test.c", "default", true);
      index.search(request).close();
      return index.trace.build();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          text: {path: 't', query: 'The green teas'}              | string:t:green string:t:tea
          text: {path: 't', query: 'the'}                         | MatchNoDocs
          text: {path: 't', query: 'tee', fuzzy: {maxEdits: 1}}   | string:t:tee~1
          phrase: {path: 't', query: 'cups of tea', slop: 2}      | string:t:"cup ? tea"~2
          queryString: {defaultPath: 't', query: 'a1 AND NOT b1'} | +string:t:a1 -string:t:b1
          range: {path: 'n', gte: 1.5, lte: 7}                    | ConstantScore(number:n:[1.5 TO 7.0])
          range: {path: 'd', gte: {$date: '2020-01-01T00:00:00Z'}} | ConstantScore(date:d:[2020-01-01T00:00:00Z TO *])
          range: {path: 'k', gte: 'b'}                            | ConstantScore(key:k:["b" TO *})
          in: {path: 'n', value: [3, -1]}                         | ConstantScore(number:n:(-1.0 3.0))
          in: {path: 'k', value: ['a', 'b c']}                    | ConstantScore(key:k:("a" "b c"))
          equals: {path: 'b', value: true}                        | ConstantScore(key:b:true)
          embeddedDocument: {path: 'e', operator: {text: {path: 'e.s', query: 'bags'}}} | ToParent(string:e.s/e:bag)
          """)
  void theQueryHasTokensAndReadableValues(String request, String query) throws IOException {
    assertThat(trace(request).get("query").string()).isEqualTo(query);
  }

  @Test
  void wordsAreCountedAndUnindexedPathsNamed() throws IOException {
    Doc trace =
        trace(
            """
            compound: {mustNot: {text: {path: 't', query: 'black'}}, should: [
              {text: {path: ['t', 'k', 'title'], query: 'teax', fuzzy: {maxEdits: 1}}},
              {range: {path: ['n', 'd'], gt: 1}},
              {embeddedDocument: {path: 'e', operator: {text: {path: 'e.s', query: 'bags'}}}}]}
            """);

    assertThat(trace.get("terms").doc().documents())
        .map(term -> term.get("term").string() + " " + term.get("documents").int32())
        .containsExactly("bag 1", "black 0", "tea 2", "team 1");
    assertThat(trace.get("unindexedPaths").doc().values())
        .map(Value::string)
        .containsExactly("d", "k", "title");
  }

  @Test
  void aLongQueryIsCut() throws IOException {
    Doc trace = trace("in: {path: 'n', value: " + IntStream.range(0, 9000).boxed().toList() + "}");

    assertThat(trace.get("query").string()).hasSizeLessThan(33_000).endsWith("...");
  }
}

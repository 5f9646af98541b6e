// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Goal: a mistake in a definition or a search is refused with one line that names its place. */
class TextSyntaxTest {
  private static void assertRefused(Runnable parse, String message) {
    assertThatThrownBy(parse::run)
        .isInstanceOfSatisfying(
            TapdbException.class,
            error -> assertThat(error.code()).isEqualTo(ErrorCode.UNKNOWN_ERROR))
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          analyzer: 'lucene.english'                              | Attribute mappings missing.
          mappings: {}, Analyzer: 'x'                             | unrecognized field "Analyzer"
          mappings: {dynamic: 'true'}                             | "mappings.dynamic" must be a boolean
          mappings: {dynamic: {typeSet: 'x'}}                     | not defined
          mappings: {fields: {a: {type: 'text'}}}                 | "mappings.fields.a[0].type"
          mappings: {fields: {a: [{type: 'date'}, {type: 'date'}]}} | twice
          mappings: {fields: {a: {type: 'token', analyzer: 'x'}}} | unrecognized field "analyzer"
          mappings: {fields: {a: {type: 'autocomplete', minGrams: 16}}} | greater than maxGrams
          mappings: {}, analyzer: 'lucene.klingon'                | not defined
          mappings: {}, analyzer: 'lucene.klingon'                | is not defined
          mappings: {}, storedSource: {include: [], exclude: []}  | exactly one of
          mappings: {}, analyzers: [{name: 'lucene.x', tokenizer: {type: 'keyword'}}] | cannot begin
          mappings: {}, analyzers: [{name: 'x', tokenizer: {type: 'regexSplit', pattern: '('}}] | no regular
          mappings: {}, synonyms: [{name: 'x', analyzer: 'lucene.standard'}] | source" is required
          """)
  void definitions(String definition, String message) {
    assertRefused(() -> TextDefinition.parse(Json.parse("{" + definition + "}")), message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          index: 'a'                                              | exactly one of autocomplete
          text: {path: 'a', query: ''}                            | "text.query" cannot be empty
          text: {path: 'a', query: 'x', fuzzy: {}, synonyms: 's'} | both fuzzy and synonyms
          compound: {must: [{exists: {path: 1}}]}                 | "compound.must[0].exists.path"
          compound: {should: {exists: {path: 'a'}}, minimumShouldMatch: 2} | from 0 to 1
          range: {path: 'a', gt: 1, lt: 'z'}                      | bounds of one type
          range: {path: 'a', gt: 1, lte: 1}                       | below its upper bound
          in: {path: 'a', value: [1, true]}                       | all of one type
          near: {path: 'a', origin: 1, pivot: 0}                  | must be positive
          exists: {path: 'a', score: {boost: {value: -1}}}        | must be from 0
          exists: {path: 'a'}, sort: {a: 0}                       | must be 1 or -1
          exists: {path: 'a'}, searchAfter: 'AAAA'                | no searchSequenceToken
          exists: {path: 'a'}, searchAfter: ''                    | no searchSequenceToken
          exists: {path: 'a'}, returnScope: {path: 'a'}           | needs returnStoredSource
          facet: {facets: {f: {type: 'number', path: 'a', boundaries: [2, 1]}}} | ascending
          compound: {must: {knnBeta: {path: 'a', vector: [1], k: 1}}} | inside another operator
          """)
  void requests(String request, String message) {
    assertRefused(() -> TextRequest.parse(Json.parse("{" + request + "}"), false), message);
  }

  @Test
  void aDefinitionReadsOnlyTheFieldsThatItMaps() {
    TextDefinition named =
        TextDefinition.parse(Json.parse("{mappings: {fields: {'a.b': {type: 'token'}}}}"));
    assertThat(named.reads("a")).isTrue();
    assertThat(named.reads("b")).isFalse();
    assertThat(TextDefinition.parse(Json.parse("{mappings: {dynamic: true}}")).reads("b")).isTrue();
  }
}

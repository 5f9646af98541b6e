// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.text.SampleText;
import io.tapdb.document.search.text.TextDefinition;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tokens of a text under each type of field. */
class TextTokensTest {
  private static final TextDefinition DEFINITION =
      TextDefinition.parse(
          Json.parse(
              """
              {mappings: {dynamic: true, fields: {
                t: [{type: 'autocomplete', minGrams: 2, maxGrams: 3},
                    {type: 'string', analyzer: 'lucene.english', searchAnalyzer: 'lucene.whitespace',
                     multi: {whole: {type: 'string', analyzer: 'lucene.keyword'}}}],
                k: {type: 'token', normalizer: 'lowercase'}, n: {type: 'number'},
                short: {type: 'string', ignoreAbove: 3},
                e: {type: 'embeddedDocuments', fields: {s: {type: 'string', analyzer: 'lucene.english'}}}}}}
              """));

  private static Doc analyze(String text, String path, String type, String multi) {
    return TextTokens.of(
        DEFINITION, new SampleText(text, path, type, multi), Operation.UNSTOPPABLE);
  }

  private static String words(Value tokens) {
    return tokens.doc().documents().stream()
        .map(token -> token.get("token").string())
        .collect(Collectors.joining("/"));
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          t,     ,             ,      tea,           The/Teas
          t,     ,             whole, The Teas,      The Teas
          t,     autocomplete, ,      th/the/te/tea, the/tea
          k,     ,             ,      the teas,      the teas
          short, ,             ,      '',            the/teas
          e.s,   ,             ,      tea,           tea
          x.y,   ,             ,      the/teas,      the/teas
          """)
  void aFieldHasTokensForDocumentsAndForQueries(
      String path, String type, String multi, String indexed, String searched) {
    Doc reply = analyze("The Teas", path, type, multi);

    assertThat(words(reply.get("tokens"))).isEqualTo(indexed);
    assertThat(words(reply.get("searchTokens"))).isEqualTo(searched);
  }

  @Test
  void aStopWordKeepsItsPosition() {
    assertThat(analyze("The Teas", "t", null, null).get("tokens").doc().documents())
        .map(Doc::toString)
        .containsExactly(Json.parse("{token: 'tea', position: 1, start: 4, end: 8}").toString());
  }

  @Test
  void aLongListIsCut() {
    Doc reply = analyze("x ".repeat(30_000), "x", null, null);

    assertThat(reply.get("truncated").bool()).isTrue();
    assertThat(reply.length()).isLessThan(2_100_000);
  }

  @Test
  void aFieldWithoutTextIsRefused() {
    assertThatThrownBy(() -> analyze("1", "n", null, null))
        .hasMessageContaining("indexed as string or");
    assertThatThrownBy(() -> analyze("1", "t", null, "other"))
        .hasMessageContaining("multi 'other'");
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Goal: a field that is left out never lets its document pass a negation. */
class NegationsTest {
  /** The analyzer of the index gives up on this. */
  private static final String ODD = "'" + "a".repeat(60) + "'";

  private static final String DEFINITION =
      """
      {mappings: {dynamic: true,
         fields: {k: {type: 'token'}, e: {type: 'embeddedDocuments', dynamic: true}}},
       analyzer: 'own',
       analyzers: [{name: 'own', tokenizer: {type: 'regexSplit', pattern: '(.*a){20}b'}}]}""";

  private static String not(String operator) {
    return "compound: {mustNot: {" + operator + "}}";
  }

  private static String has(String path) {
    return "text: {query: 'x', path: " + path + "}";
  }

  @Test
  void onlyNegationsOfThatFieldPassOverTheDocument() {
    TextIndex index =
        new TextIndex(
            DEFINITION, "{deny: ['x', " + ODD + "], t: 'y', k: 'one'}", "{t: 'y', k: 'two'}");
    assertThat(index.ids(not(has("'deny'")))).containsExactly(2);
    assertThat(index.ids(not(has("{wildcard: 'd*'}")))).containsExactly(2);
    assertThat(index.ids(not(not(has("'deny'"))))).isEmpty();
    assertThat(index.ids("queryString: {defaultPath: 't', query: 'y AND NOT deny:x'}"))
        .containsExactly(2);
    String facets = "}, facets: {k: {type: 'string', path: 'k'}}}";
    assertThat(index.meta("facet: {operator: {" + not(has("'deny'")) + facets).toString())
        .contains("two")
        .doesNotContain("one");
    assertThat(index.ids(not(has("['t', 'denying', {wildcard: 't*'}]")))).containsExactly(1, 2);
  }

  @Test
  void thatHoldsInAndAroundEmbeddedDocuments() {
    TextIndex index =
        new TextIndex(
            DEFINITION, "{e: [{deny: 'x'}, {deny: ['x', " + ODD + "]}]}", "{e: {deny: 'y'}}");
    String within = "embeddedDocument: {path: 'e', operator: {";
    assertThat(index.ids(not(within + has("'e.deny'") + "}}"))).containsExactly(2);
    assertThat(index.ids(within + not(has("'e.deny'")) + "}}")).containsExactly(2);
  }

  @Test
  void theWordsOfATextWithoutItsGramsAreKnown() {
    TextIndex index =
        TextIndex.ofField(
            "[{type: 'string'}, {type: 'autocomplete', tokenization: 'nGram'}]",
            "{a: 'tea" + " ".repeat(1_000_000) + "'}");
    assertThat(index.ids(not("autocomplete: {path: 'a', query: 'te'}"))).isEmpty();
    assertThat(index.ids(not(has("'a'")))).containsExactly(1);
  }
}

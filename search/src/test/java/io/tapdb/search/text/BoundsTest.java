// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.QueryMemory;
import io.tapdb.document.Reservation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.search.Hits;
import io.tapdb.search.schema.Omissions;
import io.tapdb.search.text.field.DynamicPaths;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: what is small to send and large to serve is refused or left out, by a bound that is named.
 */
class BoundsTest {
  private static final Operation KILLED =
      () -> {
        throw new TapdbException(ErrorCode.INTERRUPTED, "killed");
      };

  private static String words(int count) {
    return IntStream.range(0, count).mapToObj(i -> "w" + i).collect(Collectors.joining(" "));
  }

  @Test
  @Tag("full")
  void queriesAreBounded() {
    TextIndex index = TextIndex.dynamic("{a: 'w1', b: 'w2'}");
    assertThat(index.matches("text: {path: 'a', query: '" + words(1024) + "'}")).isEqualTo("1");
    index.refuses("text: {path: 'a', query: '" + words(1025) + "'}", "1024 words");
    index.refuses(
        "text: {path: [" + "'a', ".repeat(60) + "'b'], query: '" + words(600) + "'}",
        "32768 terms");
    index.refuses("text: {path: 'a', fuzzy: {}, query: '" + words(300) + "'}", "256 fuzzy");
    index.refuses(
        "compound: {must: {".repeat(40) + "exists: {path: 'a'}" + "}}".repeat(40), "nested");
    index.refuses(
        "queryString: {defaultPath: 'a', query: '" + "(".repeat(5000) + "'}", "parentheses");
    String regex = "regex: {path: 'a', allowAnalyzedField: true, query: '";
    index.refuses(regex + "((a{999}){999}){999}'}", "repeats too much");
    index.refuses(regex + "(){2000000000}'}", "repeats too much");
    index.refuses(regex + "(a?){9000}'}", "too complex");
    assertThat(index.matches(regex + "[a-z0-9_]{1,255}(x?){20}.*'}")).isEqualTo("1");
    index.refuses(
        "wildcard: {path: 'a', allowAnalyzedField: true, query: '" + "*a" + "?".repeat(40) + "'}",
        "too complex");
    index.refuses(regex + "[ab]*a[ab]{40}'}", "too complex");
  }

  @Test
  void aPathBeyondTheBoundOfDynamicFieldsFailsItsQueries() {
    DocWriter wide = new DocWriter();
    IntStream.rangeClosed(0, DynamicPaths.COMMON).forEach(i -> wide.put("f" + i, true));
    TextIndex index =
        new TextIndex(
            "{mappings: {dynamic: true, fields: {named: {type: 'string'}}}}",
            List.of(wide.put("named", "x").build()));
    assertThat(index.matches("equals: {path: 'f999', value: true}")).isEqualTo("1");
    assertThat(index.matches("text: {path: {wildcard: 'n*'}, query: 'x'}")).isEqualTo("1");
    assertThat(index.matches("equals: {path: 'absent', value: true}")).isEmpty();
    index.refuses("equals: {path: 'f1000', value: true}", "left out \"f1000\"");
    assertThat(index.matches("text: {path: {wildcard: '*'}, query: 'x'}")).isEqualTo("1");
  }

  private static String leftOut(TextIndex index) {
    return String.valueOf(Omissions.noteOf(index.schema.documents(index.record(1))));
  }

  @Test
  void tooManyGramsAreLeftOutBeforeTheyAreMadeAndTheWordsStay() {
    TextIndex index =
        TextIndex.ofField(
            "[{type: 'string'}, {type: 'autocomplete', tokenization: 'nGram'}]",
            "{a: 'tea" + " ".repeat(1_000_000) + "'}");
    assertThat(leftOut(index)).contains("for autocomplete", "too much text");
    assertThat(index.matches("text: {path: 'a', query: 'tea'}")).isEqualTo("1");
  }

  @Test
  void aDocumentIsBoundedByItsDifferentTerms() {
    TextIndex index =
        new TextIndex(
            "{mappings: {fields: {a: {type: 'autocomplete'}, b: {type: 'autocomplete'}}}}",
            "{a: '" + words(60_000) + "', b: '" + "green tea ".repeat(5000) + "'}");
    assertThat(leftOut(index)).contains("different words");
    assertThat(index.matches("autocomplete: {path: 'a', query: 'w1'}")).isEmpty();
    assertThat(index.matches("autocomplete: {path: 'b', query: 'gre'}")).isEqualTo("1");
  }

  @Test
  void aDocumentIsBoundedByItsValues() {
    TextIndex index =
        TextIndex.dynamic("{before: 1, a: [" + "1, ".repeat(150_000) + "1], after: 1}", "{a: 1}");
    assertThat(leftOut(index)).contains("too many values");
    assertThat(index.matches("equals: {path: 'a', value: 1}")).isEqualTo("2");
    assertThat(index.matches("equals: {path: 'before', value: 1}")).isEqualTo("1");
    assertThat(index.matches("equals: {path: 'after', value: 1}")).isEqualTo("1");
  }

  @Test
  @Tag("full")
  void countlessKeysOrEmbeddedDocumentsCostOnlyTheirField() {
    TextIndex index =
        new TextIndex(
            "{mappings: {dynamic: true, fields: {e: {type: 'embeddedDocuments', dynamic: true}}}}",
            "{e: ["
                + "{n: 1}, ".repeat(150_000)
                + "{}], m: {"
                + words(150_000).replace(" ", ": 1, ")
                + ": 1}, t: 'tea'}");
    assertThat(index.matches("text: {path: 't', query: 'tea'}")).isEqualTo("1");
    assertThat(index.schema.documents(index.record(1))).hasSize(1);
  }

  @Test
  void aVectorThatDoesNotFitAndALongPathAreNoted() {
    assertThat(
            leftOut(
                TextIndex.ofField(
                    "{type: 'vector', numDimensions: 2, similarity: 'cosine'}", "{a: [1, 2, 3]}")))
        .contains("3 dimensions");
    assertThat(leftOut(TextIndex.dynamic("{" + "k".repeat(1001) + ": 1}"))).contains("too long");
  }

  @Test
  void aLongValueCostsItsDocumentNothingElse() {
    String text = "x".repeat(40_000);
    TextIndex index =
        TextIndex.ofField(
            "[{type: 'token'}, {type: 'string', analyzer: 'lucene.keyword'}]",
            "{a: ['" + text + "', 'short']}");
    assertThat(index.matches("text: {path: 'a', query: 'short'}")).isEqualTo("1");
    assertThat(index.matches("range: {path: 'a', gte: '" + text + "'}")).isEqualTo("1");
  }

  @Test
  void anAnalyzerThatBacktracksGivesUp() {
    String definition =
        """
        {mappings: {dynamic: true}, analyzer: 'own',
         analyzers: [{name: 'own', tokenizer: {type: 'regexSplit', pattern: '(.*a){20}b'}}]}""";
    TextIndex index = new TextIndex(definition, "{a: '" + "a".repeat(60) + "', t: 'x'}");
    assertThat(leftOut(index)).contains("backtracks too much");
    assertThat(index.matches("text: {path: 't', query: 'x'}")).isEqualTo("1");
  }

  @Test
  void automataAndHitsAreChargedUntilTheEnd() {
    TextIndex index = TextIndex.dynamic("{a: 'w1'}");
    QueryMemory memory = new QueryMemory(Reservation.UNCOUNTED);
    index.operation =
        new Operation() {
          @Override
          public void checkForInterrupt() {}

          @Override
          public QueryMemory queryMemory() {
            return memory;
          }
        };
    try (Hits hits =
        index.search("regex: {path: 'a', query: 'w1|[ab]*a[ab]{9}', allowAnalyzedField: true}")) {
      long automaton = memory.bytes();
      assertThat(automaton).isGreaterThan(10_000);
      assertThat(hits.next()).isTrue();
      assertThat(memory.bytes()).isGreaterThan(automaton);
    }
    assertThat(memory.bytes()).isZero();
  }

  @Test
  void aWalkThroughTermsCanBeInterrupted() {
    TextIndex index = TextIndex.dynamic("{a: 'x'}");
    index.operation = KILLED;
    index.refuses("text: {path: 'a', query: 'none', fuzzy: {}}", "killed");
    index.refuses("wildcard: {path: 'a', query: '*none', allowAnalyzedField: true}", "killed");
  }

  @Test
  void aSearchCanBeInterrupted() {
    TextIndex index = TextIndex.dynamic("{a: 'x'}");
    try (Hits hits = index.search("text: {path: 'a', query: 'x'}")) {
      index.operation = KILLED;
      assertThatThrownBy(hits::next).hasMessage("killed");
    }
  }
}

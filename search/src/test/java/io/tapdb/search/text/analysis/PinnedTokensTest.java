// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Json;
import io.tapdb.document.search.LanguageDictionary;
import io.tapdb.document.search.text.AnalyzerNames;
import io.tapdb.document.search.text.Indexed;
import io.tapdb.document.search.text.TextDefinition;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Goal: the terms that indexes store never change unnoticed. If a new release of Lucene, ICU or
 * Commons Codec fails this test, raise the revision of the schema, so that existing indexes are
 * replaced.
 */
class PinnedTokensTest {
  private static final int ALL = Integer.MAX_VALUE;
  private static final String SAMPLE =
      """
      The Children's 3.5 running-shoes, Häuser, l'été, niños, città, İstanbul'da, książki, böckerna,
      книгами, βιβλία, الكتاب, किताबें, বইগুলো, գրքեր, 東京都, 한국어, ภาษาไทย, a@b.org""";

  private static String terms(String analyzer, String text) {
    String definition = "{mappings: {}, analyzers: [{name: 'own', " + analyzer + "}]}";
    try (Analyzers analyzers =
        new Analyzers(TextDefinition.parse(Json.parse(definition)).analyzers())) {
      String first = String.join(",", analyzers.named("own").first(ALL, text).terms());
      assertThat(String.join(",", analyzers.named("own").first(ALL, text).terms()))
          .isEqualTo(first);
      return first;
    }
  }

  @Test
  void builtInAnalyzers() {
    StringBuilder sums = new StringBuilder();
    try (Analyzers analyzers = new Analyzers(Map.of())) {
      assertThat(analyzers.named("lucene.english").first(ALL, SAMPLE).terms())
          .startsWith("children", "3.5", "run", "shoe");
      for (String name : AnalyzerNames.BUILT_IN) {
        CRC32 sum = new CRC32();
        sum.update(
            analyzers
                .named(name)
                .first(ALL, SAMPLE)
                .terms()
                .toString()
                .getBytes(StandardCharsets.UTF_8));
        sums.append(name.replace("lucene.", "")).append('=');
        sums.append(Long.toHexString(sum.getValue())).append(' ');
      }
    }
    assertThat(sums.toString())
        .isEqualToIgnoringWhitespace(
            """
            standard=ed3b453d simple=6d9cdf2f whitespace=a38bd6cf keyword=db113bf2 arabic=b59149ea
            armenian=ed3b453d basque=86081f61 bengali=d617d8d brazilian=d97a5dbe
            bulgarian=a5739b93 catalan=2f700ba7 chinese=5993fd68 cjk=5993fd68 czech=bef29333
            danish=b89eaeba dutch=a912ce6d english=1e97a9cf finnish=ae76b0da french=f705daa3
            galician=b909f970 german=5f99dfb6 greek=f6d0498a hindi=7807ee95 hungarian=7bc64b8a
            indonesian=ed3b453d irish=e2f0c50 italian=66e5856b japanese=5993fd68 korean=5993fd68
            latvian=e1524570 lithuanian=3e53e3ea norwegian=14d05d75 persian=ed3b453d
            portuguese=2207b9b4 romanian=ab54c9c russian=a600274c sorani=72c1acab spanish=b8008ddc
            swedish=40745a6e thai=9e1fa746 turkish=cb055db5
            """);
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          KUROMOJI   | 関西国際空港で寿司を食べました | 関西,国際,空港,寿司,食べる
          NORI       | 학교에서 책을 읽었습니다 | 학교,책,읽
          SMARTCN    | 我购买了道具和服装 | 我,购买,了,道具,和,服装
          POLISH     | studentami książkami | student,książek
          MORFOLOGIK | ludzie z książkami | ludzie,lud,człowiek,z,książka
          UKRAINIAN  | люди з книжками | людина,Люда,книжка
          """)
  void analyzersWithDictionaries(LanguageDictionary dictionary, String text, String terms) {
    try (Analyzers analyzers = new Analyzers(Map.of())) {
      assertThat(String.join(",", analyzers.named(dictionary.analyzer()).first(ALL, text).terms()))
          .isEqualTo(terms);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'standard', maxTokenLength: 3                   | Hello a@b.c  | Hel,lo,a,b.c
          'uaxUrlEmail'                                   | to a@b.org   | to,a@b.org
          'whitespace'                                    | a-b C        | a-b,C
          'keyword'                                       | a b          | a b
          'edgeGram', minGram: 2, maxGram: 4              | ab cd        | ab,ab ,ab c
          'nGram', minGram: 2, maxGram: 2                 | abc          | ab,bc
          'regexSplit', pattern: '[-.]+'                  | -a.-b-c      | a,b,c
          'regexCaptureGroup', pattern: '#(.)', group: 1  | x #a #b y    | a,b
          """)
  void tokenizers(String tokenizer, String text, String terms) {
    assertThat(terms("tokenizer: {type: " + tokenizer + "}", text)).isEqualTo(terms);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'htmlStrip', ignoredTags: ['i']  | <b>a</b> <i>c | a,<i>c
          'icuNormalize'                   | Ｔｅﬆ          | test
          'mapping', mappings: {'-': ' '}  | a-b           | a,b
          'persian'                        | a\u200Cb      | a,b
          """)
  void characterFilters(String filter, String text, String terms) {
    assertThat(
            terms("tokenizer: {type: 'whitespace'}, charFilters: [{type: " + filter + "}]", text))
        .isEqualTo(terms);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'asciiFolding', originalTokens: 'include'         | Zoë          | Zoe,Zoë
          'daitchMokotoffSoundex'                           | Peters 7     | Peters,734000,739400,7
          'doubleMetaphone', originalTokens: 'omit'         | Smith        | SM0,XMT
          'edgeGram', minGram: 2, maxGram: 3                | a abcd       | ab,abc
          'nGram', minGram: 2, maxGram: 2, termNotInBounds: 'include' | a bcd | a,bc,cd,bcd
          'englishMinimalStemming'                          | cats running | cat,running
          'englishPossessive'                               | cat's        | cat
          'flattenGraph'                                    | a b          | a,b
          'icuFolding'                                      | Crème Straße | creme,strasse
          'icuNormalizer', normalizationForm: 'nfkc'        | ﬁ²           | fi2
          'keywordRepeat'                                   | a            | a,a
          'keywordRepeat'}, {type: 'removeDuplicates'       | a            | a
          'kStemming'                                       | studies      | study
          'length', min: 2, max: 3                          | a bb cccc    | bb
          'lowercase'                                       | ÄB           | äb
          'porterStemming'                                  | studies      | studi
          'regex', pattern: '(.)b', replacement: '$1', matches: 'first' | abcb | acb
          'reverse'                                         | abc          | cba
          'shingle', minShingleSize: 2, maxShingleSize: 2   | a b c        | a b,b c
          'snowballStemming', stemmerName: 'german2'        | haeuser      | haus
          'spanishPluralStemming'                           | luces        | luz
          'stempel'                                         | studentami   | student
          'stopword', tokens: ['the']                       | The end      | end
          'trim'                                            | a            | a
          'wordDelimiterGraph'                              | WiFi-6       | WiFi-6,Wi,Fi,6
          """)
  void tokenFilters(String filter, String text, String terms) {
    assertThat(
            terms("tokenizer: {type: 'whitespace'}, tokenFilters: [{type: " + filter + "}]", text))
        .isEqualTo(terms);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          AT_START | ab,abc,abc_,de
          AT_END   | bc,abc,de,_de,c_de
          ANYWHERE | ab,abc,abc_,bc,bc_,bc_d,c_,c_d,c_de,de
          """)
  void gramsOfAutocomplete(Indexed.Grams grams, String terms) {
    Indexed.Autocomplete type =
        new Indexed.Autocomplete(AnalyzerNames.STANDARD, grams, 2, 4, true, Indexed.Scoring.BM25);
    try (Analyzers analyzers = new Analyzers(Map.of())) {
      assertThat(
              String.join(",", analyzers.grams(type).first(ALL, "Àbc, de").terms())
                  .replace(' ', '_'))
          .isEqualTo(terms);
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.analysis;

import com.ibm.icu.text.Normalizer2;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.commons.codec.language.DaitchMokotoffSoundex;
import org.apache.commons.codec.language.DoubleMetaphone;
import org.apache.lucene.analysis.CharArraySet;
import org.apache.lucene.analysis.LowerCaseFilter;
import org.apache.lucene.analysis.StopFilter;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.core.FlattenGraphFilter;
import org.apache.lucene.analysis.en.EnglishMinimalStemFilter;
import org.apache.lucene.analysis.en.EnglishPossessiveFilter;
import org.apache.lucene.analysis.en.KStemFilter;
import org.apache.lucene.analysis.en.PorterStemFilter;
import org.apache.lucene.analysis.es.SpanishPluralStemFilter;
import org.apache.lucene.analysis.icu.ICUFoldingFilter;
import org.apache.lucene.analysis.icu.ICUNormalizer2Filter;
import org.apache.lucene.analysis.miscellaneous.ASCIIFoldingFilter;
import org.apache.lucene.analysis.miscellaneous.KeywordRepeatFilter;
import org.apache.lucene.analysis.miscellaneous.LengthFilter;
import org.apache.lucene.analysis.miscellaneous.RemoveDuplicatesTokenFilter;
import org.apache.lucene.analysis.miscellaneous.TrimFilter;
import org.apache.lucene.analysis.miscellaneous.WordDelimiterGraphFilter;
import org.apache.lucene.analysis.ngram.EdgeNGramTokenFilter;
import org.apache.lucene.analysis.ngram.NGramTokenFilter;
import org.apache.lucene.analysis.reverse.ReverseStringFilter;
import org.apache.lucene.analysis.shingle.ShingleFilter;
import org.apache.lucene.analysis.snowball.SnowballFilter;

/** Makes the token filters of custom analyzers. */
final class TokenFilters {
  private static final Map<String, Integer> DELIMITER_FLAGS =
      Map.of(
          "generateWordParts", WordDelimiterGraphFilter.GENERATE_WORD_PARTS,
          "generateNumberParts", WordDelimiterGraphFilter.GENERATE_NUMBER_PARTS,
          "concatenateWords", WordDelimiterGraphFilter.CATENATE_WORDS,
          "concatenateNumbers", WordDelimiterGraphFilter.CATENATE_NUMBERS,
          "concatenateAll", WordDelimiterGraphFilter.CATENATE_ALL,
          "preserveOriginal", WordDelimiterGraphFilter.PRESERVE_ORIGINAL,
          "splitOnCaseChange", WordDelimiterGraphFilter.SPLIT_ON_CASE_CHANGE,
          "splitOnNumerics", WordDelimiterGraphFilter.SPLIT_ON_NUMERICS,
          "stemEnglishPossessive", WordDelimiterGraphFilter.STEM_ENGLISH_POSSESSIVE,
          "ignoreKeywords", WordDelimiterGraphFilter.IGNORE_KEYWORDS);

  /** The sound of a longer token is that of its beginning. */
  private static final int SOUNDING_CHARS = 255;

  private TokenFilters() {}

  static UnaryOperator<TokenStream> of(Doc step) {
    return switch (ChainAnalyzer.type(step)) {
      case "asciiFolding" -> in -> new ASCIIFoldingFilter(in, originals(step));
      case "daitchMokotoffSoundex" -> sounds(step, TokenFilters::soundex);
      case "doubleMetaphone" -> sounds(step, metaphone(step.get("maxCodeLength").int32()));
      case "edgeGram" ->
          in ->
              new EdgeNGramTokenFilter(
                  in, ChainAnalyzer.min(step), ChainAnalyzer.max(step), originals(step));
      case "nGram" ->
          in ->
              new NGramTokenFilter(
                  in, ChainAnalyzer.min(step), ChainAnalyzer.max(step), originals(step));
      case "englishMinimalStemming" -> EnglishMinimalStemFilter::new;
      case "englishPossessive" -> EnglishPossessiveFilter::new;
      case "flattenGraph" -> FlattenGraphFilter::new;
      case "icuFolding" -> ICUFoldingFilter::new;
      case "icuNormalizer" -> in -> new ICUNormalizer2Filter(in, form(step.get("form").string()));
      case "keywordRepeat" -> KeywordRepeatFilter::new;
      case "kStemming" -> KStemFilter::new;
      case "length" -> in -> new LengthFilter(in, ChainAnalyzer.min(step), ChainAnalyzer.max(step));
      case "lowercase" -> LowerCaseFilter::new;
      case "porterStemming" -> PorterStemFilter::new;
      case "regex" -> replacing(step);
      case "removeDuplicates" -> RemoveDuplicatesTokenFilter::new;
      case "reverse" -> ReverseStringFilter::new;
      case "shingle" -> in -> shingles(in, step);
      case "snowballStemming" -> in -> new SnowballFilter(in, stemmer(step));
      case "spanishPluralStemming" -> SpanishPluralStemFilter::new;
      case "stempel" -> DictionaryAnalyzers::stempel;
      case "stopword" -> {
        CharArraySet words = words(step);
        yield in -> new StopFilter(in, words);
      }
      case "trim" -> TrimFilter::new;
      case "wordDelimiterGraph" -> wordDelimiter(step);
      default -> throw new IllegalStateException("no token filter is called " + step);
    };
  }

  private static boolean originals(Doc step) {
    return step.get("originals").bool();
  }

  private static CharArraySet words(Doc step) {
    return new CharArraySet(
        step.get("words").doc().values(Value::string), step.get("ignoreCase").bool());
  }

  private static Normalizer2 form(String name) {
    return switch (name) {
      case "nfd" -> Normalizer2.getNFDInstance();
      case "nfkc" -> Normalizer2.getNFKCInstance();
      case "nfkd" -> Normalizer2.getNFKDInstance();
      default -> Normalizer2.getNFCInstance();
    };
  }

  /** Snowball has merged its second stemmer for German into the first. */
  private static String stemmer(Doc step) {
    String name = step.get("stemmerName").string().replace("german2", "german");
    return Character.toUpperCase(name.charAt(0)) + name.substring(1);
  }

  private static TokenStream shingles(TokenStream in, Doc step) {
    ShingleFilter shingles =
        new ShingleFilter(in, ChainAnalyzer.min(step), ChainAnalyzer.max(step));
    shingles.setOutputUnigrams(false);
    return shingles;
  }

  private static UnaryOperator<TokenStream> wordDelimiter(Doc step) {
    int flags =
        DELIMITER_FLAGS.entrySet().stream()
            .filter(flag -> step.get(flag.getKey()).bool())
            .mapToInt(Map.Entry::getValue)
            .sum();
    CharArraySet kept = step.has("words") ? words(step) : null;
    return in -> new WordDelimiterGraphFilter(in, flags, kept);
  }

  private static UnaryOperator<TokenStream> replacing(Doc step) {
    BoundedRegex regex = BoundedRegex.of(step);
    String replacement = step.get("replacement").string();
    boolean all = step.get("all").bool();
    return in -> new Variants(in, term -> List.of(regex.replace(term, replacement, all)));
  }

  /** A token that has no sound, such as a number, stays as it is. */
  private static UnaryOperator<TokenStream> sounds(
      Doc step, Function<String, Stream<String>> codes) {
    boolean originals = originals(step);
    return in ->
        new Variants(
            in,
            term -> {
              String start = term.substring(0, Math.min(term.length(), SOUNDING_CHARS));
              List<String> sounds = codes.apply(start).filter(code -> !code.isEmpty()).toList();
              Stream<String> kept = originals || sounds.isEmpty() ? Stream.of(term) : Stream.of();
              return Stream.concat(kept, sounds.stream()).distinct().toList();
            });
  }

  private static Stream<String> soundex(String term) {
    String codes = new DaitchMokotoffSoundex().soundex(term);
    return Stream.of(codes.split("\\|", -1)).filter(code -> !code.equals("000000"));
  }

  private static Function<String, Stream<String>> metaphone(int maxLength) {
    DoubleMetaphone encoder = new DoubleMetaphone();
    encoder.setMaxCodeLen(maxLength);
    return term ->
        Stream.of(encoder.doubleMetaphone(term), encoder.doubleMetaphone(term, true))
            .filter(Objects::nonNull);
  }
}

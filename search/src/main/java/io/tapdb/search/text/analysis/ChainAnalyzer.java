// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.analysis;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.text.AnalyzerChain;
import java.io.Reader;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.Tokenizer;
import org.apache.lucene.analysis.charfilter.HTMLStripCharFilter;
import org.apache.lucene.analysis.charfilter.MappingCharFilter;
import org.apache.lucene.analysis.charfilter.NormalizeCharMap;
import org.apache.lucene.analysis.core.KeywordTokenizer;
import org.apache.lucene.analysis.core.WhitespaceTokenizer;
import org.apache.lucene.analysis.email.UAX29URLEmailTokenizer;
import org.apache.lucene.analysis.fa.PersianCharFilter;
import org.apache.lucene.analysis.icu.ICUNormalizer2CharFilter;
import org.apache.lucene.analysis.ngram.EdgeNGramTokenizer;
import org.apache.lucene.analysis.ngram.NGramTokenizer;
import org.apache.lucene.analysis.standard.StandardTokenizer;

/** A custom analyzer, put together from Lucene's tokenizers and filters. */
final class ChainAnalyzer extends Analyzer {
  /** The filters that change letters one by one, and so also apply to a part of a term. */
  private static final Set<String> NORMALIZING =
      Set.of("asciiFolding", "icuFolding", "icuNormalizer", "lowercase");

  private final List<UnaryOperator<Reader>> charFilters;
  private final Supplier<Tokenizer> tokenizer;
  private final List<UnaryOperator<TokenStream>> tokenFilters;
  private final List<UnaryOperator<TokenStream>> normalizers;

  ChainAnalyzer(AnalyzerChain chain) {
    charFilters = chain.charFilters().stream().map(ChainAnalyzer::charFilter).toList();
    tokenizer = () -> tokenizer(chain.tokenizer());
    tokenFilters = chain.tokenFilters().stream().map(TokenFilters::of).toList();
    normalizers =
        chain.tokenFilters().stream()
            .filter(step -> NORMALIZING.contains(type(step)))
            .map(step -> new DocWriter().copyAllBut(step, "originals").put("originals", false))
            .map(step -> TokenFilters.of(step.build()))
            .toList();
  }

  static boolean hasPattern(AnalyzerChain chain) {
    return chain.tokenizer().has("pattern")
        || chain.tokenFilters().stream().anyMatch(step -> step.has("pattern"));
  }

  /** See {@link Analysis#growth}. */
  static double growth(AnalyzerChain chain) {
    return Stream.of(chain.charFilters(), List.of(chain.tokenizer()), chain.tokenFilters())
        .flatMap(List::stream)
        .mapToDouble(ChainAnalyzer::growthOfStep)
        .reduce(1, (a, b) -> a * b);
  }

  private static double growthOfStep(Doc step) {
    return switch (type(step)) {
      case "nGram" -> 4 * AutocompleteGrams.growth(min(step), max(step));
      case "edgeGram" -> Math.ceil(max(step) / 8.0);
      case "shingle" -> AutocompleteGrams.growth(min(step) - 1, max(step));
      case "keywordRepeat", "wordDelimiterGraph", "daitchMokotoffSoundex", "doubleMetaphone" -> 2;
      case "regex" -> Math.max(1, step.get("replacement").string().length());
      case "mapping" -> {
        double most = 1;
        for (FieldCursor field = step.get("mappings").doc().fields(); field.next(); ) {
          most = Math.max(most, (double) field.value().string().length() / field.name().length());
        }
        yield most;
      }
      default -> 1;
    };
  }

  static String type(Doc step) {
    return step.get("type").string();
  }

  static int min(Doc step) {
    return step.get("min").int32();
  }

  static int max(Doc step) {
    return step.get("max").int32();
  }

  private static UnaryOperator<Reader> charFilter(Doc step) {
    return switch (type(step)) {
      case "htmlStrip" -> {
        Set<String> kept = Set.copyOf(step.get("ignoredTags").doc().values(Value::string));
        yield text -> new HTMLStripCharFilter(text, kept);
      }
      case "icuNormalize" -> ICUNormalizer2CharFilter::new;
      case "persian" -> PersianCharFilter::new;
      default -> {
        NormalizeCharMap.Builder mappings = new NormalizeCharMap.Builder();
        for (FieldCursor field = step.get("mappings").doc().fields(); field.next(); ) {
          mappings.add(field.name(), field.value().string());
        }
        NormalizeCharMap map = mappings.build();
        yield text -> new MappingCharFilter(map, text);
      }
    };
  }

  private static Tokenizer tokenizer(Doc step) {
    return switch (type(step)) {
      case "keyword" -> new KeywordTokenizer();
      case "edgeGram" -> new EdgeNGramTokenizer(min(step), max(step));
      case "nGram" -> new NGramTokenizer(min(step), max(step));
      case "regexSplit" -> new RegexTokenizer(BoundedRegex.of(step), RegexTokenizer.BETWEEN);
      case "regexCaptureGroup" ->
          new RegexTokenizer(BoundedRegex.of(step), step.get("group").int32());
      case "whitespace" -> new WhitespaceTokenizer(step.get("maxTokenLength").int32());
      case "uaxUrlEmail" -> {
        UAX29URLEmailTokenizer words = new UAX29URLEmailTokenizer();
        words.setMaxTokenLength(step.get("maxTokenLength").int32());
        yield words;
      }
      default -> {
        StandardTokenizer words = new StandardTokenizer();
        words.setMaxTokenLength(step.get("maxTokenLength").int32());
        yield words;
      }
    };
  }

  private static <T> T through(List<UnaryOperator<T>> steps, T start) {
    T result = start;
    for (UnaryOperator<T> step : steps) {
      result = step.apply(result);
    }
    return result;
  }

  @Override
  protected Reader initReader(String field, Reader text) {
    return through(charFilters, text);
  }

  @Override
  protected TokenStreamComponents createComponents(String field) {
    Tokenizer source = tokenizer.get();
    return new TokenStreamComponents(source, through(tokenFilters, source));
  }

  @Override
  protected Reader initReaderForNormalization(String field, Reader text) {
    return initReader(field, text);
  }

  @Override
  protected TokenStream normalize(String field, TokenStream text) {
    return through(normalizers, text);
  }
}

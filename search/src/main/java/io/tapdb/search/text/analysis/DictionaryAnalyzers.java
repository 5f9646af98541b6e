// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.analysis;

import io.tapdb.document.search.LanguageDictionary;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.cn.smart.SmartChineseAnalyzer;
import org.apache.lucene.analysis.ja.JapaneseAnalyzer;
import org.apache.lucene.analysis.ko.KoreanAnalyzer;
import org.apache.lucene.analysis.morfologik.MorfologikAnalyzer;
import org.apache.lucene.analysis.pl.PolishAnalyzer;
import org.apache.lucene.analysis.stempel.StempelFilter;
import org.apache.lucene.analysis.stempel.StempelStemmer;
import org.apache.lucene.analysis.uk.UkrainianMorfologikAnalyzer;

/** Lucene's analyzers with a dictionary. No other class names them, so none is loaded in vain. */
final class DictionaryAnalyzers {
  /** To find words without spaces, an analyzer weighs all ways to split a text. */
  private static final int GROWTH_OF_SEGMENTING = 32;

  /** A word may be a form of several others. */
  private static final int GROWTH_OF_LEMMAS = 2;

  private DictionaryAnalyzers() {}

  static Analysis of(LanguageDictionary dictionary) {
    return switch (dictionary) {
      case KUROMOJI -> new Analysis(new JapaneseAnalyzer(), GROWTH_OF_SEGMENTING);
      case NORI -> new Analysis(new KoreanAnalyzer(), GROWTH_OF_SEGMENTING);
      case SMARTCN -> new Analysis(new SmartChineseAnalyzer(), GROWTH_OF_SEGMENTING);
      case POLISH -> new Analysis(new PolishAnalyzer(), 1);
      case MORFOLOGIK -> new Analysis(new MorfologikAnalyzer(), GROWTH_OF_LEMMAS);
      case UKRAINIAN -> new Analysis(new UkrainianMorfologikAnalyzer(), GROWTH_OF_LEMMAS);
    };
  }

  static TokenStream stempel(TokenStream words) {
    return new StempelFilter(words, new StempelStemmer(PolishAnalyzer.getDefaultTable()));
  }
}

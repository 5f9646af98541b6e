// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.lucene.analysis.CharArraySet;
import org.apache.lucene.analysis.WordlistLoader;
import org.apache.lucene.analysis.ro.RomanianAnalyzer;
import org.apache.lucene.analysis.snowball.SnowballFilter;
import org.apache.lucene.analysis.tr.TurkishAnalyzer;
import org.tartarus.snowball.SnowballStemmer;
import org.tartarus.snowball.ext.DanishStemmer;
import org.tartarus.snowball.ext.DutchStemmer;
import org.tartarus.snowball.ext.EnglishStemmer;
import org.tartarus.snowball.ext.FinnishStemmer;
import org.tartarus.snowball.ext.FrenchStemmer;
import org.tartarus.snowball.ext.GermanStemmer;
import org.tartarus.snowball.ext.HungarianStemmer;
import org.tartarus.snowball.ext.ItalianStemmer;
import org.tartarus.snowball.ext.NorwegianStemmer;
import org.tartarus.snowball.ext.PortugueseStemmer;
import org.tartarus.snowball.ext.RomanianStemmer;
import org.tartarus.snowball.ext.RussianStemmer;
import org.tartarus.snowball.ext.SpanishStemmer;
import org.tartarus.snowball.ext.SwedishStemmer;
import org.tartarus.snowball.ext.TurkishStemmer;

/** The stop words and the Snowball stemmer of one language, from Lucene. Belongs to one thread. */
final class Lexicon {
  private static final Map<TextLanguage, CharArraySet> STOP_WORDS = new ConcurrentHashMap<>();

  private final CharArraySet stopWords;
  private final SnowballStemmer stemmer;

  Lexicon(TextLanguage language) {
    this.stopWords = stopWords(language);
    this.stemmer = stemmer(language);
  }

  /** Whether a word in lower case is too common to be indexed. */
  boolean isStopWord(String word) {
    return stopWords.contains(word);
  }

  String stem(String word) {
    if (stemmer == null) {
      return word;
    }
    stemmer.setCurrent(word);
    stemmer.stem();
    return stemmer.getCurrent();
  }

  static CharArraySet stopWords(TextLanguage language) {
    return STOP_WORDS.computeIfAbsent(language, Lexicon::load);
  }

  private static CharArraySet load(TextLanguage language) {
    return switch (language) {
      case NONE -> CharArraySet.EMPTY_SET;
      case ROMANIAN -> RomanianAnalyzer.getDefaultStopSet();
      case TURKISH -> TurkishAnalyzer.getDefaultStopSet();
      default -> snowballList(language + "_stop.txt");
    };
  }

  private static CharArraySet snowballList(String name) {
    try (InputStream list = SnowballFilter.class.getResourceAsStream(name)) {
      return WordlistLoader.getSnowballWordSet(Objects.requireNonNull(list, name));
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot read the stop words " + name, failure);
    }
  }

  private static SnowballStemmer stemmer(TextLanguage language) {
    return switch (language) {
      case DANISH -> new DanishStemmer();
      case DUTCH -> new DutchStemmer();
      case ENGLISH -> new EnglishStemmer();
      case FINNISH -> new FinnishStemmer();
      case FRENCH -> new FrenchStemmer();
      case GERMAN -> new GermanStemmer();
      case HUNGARIAN -> new HungarianStemmer();
      case ITALIAN -> new ItalianStemmer();
      case NORWEGIAN -> new NorwegianStemmer();
      case PORTUGUESE -> new PortugueseStemmer();
      case ROMANIAN -> new RomanianStemmer();
      case RUSSIAN -> new RussianStemmer();
      case SPANISH -> new SpanishStemmer();
      case SWEDISH -> new SwedishStemmer();
      case TURKISH -> new TurkishStemmer();
      case NONE -> null;
    };
  }
}

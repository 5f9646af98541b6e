// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.text;

import io.tapdb.document.WorkMeter;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Set;
import java.util.function.Consumer;

/** Splits text into terms: the stems of its words, except for stop words. Belongs to one thread. */
final class Tokenizer {
  /** Longer words are not stemmed, and their ends are replaced by a hash to keep keys short. */
  private static final int LONGEST_WORD = 128;

  private static final int KEPT_OF_LONG_WORD = 32;
  private static final int WORK_PER_CHARACTER = 16;

  private final TextLanguage language;
  private final Sensitivity sensitivity;
  private final Lexicon lexicon;
  private final Set<String> moreStopWords;
  private final WorkMeter meter;

  Tokenizer(TextLanguage language, Sensitivity sensitivity, WorkMeter meter) {
    this(language, sensitivity, Set.of(), meter);
  }

  private Tokenizer(
      TextLanguage language, Sensitivity sensitivity, Set<String> moreStopWords, WorkMeter meter) {
    this.moreStopWords = moreStopWords;
    this.meter = meter;
    this.language = language;
    this.sensitivity = sensitivity;
    this.lexicon = new Lexicon(language);
  }

  /** For the words of a search, not those of documents. */
  static Tokenizer ofSearch(TextLanguage language, Sensitivity sensitivity, WorkMeter meter) {
    return new Tokenizer(language, sensitivity, SearchStopWords.of(language), meter);
  }

  /** Passes on the terms in order, with repetitions. */
  void terms(String text, Consumer<String> receiver) {
    int start = 0;
    for (int end = 0; end <= text.length(); end++) {
      if (end == text.length() || Characters.isDelimiter(text.charAt(end), language)) {
        String term = end > start ? term(text.substring(start, end)) : "";
        if (!term.isEmpty()) {
          receiver.accept(term);
        }
        start = end + 1;
      }
    }
  }

  /** The term of a word; empty if it has none. */
  private String term(String word) {
    meter.count((long) WORK_PER_CHARACTER * word.length());
    String folded = Characters.foldCase(word, language);
    if (lexicon.isStopWord(folded) || moreStopWords.contains(folded)) {
      return "";
    }
    String cased = sensitivity.toCase() ? word : folded;
    // stemmers look at diacritics, so these go last
    String stem = cased.length() > LONGEST_WORD ? cased : lexicon.stem(cased);
    String term = sensitivity.toDiacritics() ? stem : Characters.stripDiacritics(stem);
    return term.length() > LONGEST_WORD ? shortened(term) : term;
  }

  /** No word has a hyphen, so the result cannot be taken for another term. */
  private static String shortened(String term) {
    try {
      byte[] hash =
          MessageDigest.getInstance("SHA-256").digest(term.getBytes(StandardCharsets.UTF_8));
      String start = term.substring(0, term.offsetByCodePoints(0, KEPT_OF_LONG_WORD));
      return start + '-' + HexFormat.of().formatHex(hash);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every JDK has SHA-256", impossible);
    }
  }
}

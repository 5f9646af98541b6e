// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.text;

import io.tapdb.document.Operation;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * A text query against one index. Immutable.
 *
 * <p>A document matches if it has at least one of the terms and all of the phrases, and none of the
 * negated terms and phrases.
 */
public final class TextSearch {
  private static final int SHORT_PHRASE = 8;

  private final TextFields fields;
  private final WorkMeter meter;
  private final Sensitivity sensitivity;
  private final SearchString parts;
  private final NavigableSet<String> indexTerms;
  private final NavigableSet<String> terms;
  private final NavigableSet<String> negatedTerms;

  public TextSearch(TextQuery query, TextFields fields, WorkMeter meter) {
    this.meter = meter;
    TextLanguage language = query.language() == null ? fields.defaultLanguage() : query.language();
    this.fields = fields;
    this.sensitivity = new Sensitivity(query.caseSensitive(), query.diacriticSensitive());
    this.parts = new SearchString(query.search());
    this.indexTerms = terms(parts.wanted, Tokenizer.ofSearch(language, Sensitivity.NONE, meter));
    this.terms = terms(parts.wanted, Tokenizer.ofSearch(language, sensitivity, meter));
    this.negatedTerms = terms(parts.unwanted, Tokenizer.ofSearch(language, sensitivity, meter));
  }

  private static NavigableSet<String> terms(CharSequence words, Tokenizer tokenizer) {
    NavigableSet<String> terms = new TreeSet<>();
    tokenizer.terms(words.toString(), terms::add);
    return Collections.unmodifiableNavigableSet(terms);
  }

  /** The terms to look up in the index, in the order in which their scores are added. */
  public NavigableSet<String> indexTerms() {
    return indexTerms;
  }

  /** The sum of the scores that the document has for the terms; 0 if it has none of them. */
  public double score(Doc document) {
    Map<String, Double> scores = fields.scores(document, meter);
    meter.pass(indexTerms.size() * 64L);
    double sum = 0;
    for (String term : indexTerms) {
      sum += scores.getOrDefault(term, 0.0);
    }
    return sum;
  }

  public boolean matches(Doc document) {
    return score(document) > 0 && confirms(document, Operation.UNSTOPPABLE);
  }

  /** Whether a document that has one of the {@link #indexTerms} matches. */
  public boolean confirms(Doc document, Operation operation) {
    boolean sensitive = !sensitivity.equals(Sensitivity.NONE);
    boolean byTerms = sensitive || !negatedTerms.isEmpty();
    if (!byTerms && parts.phrases.isEmpty() && parts.negatedPhrases.isEmpty()) {
      return true;
    }
    List<TextFields.Passage> passages = fields.passages(document);
    return hasRightPhrases(passages, operation) && (!byTerms || hasRightTerms(passages));
  }

  private boolean hasRightTerms(List<TextFields.Passage> passages) {
    Set<String> present = new HashSet<>();
    for (TextFields.Passage passage : passages) {
      new Tokenizer(passage.language(), sensitivity, meter).terms(passage.text(), present::add);
    }
    return !Collections.disjoint(present, terms) && Collections.disjoint(present, negatedTerms);
  }

  private boolean hasRightPhrases(List<TextFields.Passage> passages, Operation operation) {
    if (parts.phrases.isEmpty() && parts.negatedPhrases.isEmpty()) {
      return true;
    }
    List<String> absent = new ArrayList<>(parts.phrases);
    for (TextFields.Passage passage : passages) {
      String text = sensitivity.normalize(passage.text(), passage.language());
      Predicate<String> occurs =
          phrase -> {
            operation.checkForInterrupt();
            meter.pass(text.length());
            return contains(text, sensitivity.normalize(phrase, passage.language()));
          };
      if (parts.negatedPhrases.stream().anyMatch(occurs)) {
        return false;
      }
      absent.removeIf(occurs);
    }
    return absent.isEmpty();
  }

  /** Knuth, Morris and Pratt; {@link String#contains} may take the product of both lengths. */
  private static boolean contains(String text, String phrase) {
    if (phrase.length() <= SHORT_PHRASE) {
      return text.contains(phrase);
    }
    int[] borders = new int[phrase.length()];
    for (int i = 1; i < phrase.length(); i++) {
      borders[i] = extended(borders[i - 1], phrase.charAt(i), phrase, borders);
    }
    int matched = 0;
    for (int i = 0; i < text.length() && matched < phrase.length(); i++) {
      matched = extended(matched, text.charAt(i), phrase, borders);
    }
    return matched == phrase.length();
  }

  /** How many characters of the phrase match after one more character of the text. */
  private static int extended(int matched, char next, String phrase, int[] borders) {
    int length = matched;
    while (length > 0 && phrase.charAt(length) != next) {
      length = borders[length - 1];
    }
    return phrase.charAt(length) == next ? length + 1 : 0;
  }

  /** The parsed query, as shown by {@code explain}. */
  public Doc describe() {
    DocWriter writer = new DocWriter();
    writer.putTexts("terms", terms);
    writer.putTexts("negatedTerms", negatedTerms);
    writer.putTexts("phrases", parts.phrases);
    writer.putTexts("negatedPhrases", parts.negatedPhrases);
    return writer.build();
  }
}

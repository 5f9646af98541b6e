// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.text;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The strings of a document that a text index reads, their languages and weights. Immutable. */
public final class TextFields {
  /** In place of a path: every string of a document. */
  public static final String WILDCARD = "$**";

  /**
   * In place of a prefix below which no path has a weight of its own, so that long names are not
   * copied for each field. No path of an index begins like this.
   */
  private static final String UNWEIGHTED = ".";

  private static final int MAX_TERMS = 400_000;
  private static final double WHOLE_FIELD_BONUS = 1.1;

  private final Map<String, Integer> weights = new HashMap<>();

  /** The paths that lead to indexed ones. */
  private final Set<String> parents = new HashSet<>();

  private final TextLanguage defaultLanguage;
  private final String languageField;
  private final boolean wildcard;

  /** One indexed string. */
  record Passage(String text, TextLanguage language, int weight) {}

  /**
   * Describes an index.
   *
   * @param weights a number for each path, or for {@link #WILDCARD}
   * @param languageField the field in which a document or an embedded one names its own language
   */
  public TextFields(Doc weights, TextLanguage defaultLanguage, String languageField) {
    this.defaultLanguage = defaultLanguage;
    this.languageField = languageField;
    this.wildcard = weights.has(WILDCARD);
    FieldCursor field = weights.fields();
    while (field.next()) {
      String path = field.name();
      this.weights.put(path, (int) Numbers.toLong(field.value()));
      for (int dot = path.indexOf('.'); dot >= 0; dot = path.indexOf('.', dot + 1)) {
        parents.add(path.substring(0, dot));
      }
    }
  }

  TextLanguage defaultLanguage() {
    return defaultLanguage;
  }

  /**
   * The terms of a document, each with its score.
   *
   * @throws TapdbException if it names an unknown language, or has too many terms
   */
  public Map<String, Double> scores(Doc document) {
    return scores(document, WorkMeter.NONE);
  }

  /** The same, with the work counted. */
  public Map<String, Double> scores(Doc document, WorkMeter meter) {
    Map<String, Double> scores = new HashMap<>();
    passages(document, passage -> score(passage, scores, meter));
    return scores;
  }

  /**
   * Adds the scores of one string. Each repetition of a term counts half as much as the one before,
   * and a term counts up to twice as much as its share of the string grows.
   */
  private static void score(Passage passage, Map<String, Double> scores, WorkMeter meter) {
    meter.pass(passage.text().length());
    Map<String, Integer> counts = new HashMap<>();
    new Tokenizer(passage.language(), Sensitivity.NONE, meter)
        .terms(
            passage.text(),
            term -> {
              counts.merge(term, 1, Integer::sum);
              checkSize(counts);
            });
    int total = counts.values().stream().mapToInt(Integer::intValue).sum();
    counts.forEach(
        (term, count) -> {
          double frequency = 2 - Math.scalb(1.0, 1 - count);
          double share = 0.5 * count / total + 0.5;
          double bonus = isWholeText(term, passage.text()) ? WHOLE_FIELD_BONUS : 1;
          scores.merge(term, passage.weight() * frequency * share * bonus, Double::sum);
        });
    checkSize(scores);
  }

  /** As in MongoDB, only ASCII letters may differ in case here. */
  private static boolean isWholeText(String term, String text) {
    if (term.length() != text.length()) {
      return false;
    }
    for (int i = 0; i < text.length(); i++) {
      char letter = text.charAt(i);
      if (term.charAt(i) != (letter >= 'A' && letter <= 'Z' ? letter - 'A' + 'a' : letter)) {
        return false;
      }
    }
    return true;
  }

  private static void checkSize(Map<String, ?> terms) {
    if (terms.size() > MAX_TERMS) {
      throw new TapdbException(
          QueryErrorCode.TEXT_TOO_MANY_TERMS,
          "Too many unique keys for a single document to have a text index, max is " + MAX_TERMS);
    }
  }

  /** Whether both documents have the same indexed strings in the same languages. */
  public boolean sameText(Doc one, Doc other) {
    return passages(one).equals(passages(other));
  }

  List<Passage> passages(Doc document) {
    List<Passage> passages = new ArrayList<>();
    passages(document, passages::add);
    return passages;
  }

  private void passages(Doc document, Consumer<Passage> receiver) {
    document(document, "", defaultLanguage, receiver);
  }

  private void document(Doc document, String prefix, TextLanguage outer, Consumer<Passage> into) {
    TextLanguage language = languageOf(document, outer);
    FieldCursor field = document.fields();
    while (field.next()) {
      if (!wildcard || !field.nameIs(languageField)) {
        value(field.value(), prefix + field.name(), language, into);
      }
    }
  }

  private void value(Value value, String path, TextLanguage language, Consumer<Passage> into) {
    if (value.isString()) {
      Integer weight = weights.getOrDefault(path, weights.get(WILDCARD));
      if (weight != null) {
        into.accept(new Passage(value.string(), language, weight));
      }
    } else if (value.isDocument() && (wildcard || parents.contains(path))) {
      document(value.doc(), parents.contains(path) ? path + '.' : UNWEIGHTED, language, into);
    } else if (value.isArray()
        && (wildcard || parents.contains(path) || weights.containsKey(path))) {
      FieldCursor element = value.doc().fields();
      while (element.next()) {
        if (wildcard || !element.value().isArray()) {
          value(element.value(), path, language, into);
        }
      }
    }
  }

  private TextLanguage languageOf(Doc document, TextLanguage outer) {
    Value name = document.get(languageField);
    if (name.isMissing()) {
      return outer;
    }
    if (!name.isString()) {
      throw new TapdbException(
          QueryErrorCode.TEXT_LANGUAGE_NOT_STRING,
          "found language override field in document with non-string type");
    }
    TextLanguage language = TextLanguage.named(name.string());
    if (language == null) {
      throw new TapdbException(
          QueryErrorCode.TEXT_LANGUAGE_UNKNOWN, "language override unsupported: " + name.string());
    }
    return language;
  }
}

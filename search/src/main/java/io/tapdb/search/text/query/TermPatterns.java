// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.query;

import io.tapdb.document.search.text.SearchError;
import io.tapdb.search.text.analysis.Analysis;
import java.io.IOException;
import java.util.regex.Pattern;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.ConstantScoreQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.RegexpQuery;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.search.WildcardQuery;
import org.apache.lucene.util.AttributeSource;
import org.apache.lucene.util.automaton.RegExp;

/** Makes the queries for wildcards and regular expressions, and bounds their automata. */
final class TermPatterns {
  private static final int MAX_CHARS = 10_000;

  /** Lucene bounds the work to make an automaton deterministic, but not the size of its start. */
  private static final int MAX_STATES = 20_000;

  /** A state gets the transitions of all that follow it with only optional parts between. */
  private static final int MAX_TRANSITIONS = 500_000;

  private static final Pattern PLAIN = Pattern.compile("[\\p{L}\\p{N} ]*+");

  private TermPatterns() {}

  /** The text between the wildcards is normalized as the field's terms are. */
  static Query wildcard(String field, String pattern, Analysis analysis, Translation translation) {
    checkLength(pattern);
    if (pattern.length() * pattern.chars().filter(letter -> letter == '*').count()
        > MAX_TRANSITIONS) {
      throw SearchError.of("the pattern has too many wildcards");
    }
    StringBuilder normalized = new StringBuilder();
    StringBuilder text = new StringBuilder();
    for (int i = 0; i <= pattern.length(); i++) {
      if (i == pattern.length() || pattern.charAt(i) == '*' || pattern.charAt(i) == '?') {
        if (!text.isEmpty()) {
          normalized.append(escaped(analysis.normalized(text.toString())));
          text.setLength(0);
        }
        normalized.append(pattern, i, Math.min(i + 1, pattern.length()));
      } else {
        boolean escapes = pattern.charAt(i) == '\\' && i + 1 < pattern.length();
        text.append(pattern.charAt(escapes ? ++i : i));
      }
    }
    return new WildcardQuery(new Term(field, normalized.toString())) {
      @Override
      protected TermsEnum getTermsEnum(Terms terms, AttributeSource attributes) throws IOException {
        return translation.metered(super.getTermsEnum(terms, attributes));
      }
    };
  }

  /** The wildcard pattern that matches just this text. */
  static String escaped(String text) {
    return text.replaceAll("[*?\\\\]", "\\\\$0");
  }

  static Query regex(String field, String pattern, Translation translation) {
    Term term = new Term(field, pattern);
    if (PLAIN.matcher(pattern).matches()) {
      return new ConstantScoreQuery(new TermQuery(term));
    }
    checkLength(pattern);
    try {
      RegExp parsed = new RegExp(pattern);
      double states = states(parsed);
      if (states <= MAX_STATES && states * optionalParts(parsed) <= MAX_TRANSITIONS) {
        return new RegexpQuery(term) {
          @Override
          protected TermsEnum getTermsEnum(Terms terms, AttributeSource attributes)
              throws IOException {
            return translation.metered(super.getTermsEnum(terms, attributes));
          }
        };
      }
    } catch (StackOverflowError tooDeep) {
      throw SearchError.of("the regular expression is nested too deeply");
    }
    throw SearchError.of("the regular expression repeats too much");
  }

  private static void checkLength(String pattern) {
    if (pattern.length() > MAX_CHARS) {
      throw SearchError.of("a pattern has at most " + MAX_CHARS + " characters");
    }
  }

  private static double states(RegExp part) {
    if (part == null) {
      return 0;
    }
    double first = states(part.exp1);
    double second = states(part.exp2);
    return switch (part.kind) {
      case REGEXP_REPEAT_MIN -> first * (part.min + 1.0);
      case REGEXP_REPEAT_MINMAX -> first * Math.max(1, part.max);
      case REGEXP_INTERSECTION -> first * second;
      case REGEXP_STRING -> part.s.length() + 1;
      case REGEXP_INTERVAL -> part.digits + 32;
      case REGEXP_CHAR_CLASS -> part.from.length;
      default -> first + second + 1;
    };
  }

  /** How many parts may match nothing, once the repetitions are written out. */
  private static double optionalParts(RegExp part) {
    if (part == null) {
      return 0;
    }
    double inner = optionalParts(part.exp1) + optionalParts(part.exp2);
    return switch (part.kind) {
      case REGEXP_REPEAT_MIN -> inner * (part.min + 1.0) + 1;
      case REGEXP_REPEAT_MINMAX ->
          inner * Math.max(1, part.max) + (part.min < part.max || part.max == 0 ? 1 : 0);
      case REGEXP_OPTIONAL, REGEXP_REPEAT, REGEXP_ANYSTRING -> inner + 1;
      case REGEXP_STRING -> part.s.isEmpty() ? 1 : 0;
      default -> inner;
    };
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.text;

import java.util.ArrayList;
import java.util.List;

/**
 * The parts of a {@code $search} string. A hyphen at the start of a word negates everything up to
 * the next space; quotes enclose a phrase, whose words are searched for too.
 */
final class SearchString {
  final StringBuilder wanted = new StringBuilder();
  final StringBuilder unwanted = new StringBuilder();
  final List<String> phrases = new ArrayList<>();
  final List<String> negatedPhrases = new ArrayList<>();

  SearchString(String search) {
    boolean negated = false;
    int at = 0;
    while (at < search.length()) {
      char next = search.charAt(at);
      int close = next == '"' ? search.indexOf('"', at + 1) : -1;
      if (close >= 0) {
        phrase(search.substring(at + 1, close), negated);
        at = close;
      } else if (next == '"') {
        // without an end it is no phrase, and nothing in it is negated
        wanted.append(negated ? "" : search.substring(at));
        break;
      } else if (isSpace(next)) {
        (negated ? unwanted : wanted).append(' ');
        negated = false;
      } else {
        negated |= next == '-' && (at == 0 || isSpace(search.charAt(at - 1)));
        (negated ? unwanted : wanted).append(next);
      }
      at++;
    }
  }

  private void phrase(String phrase, boolean negated) {
    if (negated) {
      negatedPhrases.add(phrase);
      unwanted.append(' ');
    } else {
      phrases.add(phrase);
      wanted.append(' ').append(phrase).append(' ');
    }
  }

  /** A tab separates words, but neither begins nor ends a negation. */
  private static boolean isSpace(char character) {
    return character == ' ' || (character >= '\n' && character <= '\r');
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.text;

/** Which differences between letters count in a search; in the terms of an index none does. */
record Sensitivity(boolean toCase, boolean toDiacritics) {
  static final Sensitivity NONE = new Sensitivity(false, false);

  /** The text without the differences that do not count. */
  String normalize(String text, TextLanguage language) {
    String folded = toCase ? text : Characters.foldCase(text, language);
    return toDiacritics ? folded : Characters.stripDiacritics(folded);
  }
}

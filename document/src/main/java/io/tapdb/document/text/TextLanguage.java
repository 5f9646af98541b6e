// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.text;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** The languages of text search, each with its own stemmer and stop words. */
public enum TextLanguage {
  DANISH("da"),
  DUTCH("nl"),
  ENGLISH("en"),
  FINNISH("fi"),
  FRENCH("fr"),
  GERMAN("de"),
  HUNGARIAN("hu"),
  ITALIAN("it"),
  NORWEGIAN("nb"),
  PORTUGUESE("pt"),
  ROMANIAN("ro"),
  RUSSIAN("ru"),
  SPANISH("es"),
  SWEDISH("sv"),
  TURKISH("tr"),
  /** Words are taken as they are, and none is left out. */
  NONE("none");

  private static final Map<String, TextLanguage> BY_NAME = byName();

  private final String code;

  TextLanguage(String code) {
    this.code = code;
  }

  private static Map<String, TextLanguage> byName() {
    Map<String, TextLanguage> all = new HashMap<>();
    for (TextLanguage language : values()) {
      all.put(language.code, language);
      all.put(language.toString(), language);
    }
    return Map.copyOf(all);
  }

  /** The language with this English name or two-letter code in any case, or null. */
  public static TextLanguage named(String name) {
    return BY_NAME.get(name.toLowerCase(Locale.ROOT));
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}

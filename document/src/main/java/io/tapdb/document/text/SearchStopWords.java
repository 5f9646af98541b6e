// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.text;

import java.util.Set;

/**
 * Stop words of MongoDB that Lucene's lists lack. Only searches leave them out: an index holds
 * them, because every release must derive the same keys.
 */
final class SearchStopWords {
  private static final Set<String> FRENCH =
      words(
          """
          a alors as aura auras aussi autre avant avions avoir bon car ceux chaque ci comme comment
          dedans dehors depuis deux devrait doit donc elles encore est faire fait faites fois fût
          hors juste là maintenant moins ni où parce peu peut plupart pourquoi quand seulement si
          sien sommes son sous tandis tellement tels tous tout trop très voient vont vu ça été étés
          être
          """);

  private SearchStopWords() {}

  /** In lower case. */
  static Set<String> of(TextLanguage language) {
    return switch (language) {
      case FRENCH -> FRENCH;
      case GERMAN -> words("dass");
      case ITALIAN -> words("avere fare me stare");
      case ROMANIAN -> words("a b c d e f g h i j k l m n o p r s t u v x z");
      default -> Set.of();
    };
  }

  private static Set<String> words(String list) {
    return Set.of(list.strip().split("\\s+"));
  }
}

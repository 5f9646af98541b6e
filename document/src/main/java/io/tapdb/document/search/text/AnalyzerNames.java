// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import io.tapdb.document.search.LanguageDictionary;
import java.util.List;
import java.util.regex.Pattern;

/** The names of the built-in analyzers. */
public final class AnalyzerNames {
  public static final String STANDARD = "lucene.standard";
  public static final String KEYWORD = "lucene.keyword";

  /** Those that need no {@link LanguageDictionary}. */
  public static final List<String> BUILT_IN =
      names(
          """
          standard simple whitespace keyword arabic armenian basque bengali brazilian bulgarian
          catalan chinese cjk czech danish dutch english finnish french galician german greek hindi
          hungarian indonesian irish italian japanese korean latvian lithuanian norwegian persian
          portuguese romanian russian sorani spanish swedish thai turkish
          """);

  private AnalyzerNames() {}

  private static List<String> names(String words) {
    return Pattern.compile("\\s+").splitAsStream(words).map(word -> "lucene." + word).toList();
  }

  static void check(Spec spec, String field, String name) {
    if (!BUILT_IN.contains(name) && LanguageDictionary.of(name).isEmpty()) {
      throw spec.invalid(field, "names the analyzer \"" + name + "\", which is not defined");
    }
  }
}

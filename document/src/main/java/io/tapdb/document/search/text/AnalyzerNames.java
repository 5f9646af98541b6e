// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import java.util.List;
import java.util.regex.Pattern;

/** The names of the built-in analyzers. */
public final class AnalyzerNames {
  public static final String STANDARD = "lucene.standard";
  public static final String KEYWORD = "lucene.keyword";

  /** All that an index can use. */
  public static final List<String> BUILT_IN =
      names(
          """
          standard simple whitespace keyword arabic armenian basque bengali brazilian bulgarian
          catalan chinese cjk czech danish dutch english finnish french galician german greek hindi
          hungarian indonesian irish italian japanese korean latvian lithuanian norwegian persian
          portuguese romanian russian sorani spanish swedish thai turkish
          """);

  private static final List<String> WITH_DICTIONARIES =
      names("kuromoji morfologik nori polish smartcn ukrainian");

  private AnalyzerNames() {}

  private static List<String> names(String words) {
    return Pattern.compile("\\s+").splitAsStream(words).map(word -> "lucene." + word).toList();
  }

  static void check(Spec spec, String field, String name) {
    if (WITH_DICTIONARIES.contains(name)) {
      throw spec.invalid(
          field,
          "is "
              + name
              + ", whose dictionary TapDB does not have: use lucene.cjk, lucene.standard or a"
              + " custom analyzer");
    }
    if (!BUILT_IN.contains(name)) {
      throw spec.invalid(field, "names the analyzer \"" + name + "\", which is not defined");
    }
  }
}

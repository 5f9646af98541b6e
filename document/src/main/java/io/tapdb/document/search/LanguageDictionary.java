// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The dictionary of an analyzer. A process loads it at its first use, and keeps it from then on.
 */
public enum LanguageDictionary {
  KUROMOJI(12),
  NORI(39),
  SMARTCN(8),
  /** The tables of the stemmer Stempel. */
  POLISH(7),
  MORFOLOGIK(3),
  UKRAINIAN(7);

  private final int mebibytes;

  LanguageDictionary(int mebibytes) {
    this.mebibytes = mebibytes;
  }

  /** The dictionary of a built-in analyzer, if that has one. */
  public static Optional<LanguageDictionary> of(String analyzer) {
    return Stream.of(values()).filter(each -> each.analyzer().equals(analyzer)).findFirst();
  }

  /** The name of its analyzer in a definition. */
  public String analyzer() {
    return "lucene." + name().toLowerCase(Locale.ROOT);
  }

  /** About what it takes, on the heap and in direct buffers. */
  public long bytes() {
    return (long) mebibytes << 20;
  }
}

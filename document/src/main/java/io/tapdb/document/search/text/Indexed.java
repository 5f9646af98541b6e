// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import io.tapdb.document.search.vector.VectorField;
import java.util.Map;

/** One way in which the values of a field are indexed: the {@code type} of its mapping. */
public sealed interface Indexed {
  /** The formula for the score of a term. */
  enum Scoring {
    BM25,
    BOOLEAN,
    STABLE_TFL
  }

  /** What the index keeps of the occurrences of a term in a document. */
  enum Detail {
    DOCS,
    FREQS,
    POSITIONS
  }

  /** Where in a text the grams for {@code autocomplete} lie. */
  enum Grams {
    AT_START,
    AT_END,
    ANYWHERE
  }

  /**
   * A string that is split into terms.
   *
   * @param multi further ways to analyze it, by name
   */
  record Text(
      String analyzer,
      String searchAnalyzer,
      Detail detail,
      boolean norms,
      int ignoreAbove,
      Scoring scoring,
      Map<String, Text> multi)
      implements Indexed {}

  /** A string whose words are found by their parts. */
  record Autocomplete(
      String analyzer, Grams grams, int minGrams, int maxGrams, boolean folded, Scoring scoring)
      implements Indexed {}

  /** A string as one value. */
  record Token(boolean lowercase) implements Indexed {}

  /**
   * A number, stored as a double unless it is {@code whole}.
   *
   * @param integers whether values of the two integer types are indexed
   * @param doubles whether doubles are indexed
   */
  record Numeric(boolean whole, boolean integers, boolean doubles) implements Indexed {}

  /** A date, a boolean, an ObjectId or a UUID. */
  record Plain(ValueKind kind) implements Indexed {}

  /** GeoJSON points, and with {@code shapes} also lines and polygons. */
  record Geo(boolean shapes) implements Indexed {}

  /** A subdocument whose fields count as those of its parent. */
  record Nested(Mapping mapping) implements Indexed {}

  /** Subdocuments that are each searched as a document of their own. */
  record Embedded(Level level) implements Indexed {}

  /** A vector of numbers. */
  record Vector(VectorField field) implements Indexed {}
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.vector.Nearest;
import java.util.List;
import java.util.Set;

/** What a search matches, and how it scores that. The records are named as MongoDB's operators. */
public sealed interface Operator {
  /** The most words in one text of a query, and the most elements in one of its lists. */
  int MAX_CLAUSES = 1024;

  /** How far a term may differ from the one that was asked for. */
  record Fuzzy(int maxEdits, int prefixLength, int maxExpansions) {}

  /** One end of a range. */
  record Bound(Value value, boolean inclusive) {}

  /** Matches each document, with a score of one. */
  record All() implements Operator {}

  /**
   * Matches the words of any of the queries.
   *
   * @param all whether a field must have all words of a query
   * @param fuzzy null for exact words
   * @param synonyms the name of a mapping, or null
   */
  record Text(
      List<SearchPath> paths, List<String> queries, boolean all, Fuzzy fuzzy, String synonyms)
      implements Operator {}

  /** Matches words in their order, or up to {@code slop} moves from it. */
  record Phrase(List<SearchPath> paths, List<String> queries, int slop, String synonyms)
      implements Operator {}

  /** Matches parts of words. */
  record Autocomplete(String path, List<String> queries, boolean sequential, Fuzzy fuzzy)
      implements Operator {}

  /** Matches terms by wildcards, or by regular expressions. */
  record TermPattern(
      List<SearchPath> paths, List<String> patterns, boolean regex, boolean allowAnalyzed)
      implements Operator {}

  /** Matches a query in Lucene's syntax. */
  record QueryString(String defaultPath, String query) implements Operator {}

  /** Matches the most telling words of some documents. */
  record MoreLikeThis(List<Doc> like) implements Operator {}

  /** Matches terms by their positions. */
  record Spans(Span span) implements Operator {}

  /** Matches any of some values, which are of one kind. No values match nothing. */
  record In(List<SearchPath> paths, List<Value> values) implements Operator {}

  /** Matches the values between two bounds, of which one may be null. */
  record Range(List<SearchPath> paths, Bound lower, Bound upper) implements Operator {}

  /** Matches the documents that have an indexed value at a path. */
  record Exists(String path) implements Operator {}

  /** Scores numbers or dates by their distance from an origin. */
  record Near(List<SearchPath> paths, Value origin, double pivot) implements Operator {}

  /** Scores points by their distance from an origin, in metres. */
  record NearPlace(List<SearchPath> paths, Shape.Spot origin, double pivot) implements Operator {}

  /** Matches the points within a shape. */
  record GeoWithin(List<SearchPath> paths, Shape shape) implements Operator {}

  /** Matches shapes by their relation to another: contains, disjoint, intersects or within. */
  record GeoShape(List<SearchPath> paths, Shape shape, String relation) implements Operator {}

  /** Combines other operators. */
  record Compound(
      List<Operator> must,
      List<Operator> mustNot,
      List<Operator> should,
      List<Operator> filter,
      int minimumShouldMatch)
      implements Operator {}

  /**
   * Matches the documents that have a matching embedded document.
   *
   * @param aggregate how their scores add up: sum, maximum, minimum or mean
   */
  record EmbeddedDocument(String path, Operator operator, String aggregate) implements Operator {}

  /** Matches embedded documents by the one that they lie in; the root has the empty path. */
  record HasAncestor(String path, Operator operator) implements Operator {}

  /** Matches the nearest vectors among the documents of a filter, which may be null. */
  record Vector(Nearest nearest, Operator filter) implements Operator {}

  /** Multiplies the score of an operator by a weight, or replaces it by that. */
  record Weighted(Operator operator, float weight, boolean constant) implements Operator {}

  /** Replaces the score of an operator by a formula. */
  record Computed(Operator operator, Formula formula) implements Operator {}

  /** An operator that some facets ignore when they count. */
  record NotAffecting(Operator operator, Set<String> facets) implements Operator {}
}

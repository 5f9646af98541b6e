// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import java.util.List;

/** Parses the operator {@code span}. */
final class SpanParser {
  private SpanParser() {}

  /** Only the score of the outermost clause counts, as Lucene scores the whole span. */
  static Operator operator(Spec spec) {
    String kind = kind(spec);
    return spec.read(
        kind,
        clause -> {
          Operator operator = new Operator.Spans(clause(kind, clause));
          return clause.read("score", score -> ScoreParser.score(score, operator), operator);
        });
  }

  private static String kind(Spec spec) {
    return spec.oneOf("contains", "first", "near", "or", "subtract", "term");
  }

  private static Span span(Spec spec) {
    String kind = kind(spec);
    return spec.read(
        kind,
        clause -> {
          clause.read("score", score -> ScoreParser.score(score, new Operator.All()), null);
          return clause(kind, clause);
        });
  }

  private static Span clause(String kind, Spec spec) {
    return switch (kind) {
      case "term" -> word(spec);
      case "first" ->
          new Span.First(
              spec.read("operator", SpanParser::span),
              spec.integer("endPositionLte", 0, Integer.MAX_VALUE, 3));
      case "near" ->
          new Span.Near(
              clauses(spec),
              spec.integer("slop", 0, Integer.MAX_VALUE, 0),
              spec.flag("inOrder", false));
      case "or" -> new Span.Or(clauses(spec));
      case "subtract" ->
          new Span.Subtract(
              spec.read("include", SpanParser::span), spec.read("exclude", SpanParser::span));
      default ->
          new Span.Contains(
              spec.read("little", SpanParser::span),
              spec.read("big", SpanParser::span),
              spec.choice("spanToReturn", "inner", "outer").equals("inner"));
    };
  }

  private static Span word(Spec spec) {
    List<SearchPath> paths = SearchPath.parseAll(spec);
    if (paths.size() > 1 || paths.get(0).wildcard()) {
      throw spec.invalid("path", "must name one field");
    }
    return new Span.Word(paths.get(0), spec.name("query"));
  }

  private static List<Span> clauses(Spec spec) {
    if (spec.oneOrMore("clauses").size() > Operator.MAX_CLAUSES) {
      throw spec.invalid("clauses", "has more than " + Operator.MAX_CLAUSES + " elements");
    }
    return spec.each("clauses", SpanParser::span);
  }
}

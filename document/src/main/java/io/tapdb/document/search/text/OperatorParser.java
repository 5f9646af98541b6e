// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import io.tapdb.document.search.vector.Nearest;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Parses the operators of one query, and bounds their number and depth. */
final class OperatorParser {
  static final List<String> NAMES =
      List.of(
          "autocomplete",
          "compound",
          "embeddedDocument",
          "equals",
          "exists",
          "geoShape",
          "geoWithin",
          "hasAncestor",
          "hasRoot",
          "in",
          "knnBeta",
          "moreLikeThis",
          "near",
          "phrase",
          "queryString",
          "range",
          "regex",
          "span",
          "term",
          "text",
          "vectorSearch",
          "wildcard");

  private static final Set<String> FOR_FACETS = Set.of("compound", "equals", "in", "range");
  private static final int MAX_DEPTH = 32;
  private static final int MAX_OPERATORS = 4 * Operator.MAX_CLAUSES;
  private static final int MAX_EXPANSIONS = 1000;

  private final Set<String> unaffectedFacets = new HashSet<>();
  private int depth;
  private int operators;

  /** The facets that any {@code doesNotAffect} has named. */
  Set<String> unaffectedFacets() {
    return unaffectedFacets;
  }

  /** Reads the one operator of a document. */
  Operator operator(Spec parent) {
    String name = parent.oneOf(NAMES);
    if (++depth > MAX_DEPTH) {
      throw parent.invalid(name, "is nested in more than " + MAX_DEPTH + " operators");
    }
    if (++operators > MAX_OPERATORS) {
      throw parent.invalid(name, "is one too many: a query has " + MAX_OPERATORS + " operators");
    }
    Operator operator = parent.read(name, spec -> withOptions(name, spec));
    depth--;
    return operator;
  }

  private Operator withOptions(String name, Spec spec) {
    if (name.equals("embeddedDocument")) {
      return embedded(spec);
    }
    Operator plain = plain(name, spec);
    Operator scored = spec.read("score", score -> ScoreParser.score(score, plain), plain);
    if (!FOR_FACETS.contains(name) || !spec.has("doesNotAffect")) {
      return scored;
    }
    Set<String> facets = Set.copyOf(spec.texts("doesNotAffect"));
    unaffectedFacets.addAll(facets);
    return new Operator.NotAffecting(scored, facets);
  }

  private Operator plain(String name, Spec spec) {
    return switch (name) {
      case "text" -> text(spec);
      case "term" -> term(spec);
      case "phrase" ->
          new Operator.Phrase(
              SearchPath.parseAll(spec),
              queries(spec),
              spec.integer("slop", 0, Integer.MAX_VALUE, 0),
              spec.text("synonyms", null));
      case "autocomplete" ->
          new Operator.Autocomplete(
              spec.text("path"),
              queries(spec),
              spec.option("tokenOrder", "any", "sequential").equals("sequential"),
              fuzzy(spec));
      case "wildcard", "regex" ->
          new Operator.TermPattern(
              SearchPath.parseAll(spec),
              queries(spec),
              name.equals("regex"),
              spec.flag("allowAnalyzedField", false));
      case "queryString" -> new Operator.QueryString(spec.text("defaultPath"), spec.name("query"));
      case "moreLikeThis" ->
          new Operator.MoreLikeThis(
              spec.oneOrMore("like").stream()
                  .map(like -> Spec.of(like, spec.placeOf("like")).document())
                  .toList());
      case "span" -> SpanParser.operator(spec);
      case "equals" -> ComparisonParser.equalTo(spec);
      case "in" -> ComparisonParser.in(spec);
      case "range" -> ComparisonParser.range(spec);
      case "near" -> ComparisonParser.near(spec);
      case "geoWithin" -> ComparisonParser.geoWithin(spec);
      case "geoShape" -> ComparisonParser.geoShape(spec);
      case "exists" -> new Operator.Exists(spec.text("path"));
      case "compound" -> compound(spec);
      case "hasRoot" -> new Operator.HasAncestor("", spec.read("operator", this::operator));
      case "hasAncestor" ->
          new Operator.HasAncestor(
              spec.name("ancestorPath"), spec.read("operator", this::operator));
      default -> nearest(name, spec);
    };
  }

  private static List<String> queries(Spec spec) {
    if (spec.oneOrMore("query").size() > Operator.MAX_CLAUSES) {
      throw spec.invalid("query", "has more than " + Operator.MAX_CLAUSES + " elements");
    }
    List<String> queries = spec.texts("query");
    if (queries.contains("")) {
      throw spec.invalid("query", "cannot be empty");
    }
    return queries;
  }

  private static Operator.Fuzzy fuzzy(Spec parent) {
    return parent.read(
        "fuzzy",
        spec ->
            new Operator.Fuzzy(
                spec.integer("maxEdits", 1, 2, 2),
                spec.integer("prefixLength", 0, Integer.MAX_VALUE, 0),
                spec.integer("maxExpansions", 1, MAX_EXPANSIONS, 50)),
        null);
  }

  private static Operator text(Spec spec) {
    if (spec.has("fuzzy") && spec.has("synonyms")) {
      throw spec.invalid("cannot have both fuzzy and synonyms");
    }
    boolean all =
        spec.has("matchCriteria")
            ? spec.choice("matchCriteria", "any", "all").equals("all")
            : spec.has("synonyms");
    return new Operator.Text(
        SearchPath.parseAll(spec), queries(spec), all, fuzzy(spec), spec.text("synonyms", null));
  }

  /** The forerunner of {@code text}, {@code wildcard} and {@code regex}. */
  private static Operator term(Spec spec) {
    List<String> modes =
        Stream.of("prefix", "regex", "wildcard").filter(mode -> spec.flag(mode, false)).toList();
    if (modes.size() + (spec.has("fuzzy") ? 1 : 0) > 1) {
      throw spec.invalid("can have only one of fuzzy, prefix, regex and wildcard");
    }
    List<SearchPath> paths = SearchPath.parseAll(spec);
    List<String> queries = queries(spec);
    if (modes.isEmpty()) {
      return new Operator.Text(paths, queries, false, fuzzy(spec), null);
    }
    if (modes.contains("prefix")) {
      queries = queries.stream().map(text -> text.replaceAll("[*?\\\\]", "\\\\$0") + "*").toList();
    }
    return new Operator.TermPattern(paths, queries, modes.contains("regex"), true);
  }

  private Operator compound(Spec spec) {
    List<Operator> must = spec.each("must", this::operator);
    List<Operator> mustNot = spec.each("mustNot", this::operator);
    List<Operator> should = spec.each("should", this::operator);
    List<Operator> filter = spec.each("filter", this::operator);
    if (Stream.of(must, mustNot, should, filter).allMatch(List::isEmpty)) {
      throw spec.invalid("needs a clause in must, mustNot, should or filter");
    }
    return new Operator.Compound(
        must, mustNot, should, filter, spec.integer("minimumShouldMatch", 0, should.size(), 0));
  }

  private Operator embedded(Spec spec) {
    String path = spec.name("path");
    Operator inner = spec.read("operator", this::operator);
    Operator summed = new Operator.EmbeddedDocument(path, inner, "sum");
    return spec.read(
        "score",
        score ->
            score.has("embedded")
                ? score.read("embedded", embedded -> aggregated(embedded, path, inner))
                : ScoreParser.score(score, summed),
        summed);
  }

  private static Operator aggregated(Spec spec, String path, Operator inner) {
    Operator operator =
        new Operator.EmbeddedDocument(
            path, inner, spec.option("aggregate", "sum", "maximum", "minimum", "mean"));
    return spec.read("outerScore", score -> ScoreParser.score(score, operator), operator);
  }

  private Operator nearest(String name, Spec spec) {
    if (depth > 1) {
      throw spec.invalid("cannot be inside another operator");
    }
    Nearest nearest =
        name.equals("knnBeta")
            ? Nearest.ofKnnBeta(spec.leaving("path", "vector", "k"))
            : Nearest.parse(spec.leaving("path", "queryVector", "limit", "numCandidates", "exact"));
    return new Operator.Vector(nearest, spec.read("filter", this::operator, null));
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.query;

import io.tapdb.document.search.SearchScope;
import io.tapdb.document.search.text.Level;
import io.tapdb.document.search.text.Operator;
import io.tapdb.document.search.text.SearchError;
import io.tapdb.document.search.text.TextDefinition;
import io.tapdb.search.cost.MeteredSearcher;
import io.tapdb.search.text.analysis.Analyzers;
import io.tapdb.search.vector.VectorFields;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.lucene.queries.function.FunctionScoreQuery;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.BoostQuery;
import org.apache.lucene.search.ConstantScoreQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.join.ScoreMode;
import org.apache.lucene.search.join.ToChildBlockJoinQuery;
import org.apache.lucene.search.join.ToParentBlockJoinQuery;
import org.apache.lucene.util.automaton.TooComplexToDeterminizeException;

/** Translates the operator of one request, and has the operators that combine others. */
public final class Translator implements AutoCloseable {
  /** The parts of an index that outlast its queries. */
  public record Index(
      TextDefinition definition, Analyzers analyzers, Levels levels, VectorFields vectors) {}

  private final Index index;
  private final MeteredSearcher searcher;
  private final SearchScope scope;
  private final Translation translation;

  /** The queries of the operators that contain no others, which the hits and all facets share. */
  private final IdentityHashMap<Operator, Query> leaves = new IdentityHashMap<>();

  /** What the leaves of each negated clause have gathered, since they are translated only once. */
  private final IdentityHashMap<Operator, Set<Query>> unknownByClause = new IdentityHashMap<>();

  /** The facet whose query is being made, or null. */
  private String facet;

  private int depth;
  private int deepest;

  public Translator(Index index, MeteredSearcher searcher, SearchScope scope) {
    this.index = index;
    this.searcher = searcher;
    this.scope = scope;
    translation = new Translation(index.definition, index.analyzers, searcher, scope);
  }

  /**
   * The query for the documents of a level, already rewritten for the searcher.
   *
   * @param forFacet the facet whose documents are wanted, or null for the hits
   */
  public Query query(Operator operator, Fields fields, String forFacet) throws IOException {
    facet = forFacet;
    try {
      Query translated = translate(operator, fields);
      Query rewritten = searcher.rewrite(translated);
      if (scope.trace() != null && forFacet == null) {
        new QueryTracer(scope.trace(), fields).query(translated, rewritten, searcher);
      }
      return rewritten;
    } catch (IndexSearcher.TooManyClauses tooMany) {
      throw Translation.tooManyTerms();
    } catch (TooComplexToDeterminizeException tooComplex) {
      throw SearchError.of("the synonyms or variants of the query's words are too complex");
    } catch (IllegalArgumentException refused) {
      throw SearchError.of("the query is invalid: " + refused.getMessage());
    } finally {
      translation.endQuery();
    }
  }

  /** The queries for text among those that were made, without the negated ones. */
  public List<Query> highlighted() {
    return translation.highlighted();
  }

  /** How many operators lie inside each other at most. */
  public int depth() {
    return deepest;
  }

  private Query translate(Operator operator, Fields fields) {
    fields.cost().meter().step();
    deepest = Math.max(deepest, ++depth);
    Query query =
        switch (operator) {
          case Operator.Compound compound -> compound(compound, fields);
          case Operator.EmbeddedDocument embedded -> embedded(embedded, fields);
          case Operator.HasAncestor ancestor -> hasAncestor(ancestor, fields);
          case Operator.Vector vector -> nearest(vector, fields);
          case Operator.Weighted weighted -> weighted(weighted, fields);
          case Operator.Computed computed -> computed(computed, fields);
          case Operator.NotAffecting part ->
              isIgnored(part) ? all(fields) : translate(part.operator(), fields);
          default -> leaves.computeIfAbsent(operator, unused -> leaf(operator, fields));
        };
    depth--;
    return query;
  }

  private Query leaf(Operator operator, Fields fields) {
    if (scope.trace() != null) {
      new QueryTracer(scope.trace(), fields).paths(operator);
    }
    WordQueries words = new WordQueries(fields, translation);
    ValueQueries values = new ValueQueries(fields, () -> translation.countTerm(0));
    return switch (operator) {
      case Operator.All unused -> all(fields);
      case Operator.Text text -> words.text(text);
      case Operator.Phrase phrase -> words.phrase(phrase);
      case Operator.Autocomplete autocomplete -> words.autocomplete(autocomplete);
      case Operator.TermPattern pattern -> words.pattern(pattern);
      case Operator.QueryString text -> queryString(text, fields);
      case Operator.MoreLikeThis like ->
          new SimilarTexts(fields, words, translation).translate(like);
      case Operator.Spans spans ->
          translation.recordForHighlighting(
              new SpanQueries(fields, words, translation).translate(spans.span()));
      case Operator.In in -> values.in(in);
      case Operator.Range range -> values.range(range);
      case Operator.Exists exists -> values.exists(exists);
      case Operator.Near near -> values.near(near);
      case Operator.NearPlace near -> values.nearPlace(near);
      case Operator.GeoWithin within -> values.geoWithin(within);
      case Operator.GeoShape shape -> values.geoShape(shape);
      default -> throw new AssertionError(operator + " contains other operators");
    };
  }

  private Query queryString(Operator.QueryString text, Fields fields) {
    Set<Query> unknown = new LinkedHashSet<>();
    WordQueries words = new WordQueries(fields.gathering(unknown), translation);
    return QueryStrings.translate(
        text, words, translation, all(fields), group -> exclude(unknown, group, fields));
  }

  /** Keeps the records with unknown values, and their embedded documents, out of a negation. */
  private void exclude(Set<Query> unknown, BooleanQuery.Builder from, Fields fields) {
    for (Query records : unknown) {
      translation.countTerm(0);
      from.add(
          fields.level().isRoot()
              ? records
              : new ToChildBlockJoinQuery(records, index.levels.bits(index.definition.root())),
          BooleanClause.Occur.MUST_NOT);
    }
  }

  private Query weighted(Operator.Weighted weighted, Fields fields) {
    Query query = translate(weighted.operator(), fields);
    return new BoostQuery(
        weighted.constant() ? new ConstantScoreQuery(query) : query, weighted.weight());
  }

  /** A facet needs no scores. */
  private Query computed(Operator.Computed computed, Fields fields) {
    Query query = translate(computed.operator(), fields);
    return facet == null
        ? new FunctionScoreQuery(query, Scores.of(computed.formula(), fields))
        : query;
  }

  private Query all(Fields fields) {
    return index.levels.all(fields.level());
  }

  private boolean isIgnored(Operator operator) {
    return facet != null
        && operator instanceof Operator.NotAffecting part
        && part.facets().contains(facet);
  }

  private Query compound(Operator.Compound compound, Fields fields) {
    BooleanQuery.Builder query = new BooleanQuery.Builder();
    for (Operator clause : compound.must()) {
      query.add(translate(clause, fields), BooleanClause.Occur.MUST);
    }
    for (Operator clause : compound.filter()) {
      query.add(translate(clause, fields), BooleanClause.Occur.FILTER);
    }
    for (Operator clause : compound.should()) {
      query.add(translate(clause, fields), BooleanClause.Occur.SHOULD);
    }
    for (Operator clause : compound.mustNot()) {
      if (!isIgnored(clause)) {
        Set<Query> unknown =
            unknownByClause.computeIfAbsent(clause, unused -> new LinkedHashSet<>());
        query.add(
            translation.hidden(() -> translate(clause, fields.gathering(unknown))),
            BooleanClause.Occur.MUST_NOT);
        exclude(unknown, query, fields);
      }
    }
    if (compound.must().isEmpty() && compound.filter().isEmpty() && compound.should().isEmpty()) {
      query.add(all(fields), BooleanClause.Occur.FILTER);
    }
    return query.setMinimumNumberShouldMatch(compound.minimumShouldMatch()).build();
  }

  private Query embedded(Operator.EmbeddedDocument embedded, Fields fields) {
    Level inner = index.levels.at(embedded.path());
    if (!fields.level().holds(inner.path())) {
      throw SearchError.of(
          "the path of embeddedDocument must lie below \"" + fields.level().path() + '"');
    }
    Query join =
        new ToParentBlockJoinQuery(
            translate(embedded.operator(), fields.in(inner)),
            index.levels.bits(fields.level()),
            switch (embedded.aggregate()) {
              case "maximum" -> ScoreMode.Max;
              case "minimum" -> ScoreMode.Min;
              case "mean" -> ScoreMode.Avg;
              default -> ScoreMode.Total;
            });
    // Alone and under a timeout, Lucene's join reads past a segment that does not end with a
    // parent.
    return fields.level().isRoot() ? join : Queries.filtered(join, all(fields));
  }

  private Query hasAncestor(Operator.HasAncestor operator, Fields fields) {
    Level outer = index.levels.at(operator.path());
    if (fields.level().isRoot() || !outer.holds(fields.level().path())) {
      throw SearchError.of(
          "hasRoot and hasAncestor need a returnScope or an embeddedDocument below their path");
    }
    Query ancestors = translate(operator.operator(), fields.in(outer));
    return Queries.filtered(
        new ToChildBlockJoinQuery(ancestors, index.levels.bits(outer)), all(fields));
  }

  private Query nearest(Operator.Vector vector, Fields fields) {
    if (!fields.level().isRoot()) {
      throw SearchError.of("a search for vectors cannot have a returnScope");
    }
    Query filter = vector.filter() == null ? null : translate(vector.filter(), fields);
    try {
      return index.vectors.query(vector.nearest(), filter, searcher, scope);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Gives back the memory of the automata. */
  @Override
  public void close() {
    translation.automata().close();
  }
}

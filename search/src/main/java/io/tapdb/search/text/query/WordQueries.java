// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.query;

import io.tapdb.document.search.text.AnalyzerNames;
import io.tapdb.document.search.text.Indexed;
import io.tapdb.document.search.text.Operator;
import io.tapdb.document.search.text.SearchError;
import io.tapdb.document.search.text.SearchPath;
import io.tapdb.search.phrase.GraphPhraseQuery;
import io.tapdb.search.phrase.WordGraph;
import io.tapdb.search.schema.UnknownValues;
import io.tapdb.search.terms.TermAutomata;
import io.tapdb.search.text.analysis.Analysis;
import io.tapdb.search.text.analysis.Analyzers;
import io.tapdb.search.text.analysis.AutocompleteGrams;
import io.tapdb.search.text.analysis.Thesaurus;
import io.tapdb.search.text.field.LuceneField;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.lucene.analysis.FilteringTokenFilter;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.synonym.word2vec.TermAndBoost;
import org.apache.lucene.analysis.tokenattributes.TermToBytesRefAttribute;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.QueryBuilder;

/** Translates the operators that look for words in analyzed text. */
final class WordQueries {
  /** A longer term must match exactly. */
  private static final int MAX_FUZZY_CHARS = 255;

  /** The wordings of a phrase are searched one by one if they have at most so many words in all. */
  private static final int MAX_LISTED_WORDS = 1024;

  private final Fields fields;
  private final Translation translation;
  private final Analyzers analyzers;

  WordQueries(Fields fields, Translation translation) {
    this.fields = fields;
    this.translation = translation;
    this.analyzers = translation.analyzers();
  }

  Analysis analysis(Fields.Text field) {
    return analyzers.named(field.type().searchAnalyzer());
  }

  /** The query for each field of some paths. */
  Query inFields(List<SearchPath> paths, Function<Fields.Text, Query> query) {
    return Queries.anyOf(fields.texts(paths), query);
  }

  boolean isText(List<SearchPath> paths) {
    return !fields.texts(paths).isEmpty();
  }

  private Query forEach(
      List<SearchPath> paths, List<String> queries, BiFunction<Fields.Text, String, Query> query) {
    return inFields(
        paths,
        field ->
            Queries.anyOf(
                queries, text -> translation.recordForHighlighting(query.apply(field, text))));
  }

  Query text(Operator.Text text) {
    Thesaurus synonyms = translation.thesaurus(text.synonyms());
    BooleanClause.Occur each = text.all() ? BooleanClause.Occur.MUST : BooleanClause.Occur.SHOULD;
    return forEach(
        text.paths(),
        text.queries(),
        (field, query) ->
            new Builder(field, text.fuzzy()).words(tokens(field, query, synonyms), each));
  }

  Query phrase(Operator.Phrase phrase) {
    Thesaurus synonyms = translation.thesaurus(phrase.synonyms());
    return forEach(
        phrase.paths(),
        phrase.queries(),
        (field, query) -> {
          needPositions(field);
          return new Builder(field, null).phrase(tokens(field, query, synonyms), phrase.slop());
        });
  }

  private TokenStream tokens(Fields.Text field, String query, Thesaurus synonyms) {
    return synonyms == null
        ? translation.tokens(analysis(field), query).stream()
        : synonyms.widen(translation.tokens(synonyms.analysis(), query).stream());
  }

  /** A text as one term of a field, which is counted. */
  BytesRef normalized(Fields.Text field, String text) {
    String normal = analysis(field).normalized(text, fields.cost());
    translation.countTerm(normal.length());
    return new BytesRef(normal);
  }

  static void needPositions(Fields.Text field) {
    if (field.type().detail() != Indexed.Detail.POSITIONS) {
      throw Fields.notIndexedAs(field.field().path(), "string with positions in its indexOptions");
    }
  }

  Query pattern(Operator.TermPattern operator) {
    if (!operator.allowAnalyzed()) {
      operator.paths().forEach(this::needKeywords);
    }
    return forEach(
        operator.paths(),
        operator.patterns(),
        (field, pattern) -> {
          translation.countTerm(pattern.length());
          Analysis analysis = analysis(field);
          TermAutomata automata = translation.automata();
          return operator.regex()
              ? automata.regex(field.name(), pattern)
              : automata.wildcard(
                  field.name(),
                  pattern,
                  text -> analysis.normalized(text, fields.cost()),
                  analysis);
        });
  }

  private void needKeywords(SearchPath path) {
    List<String> names =
        fields.texts(List.of(path)).stream().map(field -> field.type().analyzer()).toList();
    if (names.isEmpty() && !path.wildcard()) {
      names = List.of(fields.definition().searchAnalyzer());
    }
    if (!names.stream().allMatch(AnalyzerNames.KEYWORD::equals)) {
      throw SearchError.of(
          "Field "
              + path.name()
              + " is analyzed: index it as string with lucene.keyword, or set allowAnalyzedField");
    }
  }

  Query autocomplete(Operator.Autocomplete operator) {
    Indexed.Autocomplete type = fields.type(operator.path(), Indexed.Autocomplete.class);
    if (type == null) {
      throw Fields.notIndexedAs(operator.path(), "autocomplete");
    }
    fields.onRead().accept(SearchPath.of(UnknownValues.gramsOf(operator.path())));
    String field = fields.name(LuceneField.Kind.AUTOCOMPLETE, operator.path());
    Function<String, Query> gram =
        text -> {
          String longest = AutocompleteGrams.longest(text, type);
          translation.countTerm(longest.length());
          return term(new Term(field, longest), operator.fuzzy());
        };
    return Queries.anyOf(
        operator.queries(),
        query -> {
          List<String> words = translation.tokens(analyzers.words(type), query).terms();
          if (words.isEmpty()) {
            return Queries.NONE;
          }
          // The words in sequence are one more gram, which makes such a hit score higher.
          Set<String> wanted = new LinkedHashSet<>(operator.sequential() ? List.of() : words);
          wanted.add(String.join(" ", words));
          Query grams = translation.recordForHighlighting(Queries.anyOf(wanted, gram));
          if (operator.sequential()) {
            translation.recordForHighlighting(Queries.anyOf(words, gram));
          }
          return withWholeWords(grams, operator.path(), query);
        });
  }

  /** Whole words score higher than their beginnings, if the path is also indexed as a string. */
  private Query withWholeWords(Query grams, String path, String query) {
    Query whole =
        text(new Operator.Text(List.of(SearchPath.of(path)), List.of(query), false, null, null));
    return new BooleanQuery.Builder()
        .add(grams, BooleanClause.Occur.MUST)
        .add(whole, BooleanClause.Occur.SHOULD)
        .build();
  }

  Query term(Term term, Operator.Fuzzy fuzzy) {
    return fuzzy == null || term.text().length() > MAX_FUZZY_CHARS
        ? new TermQuery(term)
        : translation.fuzzy(term, fuzzy);
  }

  /** Lucene's builder, which knows what graphs of tokens mean, for one field. */
  private final class Builder extends QueryBuilder {
    private final String field;
    private final Operator.Fuzzy fuzzy;

    Builder(Fields.Text field, Operator.Fuzzy fuzzy) {
      super(null);
      this.field = field.name();
      this.fuzzy = fuzzy;
      setAutoGenerateMultiTermSynonymsPhraseQuery(
          fuzzy == null && field.type().detail() == Indexed.Detail.POSITIONS);
    }

    Query words(TokenStream tokens, BooleanClause.Occur each) {
      return Objects.requireNonNullElse(
          createFieldQuery(tokens, each, field, false, 0), Queries.NONE);
    }

    Query phrase(TokenStream tokens, int slop) {
      return Objects.requireNonNullElse(
          createFieldQuery(tokens, BooleanClause.Occur.MUST, field, true, slop), Queries.NONE);
    }

    /** Lucene calls this again for each way through a graph, of which there may be many. */
    @Override
    protected Query createFieldQuery(
        TokenStream tokens, BooleanClause.Occur each, String name, boolean quoted, int slop) {
      return super.createFieldQuery(new Counted(tokens), each, name, quoted, slop);
    }

    @Override
    protected Query analyzeGraphPhrase(TokenStream tokens, String name, int slop)
        throws IOException {
      WordGraph graph = WordGraph.of(name, tokens);
      if (graph.longest() > Operator.MAX_CLAUSES) {
        throw Analysis.tooManyWords();
      }
      return graph.wordings() * graph.longest() <= MAX_LISTED_WORDS
          ? super.analyzeGraphPhrase(tokens, name, slop)
          : new GraphPhraseQuery(name, graph, slop, fields.cost());
    }

    @Override
    protected Query newTermQuery(Term term, float boost) {
      return term(term, fuzzy);
    }

    @Override
    protected Query newSynonymQuery(String name, TermAndBoost[] terms) {
      return fuzzy == null
          ? super.newSynonymQuery(name, terms)
          : Queries.anyOf(List.of(terms), each -> term(new Term(name, each.term()), fuzzy));
    }
  }

  private final class Counted extends FilteringTokenFilter {
    private final TermToBytesRefAttribute term = getAttribute(TermToBytesRefAttribute.class);

    Counted(TokenStream tokens) {
      super(tokens);
    }

    @Override
    protected boolean accept() {
      translation.countTerm(term.getBytesRef().length);
      return true;
    }
  }
}

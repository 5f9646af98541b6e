// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.query;

import io.tapdb.document.QueryMemory;
import io.tapdb.document.search.SearchScope;
import io.tapdb.document.search.text.Operator;
import io.tapdb.document.search.text.SearchError;
import io.tapdb.document.search.text.TextDefinition;
import io.tapdb.search.text.analysis.Analysis;
import io.tapdb.search.text.analysis.Analyzers;
import io.tapdb.search.text.analysis.Thesaurus;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.AutomatonQuery;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;

/** What the translation of one operator keeps across its parts: bounds, and terms to highlight. */
final class Translation {
  /** Each builds automata, and walks the terms of its field with them. */
  private static final int MAX_FUZZY_TERMS = 256;

  private final TextDefinition definition;
  private final Analyzers analyzers;
  private final SearchScope scope;
  private final QueryMemory.Part memory;
  private final List<Query> highlighted = new ArrayList<>();
  private int clauses;
  private int fuzzyTerms;

  Translation(
      TextDefinition definition, Analyzers analyzers, SearchScope scope, QueryMemory.Part memory) {
    this.memory = memory;
    this.definition = definition;
    this.analyzers = analyzers;
    this.scope = scope;
  }

  Analyzers analyzers() {
    return analyzers;
  }

  /** The synonyms with a name; null for no name. */
  Thesaurus thesaurus(String name) {
    if (name == null) {
      return null;
    }
    TextDefinition.Synonyms source = definition.synonyms().get(name);
    if (source == null) {
      throw SearchError.of("the index has no synonyms with the name \"" + name + '"');
    }
    Analysis analysis = analyzers.named(source.analyzer());
    return scope.derived(
        source.collection(),
        analysis,
        documents ->
            new Thesaurus(source.collection(), documents, analysis, scope.operation().meter()));
  }

  /** Counts the terms and the automaton of a query for text, and has it highlighted. */
  Query counted(Query query) {
    count(query instanceof BooleanQuery terms ? terms.clauses().size() : 1);
    memory.add(query instanceof AutomatonQuery pattern ? pattern.ramBytesUsed() : 0);
    return highlight(query);
  }

  void count(int more) {
    clauses += more;
    if (clauses > Operator.MAX_CLAUSES) {
      throw new IndexSearcher.TooManyClauses();
    }
  }

  void countFuzzy() {
    if (++fuzzyTerms > MAX_FUZZY_TERMS) {
      throw SearchError.of("a query has at most " + MAX_FUZZY_TERMS + " fuzzy terms");
    }
  }

  TermsEnum metered(TermsEnum terms) {
    return new MeteredTerms(terms, scope.operation());
  }

  Query highlight(Query query) {
    highlighted.add(query);
    return query;
  }

  /** Translates a clause whose terms are not highlighted. */
  Query hidden(Supplier<Query> clause) {
    int before = highlighted.size();
    Query query = clause.get();
    highlighted.subList(before, highlighted.size()).clear();
    return query;
  }

  List<Query> highlighted() {
    return highlighted;
  }
}

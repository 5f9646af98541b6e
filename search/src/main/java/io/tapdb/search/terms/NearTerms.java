// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.terms;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.lucene.index.FilteredTermsEnum;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.BoostAttribute;
import org.apache.lucene.search.FuzzyQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.MultiTermQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.QueryVisitor;
import org.apache.lucene.util.AttributeSource;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.automaton.CompiledAutomaton;

/** Matches the terms nearest to a {@link FuzzyWord}, with the scores of a {@link FuzzyQuery}. */
final class NearTerms extends TermFamily {
  private final FuzzyWord word;
  private final Supplier<CompiledAutomaton> candidates;

  /**
   * A query that looks for its terms when it is first rewritten.
   *
   * @param taken is told each of them
   */
  NearTerms(
      String field, FuzzyWord word, Supplier<CompiledAutomaton> candidates, Consumer<Term> taken) {
    super(field, word.key(), new Expansion(word.key().fuzzy().maxExpansions(), taken));
    this.word = word;
    this.candidates = candidates;
  }

  @Override
  public boolean has(BytesRef term) {
    return word.editsTo(term) >= 0;
  }

  @Override
  protected TermsEnum getTermsEnum(Terms terms, AttributeSource shared) throws IOException {
    return new FilteredTermsEnum(candidates.get().getTermsEnum(terms), false) {
      private final BoostAttribute boost = attributes().addAttribute(BoostAttribute.class);

      @Override
      protected AcceptStatus accept(BytesRef term) {
        int edits = word.editsTo(term);
        if (edits < 0) {
          return AcceptStatus.NO;
        }
        boost.setBoost(word.similarity(term, edits));
        return AcceptStatus.YES;
      }
    };
  }

  /** Remembers its result, for the facets that ignore other parts of the query. */
  private static final class Expansion extends RewriteMethod {
    private final int most;
    private final Consumer<Term> taken;
    private Query expanded;

    Expansion(int most, Consumer<Term> taken) {
      this.most = most;
      this.taken = taken;
    }

    @Override
    public Query rewrite(IndexSearcher searcher, MultiTermQuery query) throws IOException {
      if (expanded == null) {
        expanded = FuzzyQuery.defaultRewriteMethod(most).rewrite(searcher, query);
        Set<Term> terms = new HashSet<>();
        expanded.visit(QueryVisitor.termCollector(terms));
        terms.forEach(taken);
      }
      return expanded;
    }
  }
}

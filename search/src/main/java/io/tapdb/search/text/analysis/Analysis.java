// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.analysis;

import io.tapdb.document.search.text.Operator;
import io.tapdb.document.search.text.SearchError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.TokenFilter;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.search.IndexSearcher;

/**
 * An analyzer, and what it may cost.
 *
 * @param growth about how many times as much it may make of a text as a split into words does
 */
public record Analysis(Analyzer analyzer, double growth) {
  /** The most characters, each multiplied by its growth, of one document or query. */
  public static final long BUDGET = 32L << 20;

  public double cost(String text) {
    return text.length() * growth;
  }

  /** The tokens of a query; they end with an error if there are more than a query may have. */
  public TokenStream ofQuery(String text) {
    if (cost(text) > BUDGET) {
      throw SearchError.of("the query is too long for its analyzer");
    }
    return new Counted(analyzer.tokenStream("", text));
  }

  /** The terms of a query, in their order. */
  public List<String> terms(String text) {
    List<String> terms = new ArrayList<>();
    try (TokenStream tokens = ofQuery(text)) {
      CharTermAttribute term = tokens.addAttribute(CharTermAttribute.class);
      tokens.reset();
      while (tokens.incrementToken()) {
        terms.add(term.toString());
      }
      tokens.end();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return terms;
  }

  /** A part of a term with its letters changed as in a term, but neither split nor stemmed. */
  public String normalized(String text) {
    return analyzer.normalize("", text).utf8ToString();
  }

  private static final class Counted extends TokenFilter {
    private int count;

    Counted(TokenStream input) {
      super(input);
    }

    @Override
    public boolean incrementToken() throws IOException {
      boolean found = input.incrementToken();
      if (found && ++count > Operator.MAX_CLAUSES) {
        throw new IndexSearcher.TooManyClauses();
      }
      return found;
    }
  }
}

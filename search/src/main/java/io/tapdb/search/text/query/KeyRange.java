// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.query;

import java.io.IOException;
import java.util.Objects;
import org.apache.lucene.index.FilteredTermsEnum;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.MultiTermQuery;
import org.apache.lucene.search.QueryVisitor;
import org.apache.lucene.search.TermRangeQuery;
import org.apache.lucene.util.AttributeSource;
import org.apache.lucene.util.BytesRef;

/**
 * Matches the terms between two keys. Lucene's {@link TermRangeQuery} builds an automaton for that,
 * which fails for keys of more than a thousand bytes.
 */
final class KeyRange extends MultiTermQuery {
  private final BytesRef from;
  private final BytesRef to;
  private final boolean withFrom;
  private final boolean withTo;

  KeyRange(String field, BytesRef from, BytesRef to, boolean withFrom, boolean withTo) {
    super(field, CONSTANT_SCORE_BLENDED_REWRITE);
    this.from = from;
    this.to = to;
    this.withFrom = withFrom;
    this.withTo = withTo;
  }

  @Override
  protected TermsEnum getTermsEnum(Terms terms, AttributeSource attributes) throws IOException {
    return new FilteredTermsEnum(terms.iterator()) {
      {
        setInitialSeekTerm(from);
      }

      @Override
      protected AcceptStatus accept(BytesRef term) {
        if (term.compareTo(to) >= (withTo ? 1 : 0)) {
          return AcceptStatus.END;
        }
        return withFrom || !term.equals(from) ? AcceptStatus.YES : AcceptStatus.NO;
      }
    };
  }

  @Override
  public void visit(QueryVisitor visitor) {
    visitor.visitLeaf(this);
  }

  @Override
  public String toString(String defaultField) {
    return field + " in a range";
  }

  @Override
  public boolean equals(Object other) {
    return this == other;
  }

  @Override
  public int hashCode() {
    return Objects.hash(field, from, to);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.terms;

import java.io.IOException;
import java.util.function.Function;
import org.apache.lucene.index.FilteredTermsEnum;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.TermRangeQuery;
import org.apache.lucene.util.AttributeSource;
import org.apache.lucene.util.BytesRef;

/**
 * Matches the terms between two keys. Lucene's {@link TermRangeQuery} builds an automaton for that,
 * with up to a kilobyte for each of their bytes.
 */
public final class KeyRange extends TermFamily {
  private record Bounds(BytesRef from, BytesRef to, boolean withFrom, boolean withTo) {
    @Override
    public String toString() {
      return "a range";
    }
  }

  private final BytesRef from;
  private final BytesRef to;
  private final boolean withFrom;
  private final boolean withTo;

  /** A key that is null leaves its end open. */
  public KeyRange(String field, BytesRef from, BytesRef to, boolean withFrom, boolean withTo) {
    super(field, new Bounds(from, to, withFrom, withTo), CONSTANT_SCORE_BLENDED_REWRITE);
    this.from = from == null ? new BytesRef() : from;
    this.to = to;
    this.withFrom = withFrom || from == null;
    this.withTo = withTo;
  }

  @Override
  public boolean has(BytesRef term) {
    return term.compareTo(from) >= (withFrom ? 0 : 1) && !isBeyond(term);
  }

  /** The range in Lucene's notation, given how to print a key, which is null at an open end. */
  public String describe(Function<BytesRef, String> key) {
    return field
        + (withFrom ? ":[" : ":{")
        + key.apply(from)
        + " TO "
        + key.apply(to)
        + (withTo ? "]" : "}");
  }

  private boolean isBeyond(BytesRef term) {
    return to != null && term.compareTo(to) >= (withTo ? 1 : 0);
  }

  @Override
  protected TermsEnum getTermsEnum(Terms terms, AttributeSource attributes) throws IOException {
    return new FilteredTermsEnum(terms.iterator()) {
      {
        setInitialSeekTerm(from);
      }

      @Override
      protected AcceptStatus accept(BytesRef term) {
        if (isBeyond(term)) {
          return AcceptStatus.END;
        }
        return withFrom || !term.equals(from) ? AcceptStatus.YES : AcceptStatus.NO;
      }
    };
  }
}

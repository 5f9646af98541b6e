// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.terms;

import org.apache.lucene.search.MultiTermQuery;
import org.apache.lucene.search.QueryVisitor;
import org.apache.lucene.util.BytesRef;

/** A query for the terms of a field that pass a test. It belongs to one search. */
public abstract class TermFamily extends MultiTermQuery {
  private final Object test;

  /** The test is a value, which describes the query and tells it from others on its field. */
  TermFamily(String field, Object test, RewriteMethod rewriting) {
    super(field, rewriting);
    this.test = test;
  }

  /** Whether a term passes, as highlights ask for the words of a text. */
  public abstract boolean has(BytesRef term);

  @Override
  public final void visit(QueryVisitor visitor) {
    if (visitor.acceptField(field)) {
      visitor.visitLeaf(this);
    }
  }

  @Override
  public final String toString(String defaultField) {
    return field + ":" + test;
  }

  @Override
  public final boolean equals(Object other) {
    return other instanceof TermFamily family
        && field.equals(family.field)
        && test.equals(family.test);
  }

  @Override
  public final int hashCode() {
    return 31 * field.hashCode() + test.hashCode();
  }
}

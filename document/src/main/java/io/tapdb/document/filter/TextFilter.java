// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.text.TextFields;
import io.tapdb.document.text.TextQuery;
import io.tapdb.document.text.TextSearch;

/**
 * {@code $text}: matches documents by the words in the fields of their collection's text index.
 *
 * <p>Filters are parsed before their collection is known, so the planner {@linkplain #bind binds}
 * this one to the index before any document is tested.
 */
public final class TextFilter implements Filter {
  private final Value argument;
  private final TextQuery query;
  private final WorkMeter meter;
  private volatile TextSearch search;

  private TextFilter(Value argument, WorkMeter meter) {
    this.meter = meter;
    this.argument = argument;
    this.query = TextQuery.parse(argument);
  }

  static Filter parse(Value argument, FilterParser parser) {
    if (parser.isInElement()) {
      throw LeafOperators.bad("$text can only be applied to the top-level document");
    }
    return new TextFilter(argument, parser.meter());
  }

  /** The error for a collection without a text index. */
  public static TapdbException noIndex() {
    return new TapdbException(ErrorCode.INDEX_NOT_FOUND, "text index required for $text query");
  }

  /** Makes the filter read the fields of this index. */
  public TextSearch bind(TextFields fields) {
    TextSearch bound = new TextSearch(query, fields, meter);
    search = bound;
    return bound;
  }

  /** The query against the index to which the filter is bound. */
  public TextSearch search() {
    TextSearch bound = search;
    if (bound == null) {
      throw noIndex();
    }
    return bound;
  }

  @Override
  public boolean matches(Doc document, ArrayPosition position) {
    return search().matches(document);
  }

  @Override
  public void addDependencies(Dependencies needed) {
    needed.addWhole();
  }

  @Override
  public void describe(DocWriter into) {
    into.put("$text", argument);
  }

  @Override
  public void shape(StringBuilder into) {
    into.append("text");
  }
}

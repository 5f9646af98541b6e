// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.aggregate.OnePerValue;
import io.tapdb.document.aggregate.SeriesDemand;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.sort.SortPattern;

/**
 * The input of the planner.
 *
 * @param filter the condition
 * @param sort the sort pattern, or null for any order
 * @param skip how many documents to skip
 * @param limit maximum number of documents, 0 for all
 * @param hint the index to use, {@code {$natural: …}}, or a missing value
 * @param needed the fields of a document that are used afterwards
 * @param collation by which the filter and the sort compare strings
 * @param onePerValue which documents may be left out, or null if all are needed
 * @param ofSeries what a group needs of a time series collection, or null
 */
public record QuerySpec(
    Filter filter,
    SortPattern sort,
    long skip,
    long limit,
    Value hint,
    Dependencies needed,
    Collation collation,
    OnePerValue onePerValue,
    SeriesDemand ofSeries) {

  /** The query for one branch of the filter, which returns whole documents. */
  QuerySpec branch(Filter part, SortPattern order) {
    Dependencies whole = new Dependencies();
    whole.addAll(needed);
    whole.addWhole();
    return new QuerySpec(part, order, 0, 0, hint, whole, collation, null, null);
  }

  /** Whether the documents are only counted. */
  boolean needsNoFields() {
    return !needed.isWhole() && needed.paths().isEmpty();
  }

  /** The number of rows to find, including skipped ones, 0 for all. */
  public long wanted() {
    return limit == 0 ? 0 : limit + skip;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.aggregate.OnePerValue;
import io.tapdb.document.aggregate.Reading;
import io.tapdb.document.aggregate.SeriesDemand;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.FieldPicker;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.sort.SortPattern;
import java.util.Set;

/**
 * The input of the planner.
 *
 * @param filter the condition
 * @param sort the sort pattern, or null for any order
 * @param hint the index to use, {@code {$natural: …}}, or a missing value
 * @param needed the fields of a document that the sort or the consumer uses
 * @param shown those of them that are not only sorted by
 * @param ordering fields whose order may show in the result, even if their values are replaced
 * @param collation by which the filter and the sort compare strings
 */
public record QuerySpec(
    Filter filter,
    SortPattern sort,
    SkipLimit skipLimit,
    Value hint,
    Dependencies needed,
    Dependencies shown,
    Dependencies ordering,
    Collation collation,
    Consumer consumer) {
  /**
   * What the stages after the query let the planner do.
   *
   * @param reads the fields of a document that they use
   * @param ignoresOrder whether the documents may come in any order, not only in that of a plan
   * @param onePerValue which documents may be left out, or null if all are needed
   * @param ofSeries what a group needs of a time series collection, or null
   */
  public record Consumer(
      Dependencies reads,
      boolean ignoresOrder,
      Reading reading,
      OnePerValue onePerValue,
      SeriesDemand ofSeries) {
    /** One that hands these fields of all documents on. */
    public static Consumer of(Dependencies reads) {
      return new Consumer(reads, false, Reading.BY_CURSOR, null, null);
    }
  }

  /** The query that needs what its consumer and its sort read. */
  public QuerySpec(
      Filter filter,
      SortPattern sort,
      SkipLimit skipLimit,
      Value hint,
      Collation collation,
      Consumer consumer) {
    this(
        filter,
        sort,
        skipLimit,
        hint,
        withSort(consumer.reads(), sort),
        consumer.reads(),
        consumer.reads(),
        collation,
        consumer);
  }

  private static Dependencies withSort(Dependencies reads, SortPattern sort) {
    if (sort == null || (reads.isWhole() && !sort.readsMetadata())) {
      return reads;
    }
    Dependencies needed = new Dependencies();
    needed.addAll(reads);
    for (SortPattern.Part part : sort.parts()) {
      if (part.metadata() == null) {
        needed.add(part.path().text());
      } else {
        needed.add(part.metadata());
      }
    }
    return needed;
  }

  public OnePerValue onePerValue() {
    return consumer.onePerValue();
  }

  public SeriesDemand ofSeries() {
    return consumer.ofSeries();
  }

  QuerySpec withFilter(Filter other) {
    return other == filter
        ? this
        : new QuerySpec(other, sort, skipLimit, hint, needed, shown, ordering, collation, consumer);
  }

  /** The same if its consumer only sorts by all other fields than these. */
  public QuerySpec showing(Dependencies fields) {
    return new QuerySpec(
        filter, sort, skipLimit, hint, needed, fields, ordering, collation, consumer);
  }

  /** The same if the order of these fields may show in the result. */
  public QuerySpec keepingOrderOf(Dependencies fields) {
    Dependencies kept = fields;
    if (fields.paths().size() > FieldPicker.MAX_NAMES) {
      // no scan picks so many, so a cursor need not hold them
      kept = new Dependencies();
      kept.addWhole();
    }
    return new QuerySpec(filter, sort, skipLimit, hint, needed, shown, kept, collation, consumer);
  }

  /** The fields that a collection scan has to pick. */
  Dependencies scanned() {
    Dependencies fields = new Dependencies();
    fields.addAll(needed);
    fields.addAll(ordering);
    return fields;
  }

  /** The query for one branch of the filter. */
  QuerySpec branch(Filter part, SortPattern order, boolean whole) {
    Dependencies read = needed;
    if (whole && !needed.isWhole()) {
      read = new Dependencies();
      read.addWhole();
    }
    return new QuerySpec(
        part,
        order,
        new SkipLimit(0, wanted()),
        hint,
        withSort(read, order),
        whole ? read : shown,
        ordering,
        collation,
        Consumer.of(read));
  }

  /** Whether no limit, its own or a later one, may leave matching documents unread. */
  public boolean readsAll() {
    return skipLimit.limit() == 0 && consumer.reading() != Reading.UP_TO_LIMIT;
  }

  /** Whether no other field than this one is used afterwards. */
  boolean needsOnly(FieldPath path) {
    return needsNoFields() || needed.paths().equals(Set.of(path.text()));
  }

  /** Whether the documents are only counted. */
  boolean needsNoFields() {
    return !needed.isWhole() && needed.paths().isEmpty();
  }

  /** The number of rows to find, including skipped ones, 0 for all. */
  public long wanted() {
    return skipLimit.limit() == 0 ? 0 : skipLimit.wanted();
  }
}

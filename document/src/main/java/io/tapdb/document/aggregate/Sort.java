// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.sort.SortPattern;
import io.tapdb.document.sort.Sorter;

/**
 * {@code $sort}: sorts the rows, or returns the first few in order if a limit has been merged into
 * it.
 *
 * @param limit the limit merged into the sort, 0 for none
 */
record Sort(SortPattern pattern, long limit) implements Stage {
  static Stage parse(Value specification, PipelineContext context) {
    if (!specification.isDocument()) {
      throw new TapdbException(
          QueryErrorCode.SORT_NOT_OBJECT, "the $sort key specification must be an object");
    }
    return new Sort(SortPattern.parse(specification.doc(), context.expressions().collation()), 0);
  }

  Sort limited(long count) {
    return new Sort(pattern, limit == 0 ? count : Math.min(limit, count));
  }

  /** The same sort after it has changed places with another stage. */
  Sort rearranged() {
    return new Sort(pattern.rearranged(), limit);
  }

  boolean hasPattern(SortPattern other) {
    return Value.of(pattern.describe()).sameBytes(Value.of(other.describe()));
  }

  /** Whether the rows have the same sort keys before that stage as after it. */
  boolean isSameBefore(Stage stage) {
    // a projection of a.b drops the scalars from an array in a, which count as null in a sort
    return !pattern.readsMetadata()
        && pattern.parts().stream().allMatch(part -> stage.keeps(part.path().first()));
  }

  @Override
  public Rows apply(Rows input, StageContext context) {
    return new BlockingRows(input, context.operation()) {
      @Override
      Rows consume() {
        Sorter sorter =
            new Sorter(
                new Sorter.Settings(
                    pattern, limit, context.memoryBytes(), context.spill(), context.operation()));
        try {
          takeBatches(sorter::preselection);
          for (Doc row = pull(); row != null; row = pull()) {
            sorter.add(row);
          }
          return sorter.sorted();
        } finally {
          sorter.close();
        }
      }
    };
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    for (SortPattern.Part part : pattern.parts()) {
      if (part.metadata() == null) {
        needed.add(beforeNumber(part.path()));
      } else {
        needed.add(part.metadata());
      }
    }
    return false;
  }

  /** The path up to its first array index. */
  static String beforeNumber(FieldPath path) {
    int parts = 1;
    while (parts < path.size() && FieldPath.arrayIndex(path.part(parts)) < 0) {
      parts++;
    }
    return String.join(".", path.parts().subList(0, parts));
  }

  @Override
  public Doc describe() {
    if (limit == 0) {
      return new DocWriter().put("$sort", pattern.describe()).build();
    }
    return new DocWriter()
        .open("$sort")
        .put("sortKey", pattern.describe())
        .put("limit", limit)
        .close()
        .build();
  }
}

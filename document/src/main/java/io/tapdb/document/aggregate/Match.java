// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.batch.BatchSink;
import io.tapdb.document.batch.Selections;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.Always;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * {@code $match}: the rows that match a filter.
 *
 * @param copied the conditions of which a part, or a weaker form, has been put further ahead
 */
record Match(Filter filter, Set<Filter> copied) implements Stage {
  Match(Filter filter) {
    this(filter, Set.of());
  }

  static Stage parse(Value specification, PipelineContext context) {
    if (!specification.isDocument()) {
      throw new TapdbException(
          QueryErrorCode.MATCH_NOT_OBJECT, "the match filter must be an expression in an object");
    }
    return new Match(Filters.parseForMatch(specification.doc(), context.expressions()));
  }

  /** This filter and the next as one. */
  Match and(Match next, WorkMeter meter) {
    meter.count((long) Long.BYTES * (filter.children().size() + next.filter.children().size()));
    if (filter == Always.TRUE || next.filter == Always.TRUE) {
      return filter == Always.TRUE ? next : this;
    }
    Set<Filter> both = new HashSet<>(copied);
    both.addAll(next.copied);
    return new Match(Filters.and(List.of(filter, next.filter)), both);
  }

  @Override
  public Rows apply(Rows input, StageContext context) {
    return new PassingRows(input, context.operation()) {
      @Override
      BatchSink before(BatchSink next) {
        if (!Filters.readsBatches(filter)) {
          return null;
        }
        return next.behind(
            "$match",
            union(next.fields(), Filters.dependencies(filter).fields()),
            batch -> {
              int[] rows = filter.matching(batch);
              BatchSink.Prepared prepared = next.prepare(batch.select(rows));
              return () -> Selections.within(rows, prepared.commit());
            });
      }

      @Override
      public Doc next() {
        Doc row = pull();
        while (row != null && !filter.matches(row)) {
          row = pull();
        }
        return row;
      }
    };
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    filter.addDependencies(needed);
    return false;
  }

  @Override
  public boolean keeps(String path) {
    return true;
  }

  @Override
  public Doc describe() {
    return new DocWriter().put("$match", Filters.describe(filter)).build();
  }
}

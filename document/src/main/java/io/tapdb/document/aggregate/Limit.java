// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;

/** {@code $limit}: the first n rows. */
record Limit(long count) implements Stage {
  static Stage parse(Value specification, PipelineContext context) {
    long count = Counts.parse("$limit", specification, QueryErrorCode.LIMIT_NOT_NUMBER);
    if (count == 0) {
      throw new TapdbException(QueryErrorCode.LIMIT_NOT_POSITIVE, "the limit must be positive");
    }
    return new Limit(count);
  }

  @Override
  public Rows apply(Rows input, StageContext context) {
    return new TransformedRows(input, context.operation()) {
      private long given;

      @Override
      public Doc next() {
        return given++ < count ? pull() : null;
      }
    };
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    return false;
  }

  @Override
  public Doc describe() {
    return new DocWriter().put("$limit", count).build();
  }
}

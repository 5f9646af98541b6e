// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.Rows;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;

/** {@code $skip}: all rows except the first n. */
record Skip(long count) implements Stage {
  static Stage parse(Value specification, PipelineContext context) {
    return new Skip(Counts.parse("$skip", specification, QueryErrorCode.SKIP_NOT_NUMBER));
  }

  @Override
  public Rows apply(Rows input, StageContext context) {
    return new TransformedRows(input, context.operation()) {
      private long left = count;

      @Override
      public Doc next() {
        while (left > 0) {
          left--;
          if (pull() == null) {
            left = 0;
            return null;
          }
        }
        return pull();
      }
    };
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    return false;
  }

  @Override
  public Doc describe() {
    return new DocWriter().put("$skip", count).build();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.MemoryClaim;
import io.tapdb.document.Rows;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Variables;

/** The buckets of {@link BucketAuto}: sorts all rows, then fills one bucket after the other. */
final class AutoBucketRows extends TransformedRows {
  private final BucketAuto stage;
  private final StageContext context;
  private final Variables variables;
  private ValueSorter rows;
  private long rowsLeft;
  private int bucketsLeft;

  AutoBucketRows(BucketAuto stage, Rows input, StageContext context) {
    super(input, context.operation());
    this.stage = stage;
    this.context = context;
    this.variables = new Variables(context.operation());
    this.bucketsLeft = stage.buckets();
  }

  @Override
  public Doc next() {
    if (rows == null) {
      rows = new ValueSorter(stage.collation(), context);
      for (Doc row = pull(); row != null; row = pull()) {
        rows.add(stage.keyOf(row, variables), row);
        rowsLeft++;
      }
      rows.advance();
    }
    return rows.hasRow() ? bucket() : null;
  }

  private Doc bucket() {
    long leftAfter = rowsLeft - Math.max(1, Math.round((double) rowsLeft / bucketsLeft--));
    GroupFields.Folds folds = stage.fields().start();
    Value min = rows.value();
    try (MemoryClaim claim = new MemoryClaim(context.operation())) {
      long grown = 0;
      Value last;
      // rows with equal keys belong to the same bucket
      do {
        last = rows.value();
        grown += folds.add(rows.row(), variables);
        claim.resizeForBuffer(grown);
        rows.advance();
      } while (--rowsLeft > leftAfter || rows.isAt(last));
      Value max = rows.hasRow() ? rows.value() : last;
      return folds.document(Value.of(new DocWriter().put("min", min).put("max", max).build()));
    }
  }

  @Override
  public long heldBytes() {
    return super.heldBytes() + (rows == null ? 0 : rows.heldBytes());
  }

  @Override
  public void close() {
    if (rows != null) {
      rows.close();
    }
    super.close();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.MemoryClaim;
import io.tapdb.document.Rows;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Variables;

/** The buckets of {@link BucketAuto}: sorts all rows, then fills one bucket after the other. */
final class AutoBucketRows extends TransformedRows {
  private final BucketAuto stage;
  private final StageContext context;
  private final Variables variables;

  /** Null if boundaries are not rounded. */
  private final Granularity granularity;

  private ValueSorter rows;
  private long bucketRows;
  private Value previousMax;
  private int bucketsLeft;

  AutoBucketRows(BucketAuto stage, Rows input, StageContext context) {
    super(input, context.operation());
    this.stage = stage;
    this.context = context;
    this.variables = new Variables(context.operation());
    this.granularity = stage.granularity();
    this.bucketsLeft = stage.buckets();
  }

  @Override
  public Doc next() {
    if (rows == null) {
      rows = new ValueSorter(stage.collation(), context.sorter(0));
      long count = 0;
      for (Doc row = pull(); row != null; row = pull()) {
        rows.add(stage.keyOf(row, variables), row);
        count++;
      }
      closeInput();
      bucketRows = Math.max(1, Math.round((double) count / bucketsLeft));
      rows.advance();
    }
    Doc bucket = rows.hasRow() ? bucket() : null;
    // the sorter has passed on the first row of the next bucket
    memory().resize(rows.hasRow() ? rows.rowBytes() + previousMax.length() : 0);
    return bucket;
  }

  private Doc bucket() {
    Value min =
        granularity == null
            ? rows.value()
            : previousMax != null ? previousMax : granularity.below(rows.value());
    try (Bucket bucket = new Bucket()) {
      boolean isLast = --bucketsLeft == 0;
      for (long i = 0; rows.hasRow() && (i < bucketRows || isLast); i++) {
        bucket.take();
      }
      while (rows.isAt(bucket.last)) {
        bucket.take();
      }
      Value max =
          granularity != null ? rounded(bucket) : rows.hasRow() ? rows.value() : bucket.last;
      previousMax = max.detached();
      return bucket.folds.document(
          Value.of(new DocWriter().put("min", min).put("max", max).build()), operation());
    }
  }

  /** Extends a bucket up to the next preferred number, and returns that. */
  private Value rounded(Bucket bucket) {
    Value max = granularity.above(bucket.last);
    while (rows.hasRow() && BsonOrder.compare(rows.value(), max) < 0) {
      bucket.take();
    }
    // no preferred number is next to zero
    return rows.hasRow() && BsonOrder.equal(max, Value.of(0))
        ? granularity.below(rows.value())
        : max;
  }

  private final class Bucket implements AutoCloseable {
    private final GroupFields.Folds folds = stage.fields().start();
    private final MemoryClaim claim = new MemoryClaim(context.operation());
    private long bytes;
    private Value last;

    void take() {
      last = rows.value();
      bytes += folds.add(rows.row(), variables, operation());
      claim.resizeForBuffer(bytes);
      rows.advance();
    }

    @Override
    public void close() {
      claim.close();
    }
  }

  @Override
  public void close() {
    if (rows != null) {
      rows.close();
    }
    super.close();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bucket;

import io.tapdb.document.Operation;
import io.tapdb.document.QueryMemory;
import io.tapdb.document.Rows;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.Comparator;

/**
 * Packs measurements that follow each other into plain buckets, which MongoDB reads from version 5
 * on. Any order gives valid buckets; the order by series and time gives the fewest.
 */
public final class BucketRows implements Rows {
  /** The measurement itself; its column, minimum and maximum; and copies of these three. */
  private static final int COPIES = 10;

  /** The objects for the extremes of a field. */
  private static final int VALUE_BYTES = 200;

  private final Rows measurements;
  private final BucketLayout layout;
  private final Comparator<Value> order;
  private final Operation operation;
  private final QueryMemory.Part memory;
  private int buckets;

  /** The measurement that the last bucket did not admit; null at the end. */
  private Doc waiting;

  /** The order is that of the collection's collation. */
  public BucketRows(
      Rows measurements, BucketLayout layout, Comparator<Value> order, Operation operation) {
    this.measurements = measurements;
    this.layout = layout;
    this.order = order;
    this.operation = operation;
    this.memory = operation.queryMemory().part("a time series bucket");
  }

  @Override
  public Doc next() {
    if (buckets == 0) {
      advance();
    }
    if (waiting == null) {
      return null;
    }
    OpenBucket bucket = new OpenBucket(layout, order, waiting);
    do {
      operation.meter().count(waiting.length());
      memory.add(
          (long) COPIES * waiting.length() + VALUE_BYTES * Extremes.countIn(Value.of(waiting)));
      bucket.add(waiting);
      advance();
    } while (waiting != null && bucket.admits(waiting));
    Doc closed = bucket.close(buckets++);
    memory.resize(waiting == null ? 0 : waiting.length());
    return closed;
  }

  private void advance() {
    Doc next = measurements.next();
    waiting = next == null ? null : next.detached();
  }

  @Override
  public void close() {
    memory.close();
    measurements.close();
  }
}

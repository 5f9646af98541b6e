// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.expression.Dependencies;
import io.tapdb.engine.plan.CollectionScan;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.Row;
import io.tapdb.engine.plan.ScanContext;
import io.tapdb.engine.plan.Stage;
import io.tapdb.invariant.io.LargeBuffers;
import java.util.Arrays;

/**
 * The records for a write of many documents, in chunks.
 *
 * <p>Records found through an index, or in the order of time series, are all collected before the
 * first is changed, so that a document which the write moves within the index is not changed twice.
 * A collection scan can continue between chunks, since records keep their positions; it ends at the
 * record that was the last one at the beginning. If an index finds too many records to collect, a
 * collection scan is used instead.
 */
public final class RecordIds implements AutoCloseable {
  private static final int MAX_COLLECTED = 4_000_000;

  private final ParsedQuery query;
  private final ScanContext context;
  private final long lastRecordId;
  private Stage scan;
  private long[] collected = {};
  private int count;
  private int at;
  private boolean scannedAll;

  private RecordIds(ParsedQuery query, ScanContext context, long lastRecordId) {
    this.query = query;
    this.context = context;
    this.lastRecordId = lastRecordId;
  }

  static RecordIds none() {
    return new RecordIds(null, null, 0);
  }

  static RecordIds of(PlanNode plan, ParsedQuery query, ScanContext context, long lastRecordId) {
    RecordIds ids = new RecordIds(query, context, lastRecordId);
    if (plan instanceof CollectionScan all) {
      ids.scan = all.returning(new Dependencies()).open(context);
    } else if (!ids.collect(plan)) {
      context.endWatch();
      ids.scan =
          new CollectionScan(context.collection(), query.filter(), false)
              .returning(new Dependencies())
              .open(context);
      ids.count = 0;
    }
    return ids;
  }

  private boolean collect(PlanNode plan) {
    Row row = new Row();
    try (Stage stage = plan.open(context)) {
      while (CostlyQueryReporter.nextOrReport(query, stage, row, context.operation())) {
        if (count == MAX_COLLECTED) {
          return false;
        }
        if (count == collected.length) {
          int length = Math.max(64, count * 2);
          context.hold((long) Long.BYTES * (length - count));
          collected = LargeBuffers.copyOf(collected, length);
        }
        collected[count++] = row.recordId;
      }
      CostlyQueryReporter.report(query, stage, context.operation());
    }
    context.detach();
    return true;
  }

  /** The next records, at most that many; an empty array after the last one. */
  public long[] next(int max) {
    if (readsOn()) {
      return nextOfScan(max);
    }
    long[] chunk = Arrays.copyOfRange(collected, at, Math.min(count, at + max));
    at += chunk.length;
    return chunk;
  }

  private long[] nextOfScan(int max) {
    long[] chunk = new long[max];
    int found = 0;
    Row row = new Row();
    while (found < max && CostlyQueryReporter.nextOrReport(query, scan, row, context.operation())) {
      if (row.recordId <= lastRecordId) {
        chunk[found++] = row.recordId;
      } else if (!context.collection().isClustered()) {
        // in the order of records, only newer ones follow
        break;
      }
    }
    CostlyQueryReporter.report(query, scan, context.operation());
    scan.detach();
    context.detach();
    scannedAll = found < max;
    return Arrays.copyOf(chunk, found);
  }

  /** Whether {@link #next} still has to read the collection. */
  public boolean readsOn() {
    return scan != null && !scannedAll;
  }

  @Override
  public void close() {
    if (scan != null) {
      scan.close();
    }
    if (context != null) {
      context.close();
    }
  }
}

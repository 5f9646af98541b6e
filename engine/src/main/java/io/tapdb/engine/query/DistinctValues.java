// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.MemoryClaim;
import io.tapdb.document.Operation;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.aggregate.PathValues;
import io.tapdb.document.batch.BatchSink;
import io.tapdb.document.batch.Distinct;
import io.tapdb.document.batch.Selections;
import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Distinct values in ascending order, as many as fit into one reply. */
final class DistinctValues implements AutoCloseable {
  private static final int MAX_BYTES = 16 << 20;

  /** The memory of a value in the map, besides its bytes and those of its key. */
  private static final int OVERHEAD = 112;

  private final Map<byte[], Value> values = new TreeMap<>(Arrays::compareUnsigned);
  private final MemoryClaim claim;
  private long keyBytes;
  private long arrayBytes;
  private final Collation collation;

  DistinctValues(Collation collation, Operation operation) {
    this.claim = new MemoryClaim(operation);
    this.collation = collation.metered(operation.meter());
  }

  void add(Value value) {
    byte[] key = collation.keyOf(value);
    values.computeIfAbsent(key, absent -> admit(key, value));
  }

  /** Takes the values that batches have at a path. */
  BatchSink sink(FieldPath path) {
    return BatchSink.of(
        List.of("distinct"),
        Set.of(path.first()),
        batch -> {
          ValueVector all = batch.values(path);
          if (all == null) {
            return () -> Selections.all(batch.size());
          }
          int[] rows = Distinct.of(batch.size(), all).firstRows();
          return () -> {
            for (int row : rows) {
              batch.work().meter().step();
              PathValues.elements(all.value(row), this::add);
            }
            return Selections.none();
          };
        });
  }

  private Value admit(byte[] key, Value value) {
    // the type, the position as a name, and its end
    arrayBytes += value.length() + 2 + Integer.toString(values.size()).length();
    if (arrayBytes > MAX_BYTES) {
      throw new TapdbException(QueryErrorCode.DISTINCT_TOO_BIG, "distinct too big, 16mb cap");
    }
    keyBytes += key.length + OVERHEAD;
    claim.resize(keyBytes + 2 * arrayBytes);
    return value.detached();
  }

  Value toArray() {
    DocWriter array = DocWriter.array((int) arrayBytes + Long.BYTES, 0);
    values.values().forEach(array::add);
    return array.buildArray();
  }

  @Override
  public void close() {
    claim.close();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.MemoryClaim;
import io.tapdb.document.Operation;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;

/** Distinct values, as many as fit into one reply. */
final class DistinctValues implements AutoCloseable {
  private static final int MAX_BYTES = 16 << 20;

  /** The memory of a value in the set, besides its key. */
  private static final int OVERHEAD = 56;

  private final Set<byte[]> seen = new TreeSet<>(Arrays::compareUnsigned);
  private final MemoryClaim claim;
  private long keyBytes;
  private final DocWriter values = DocWriter.array();

  private final Collation collation;

  DistinctValues(Collation collation, Operation operation) {
    this.claim = new MemoryClaim(operation);
    this.collation = collation.metered(operation.meter());
  }

  void add(Value value) {
    byte[] key = collation.keyOf(value);
    if (seen.add(key)) {
      if (values.size() + value.length() > MAX_BYTES) {
        throw new TapdbException(QueryErrorCode.DISTINCT_TOO_BIG, "distinct too big, 16mb cap");
      }
      keyBytes += key.length + OVERHEAD;
      claim.resize(keyBytes + 2L * (values.size() + value.length()));
      values.add(value);
    }
  }

  Value toArray() {
    return values.buildArray();
  }

  @Override
  public void close() {
    claim.close();
  }
}

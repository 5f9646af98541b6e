// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;

/** Distinct values, as many as fit into one reply. */
final class DistinctValues {
  private static final int MAX_BYTES = 16 << 20;

  private final Set<ByteBuffer> seen = new HashSet<>();
  private final DocWriter values = DocWriter.array();

  private final Collation collation;

  DistinctValues(Collation collation) {
    this.collation = collation;
  }

  void add(Value value) {
    if (seen.add(ByteBuffer.wrap(collation.keyOf(value)))) {
      if (values.size() + value.length() > MAX_BYTES) {
        throw new TapdbException(QueryErrorCode.DISTINCT_TOO_BIG, "distinct too big, 16mb cap");
      }
      values.add(value);
    }
  }

  Value toArray() {
    return values.buildArray();
  }
}

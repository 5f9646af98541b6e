// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bucket;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;

/**
 * What the options of a time series collection demand of its buckets.
 *
 * @param metaField null if there is none
 * @param roundingSeconds a bucket begins at a multiple of these
 * @param spanSeconds its times are less than these after its beginning
 */
public record BucketLayout(
    String timeField, String metaField, int roundingSeconds, int spanSeconds) {
  Value metaOf(Doc measurement) {
    return metaField == null ? Value.MISSING : measurement.get(metaField);
  }

  long timeOf(Doc measurement) {
    Value time = measurement.get(timeField);
    if (time.type() != BsonTypes.DATE) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "a measurement needs a date in '" + timeField + "'");
    }
    return time.int64();
  }

  /** The very first dates have no multiple before them. */
  long startFor(long time) {
    return Math.min(time, time - Math.floorMod(time, roundingSeconds * 1000L));
  }

  boolean spans(long start, long time) {
    return time >= start && Long.compareUnsigned(time - start, spanSeconds * 1000L) < 0;
  }
}

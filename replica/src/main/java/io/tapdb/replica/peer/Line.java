// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.peer;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;

/**
 * The network between this node and another, as the connections that this node has opened see it.
 *
 * @param roundTripNanos of a small message on an empty line
 * @param bytesPerSecond what has arrived in the last seconds
 * @param busy the share of those seconds in which a message was on its way here, from 0 to 1
 * @param bytesIn all messages that have arrived, compressed as they were
 * @param bytesOut all that was sent
 * @param bytesSaved what compression has kept off the line to here
 */
public record Line(
    long roundTripNanos,
    long bytesPerSecond,
    double busy,
    long bytesIn,
    long bytesOut,
    long bytesSaved) {
  /** As the replies of commands show it. */
  public Doc toDoc() {
    return new DocWriter()
        .put("roundTripMillis", Math.round(roundTripNanos / 1e4) / 100.0)
        .put("bytesPerSecond", bytesPerSecond)
        .put("busyPercent", (int) Math.round(100 * busy))
        .put("bytesIn", bytesIn)
        .put("bytesOut", bytesOut)
        .put("bytesSaved", bytesSaved)
        .build();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import io.tapdb.backup.source.BackupRequests;

/**
 * Decides how much of the oplog to ask for. Each request needs the end of the batch before it, so
 * the line is empty for one round trip in each; a batch that takes many round trips makes up for
 * it.
 */
final class BatchSize {
  private static final int ROUND_TRIPS = 12;

  private BatchSize() {}

  /** The size of the batch after one of that many bytes. */
  static int after(int bytes, long tookNanos, long roundTripNanos) {
    double wanted = (double) bytes * ROUND_TRIPS * roundTripNanos / Math.max(1, tookNanos);
    return Math.clamp((long) wanted, BackupRequests.BATCH_BYTES, BackupRequests.MAX_BATCH_BYTES);
  }
}

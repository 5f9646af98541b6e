// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.sort.Sorter;
import io.tapdb.document.sort.Spill;
import java.util.random.RandomGenerator;

/**
 * The context in which a pipeline runs.
 *
 * @param operation checked for interrupts
 * @param memoryBytes the memory limit of one stage
 * @param spill where to write rows that exceed the limit, or null when disk use is not allowed
 * @param random the source of {@code $sample}
 * @param collections the collections that stages such as {@code $lookup} read
 */
public record StageContext(
    Operation operation,
    long memoryBytes,
    Spill spill,
    RandomGenerator random,
    CollectionReader collections) {
  /** The default memory limit of one stage. */
  public static final long DEFAULT_MEMORY_BYTES = 100L << 20;

  /** A sorter for rows that bring their keys; the limit is the number wanted, 0 for all. */
  Sorter sorter(long limit) {
    return new Sorter(new Sorter.Settings(null, limit, memoryBytes, spill, operation));
  }

  /** The same for a stage that has used up its memory for something else. */
  Sorter smallSorter() {
    return new Sorter(new Sorter.Settings(null, 0, memoryBytes / 4, spill, operation));
  }

  /** The limit of a stage that cannot spill, and fails beyond it. */
  long unspillableBytes() {
    return Math.max(memoryBytes, 4 * Math.min(memoryBytes, DEFAULT_MEMORY_BYTES / 4));
  }

  /** The error of a stage that exceeds its memory limit and may not use the disk. */
  TapdbException memoryLimitExceeded(String stage) {
    return new TapdbException(
        ErrorCode.QUERY_EXCEEDED_MEMORY_LIMIT_NO_DISK_USE_ALLOWED,
        "Exceeded memory limit for "
            + stage
            + " of "
            + memoryBytes
            + " bytes, but didn't allow external sort. Pass allowDiskUse:true to opt in.");
  }
}

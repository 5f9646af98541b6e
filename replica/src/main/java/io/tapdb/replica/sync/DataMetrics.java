// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import java.util.concurrent.atomic.LongAdder;

/** Replication counters since the process started. */
public final class DataMetrics {
  /** The maximum number of bytes that a source has sent and this member has not appended yet. */
  public static final long MAX_WAITING = 32L << 20;

  /** Fetching pauses while this many bytes of entries wait to be applied. */
  public static final long MAX_UNAPPLIED = 256L << 20;

  /** Entries received from a sync source. */
  public final LongAdder entriesReceived = new LongAdder();

  public final LongAdder bytesReceived = new LongAdder();
  public final LongAdder batchesReceived = new LongAdder();
  public final LongAdder emptyBatchesReceived = new LongAdder();

  /** Streams opened to a sync source. */
  public final LongAdder readersCreated = new LongAdder();

  public final LongAdder reportsSent = new LongAdder();
  public final LongAdder batchesSent = new LongAdder();
  public final LongAdder entriesApplied = new LongAdder();
  public final LongAdder batchesApplied = new LongAdder();
  public final LongAdder applyNanos = new LongAdder();

  /** Entries received from a sync source and appended to the oplog. */
  public final LongAdder entriesWritten = new LongAdder();

  public final LongAdder batchesWritten = new LongAdder();
  public final LongAdder writeNanos = new LongAdder();

  /** Bytes of entries in batches that were applied. */
  public final LongAdder bytesApplied = new LongAdder();

  /** Entries that were received but not appended yet, because the oplog has no room. */
  public final LongAdder entriesWaiting = new LongAdder();

  public final LongAdder bytesWaiting = new LongAdder();

  /** Entries in the oplog that have not been applied. */
  public final LongAdder entriesUnapplied = new LongAdder();

  public final LongAdder bytesUnapplied = new LongAdder();

  /** Entries that this member wrote as primary; a large one counts as several. */
  public final LongAdder workWritten = new LongAdder();

  /** Entries of other members that were applied here, by type of operation. */
  public final LongAdder insertsApplied = new LongAdder();

  public final LongAdder updatesApplied = new LongAdder();
  public final LongAdder deletesApplied = new LongAdder();
  public final LongAdder commandsApplied = new LongAdder();

  /** How often this member has become readable. */
  public final LongAdder becameSecondary = new LongAdder();

  public final TermStart newestTerm = new TermStart();
  public final SilentSource silentSource = new SilentSource();

  /**
   * Entries applied after the last initial sync installed its copy, until this member had caught up
   * with its source. Written by one thread.
   */
  public volatile long appliedBehindCopy;

  public final LongAdder sourceSelections = new LongAdder();
  public final LongAdder choseSameSource = new LongAdder();
  public final LongAdder choseOtherSource = new LongAdder();
  public final LongAdder foundNoSource = new LongAdder();
}

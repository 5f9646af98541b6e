// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.io;

import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.lucene.index.ConcurrentMergeScheduler;
import org.apache.lucene.index.MergePolicy;
import org.apache.lucene.index.MergeScheduler;

/**
 * Merges the segments of one writer on threads that end with their merges. All writers of a node
 * take turns. Small merges have turns of their own, so that segments do not pile up during a long
 * one.
 */
final class SharedMerges extends ConcurrentMergeScheduler {
  private static final int SMALL_DOCUMENTS = 10_000;
  private static final long SMALL_BYTES = 16 << 20;
  private static final int THREADS = 3;
  private static final long CHECK_MILLIS = 50;

  private final Semaphore small;
  private final Semaphore large;

  private SharedMerges(Semaphore small, Semaphore large) {
    this.small = small;
    this.large = large;
  }

  static MergeScheduler of(Semaphore small, Semaphore large) {
    SharedMerges merges = new SharedMerges(small, large);
    merges.setMaxMergesAndThreads(THREADS, THREADS);
    merges.disableAutoIOThrottle();
    return merges;
  }

  /** The indexer serves all indexes, so it never waits: the next free thread takes the merge. */
  @Override
  protected synchronized boolean maybeStall(MergeSource source) {
    return mergeThreadCount() < THREADS;
  }

  @Override
  public Executor getIntraMergeExecutor(MergePolicy.OneMerge merge) {
    return Runnable::run;
  }

  @Override
  protected void doMerge(MergeSource source, MergePolicy.OneMerge merge) throws IOException {
    boolean isSmall =
        merge.totalNumDocs() <= SMALL_DOCUMENTS && merge.estimatedMergeBytes <= SMALL_BYTES;
    Semaphore turns = isSmall ? small : large;
    boolean hasTurn = false;
    try {
      while (!hasTurn && !merge.isAborted()) {
        hasTurn = turns.tryAcquire(CHECK_MILLIS, TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException ending) {
      merge.setAborted();
    }
    try {
      // an aborted one ends at once
      source.merge(merge);
    } catch (OutOfMemoryError full) {
      throw new IOException(full);
    } finally {
      if (hasTurn) {
        turns.release();
      }
    }
  }

  /** A failed merge closes its writer, where the indexer finds the cause. */
  @Override
  protected void handleMergeException(Throwable failure) {}
}

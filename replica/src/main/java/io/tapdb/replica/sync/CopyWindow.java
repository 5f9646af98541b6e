// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import java.util.Collection;

/**
 * Decides how many bytes of a copy are requested at a time: enough to fill the line, but not its
 * queue, in which the entries of majority writes would wait too.
 *
 * <p>It judges round by round, by the fastest answer, which shows a standing queue and ignores
 * pauses (Nichols and Jacobson, "Controlling Queue Delay", 2012). A delay that stays when the
 * window shrinks is not its own, and is accepted for a while.
 */
final class CopyWindow {
  private static final long MILLI = 1_000_000;
  private static final long DISTANT_NANOS = 2 * MILLI;

  /** Near members have a fast line, on which large chunks save more than a short queue does. */
  private static final int NEAR_CHUNKS = 4;

  private static final long NEAR_QUEUE_NANOS = 50 * MILLI;

  /** A chunk enters the line at once, so it has to be a small part of what the line holds. */
  private static final int DISTANT_CHUNKS = 16;

  private static final int QUEUES_IN_A_TRIP = 5;
  private static final long LEAST_QUEUE_NANOS = 3 * MILLI;
  private static final int MOST_CHUNKS = 2 * DISTANT_CHUNKS;
  private static final int LEAST_CHUNK_BYTES = 16 << 10;
  private static final long FIRST_BYTES = 1 << 20;
  private static final double FIRST_GROWTH = 1.0 / 16;

  /** A window has to shrink to this share before the answers show whether that helps. */
  private static final double TELLING_SHARE = 0.7;

  private static final int ROUNDS_OF_FOREIGN_DELAY = 32;

  /** Either end holds the chunks in flight, which may take this fraction of the heap. */
  private static final int HEAP_SHARE = 16;

  private final int leastChunkBytes;
  private final int mostChunkBytes;
  private final long mostBytes;
  private final long tripNanos;
  private final int chunks;
  private long bytes;

  /** What an answer takes without a queue of this copy. */
  private long baseNanos;

  private int roundsOfBase;
  private double growth = FIRST_GROWTH;

  /** The window before it began to shrink, and the fastest answer with it; else 0. */
  private long formerBytes;

  private long formerNanos;
  private boolean isWarm;
  private boolean isResized;
  private long roundBegunNanos;
  private int answers;
  private long fastestNanos = Long.MAX_VALUE;

  /**
   * The window of a copy that begins.
   *
   * @param tripNanos the round trip of the empty line; 0 if it is not known
   */
  CopyWindow(long heapBytes, int mostChunkBytes, long tripNanos) {
    this.mostChunkBytes = mostChunkBytes;
    this.leastChunkBytes = Math.min(LEAST_CHUNK_BYTES, mostChunkBytes);
    this.tripNanos = tripNanos;
    this.baseNanos = tripNanos;
    this.chunks = tripNanos < DISTANT_NANOS ? NEAR_CHUNKS : DISTANT_CHUNKS;
    long few = (long) NEAR_CHUNKS * mostChunkBytes;
    this.mostBytes =
        Math.clamp(heapBytes / HEAP_SHARE, few, (long) DISTANT_CHUNKS * mostChunkBytes);
    this.bytes = Math.min(FIRST_BYTES, few);
  }

  /** The size of the next chunk. */
  int chunkBytes() {
    long even = bytes / chunks / leastChunkBytes * leastChunkBytes;
    return Math.clamp(even, leastChunkBytes, mostChunkBytes);
  }

  /** Whether another chunk may be requested beside these. */
  boolean hasRoom(Collection<ChunkQueue.Chunk> asked) {
    long inFlight = asked.stream().mapToLong(ChunkQueue.Chunk::bytes).sum();
    return asked.size() < MOST_CHUNKS && inFlight + chunkBytes() <= bytes;
  }

  /** Notes a chunk that was requested at that time. */
  void arrived(long askedNanos, long nowNanos) {
    if (isResized) {
      // chunks that were requested with the change have not met its queue yet
      isResized = false;
      roundBegunNanos = nowNanos;
    }
    if (isWarm && askedNanos - roundBegunNanos < 0) {
      return;
    }
    fastestNanos = Math.min(fastestNanos, nowNanos - askedNanos);
    if (++answers >= Math.min(chunks, bytes / chunkBytes())) {
      // in the first round, TCP is still finding its own window
      if (isWarm) {
        judge();
      }
      isWarm = true;
      isResized = true;
      answers = 0;
      fastestNanos = Long.MAX_VALUE;
    }
  }

  private void judge() {
    baseNanos = ++roundsOfBase > ROUNDS_OF_FOREIGN_DELAY ? tripNanos : baseNanos;
    baseNanos = Math.min(baseNanos, fastestNanos);
    long queueNanos =
        chunks == NEAR_CHUNKS
            ? NEAR_QUEUE_NANOS
            : Math.max(LEAST_QUEUE_NANOS, baseNanos / QUEUES_IN_A_TRIP);
    boolean hasShrunk = bytes <= formerBytes * TELLING_SHARE;
    if (fastestNanos - baseNanos <= queueNanos) {
      resize(bytes * (1 + growth));
      growth = Math.min(1, 2 * growth);
      formerBytes = 0;
    } else if (hasShrunk ? !hasHelped() : bytes == leastBytes()) {
      baseNanos = fastestNanos;
      roundsOfBase = 0;
      bytes = hasShrunk ? formerBytes : bytes;
      formerBytes = 0;
    } else {
      if (hasShrunk || formerBytes == 0) {
        formerBytes = bytes;
        formerNanos = fastestNanos;
      }
      resize(bytes * Math.max(0.25, (baseNanos + queueNanos / 2.0) / fastestNanos));
      growth = FIRST_GROWTH;
    }
  }

  private long leastBytes() {
    return (long) NEAR_CHUNKS * leastChunkBytes;
  }

  /** Whether the answers have gained half of the time that the smaller window should save. */
  private boolean hasHelped() {
    return fastestNanos < formerNanos * (1 + (double) bytes / formerBytes) / 2;
  }

  private void resize(double wanted) {
    bytes = Math.clamp(Math.round(wanted), leastBytes(), mostBytes);
  }
}

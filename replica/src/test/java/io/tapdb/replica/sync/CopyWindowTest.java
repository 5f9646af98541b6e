// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Goal: a copy fills its line and not the line's queue. Method: a model of a line with a rate. */
class CopyWindowTest {
  private static final int CHUNK = 2 << 20;
  private static final long HEAP = 1L << 30;
  private static final long MILLI = 1_000_000;

  /**
   * How a copy has gone.
   *
   * @param share of the line's rate
   * @param queueNanos the median of what a small message would have waited
   */
  private record Outcome(double share, long queueNanos, long mostInFlight, int lastChunkBytes) {}

  private record Asked(long atNanos, long arrivesNanos) {}

  /** Copies for a minute; the source needs {@code source} for each answer, beside the others. */
  private static Outcome copy(long heap, long trip, long bytesPerSecond, LongSupplier source) {
    CopyWindow window = new CopyWindow(heap, CHUNK, trip);
    Deque<ChunkQueue.Chunk> chunks = new ArrayDeque<>();
    Deque<Asked> times = new ArrayDeque<>();
    List<Long> queues = new ArrayList<>();
    long now = 0;
    long lineFree = 0;
    long copied = 0;
    long most = 0;
    while (now < 60_000 * MILLI) {
      while (window.hasRoom(chunks)) {
        chunks.add(new ChunkQueue.Chunk("f", 0, window.chunkBytes()));
        long ready = now + trip / 2 + source.getAsLong();
        queues.add(Math.max(0, lineFree - ready));
        lineFree = Math.max(lineFree, ready) + window.chunkBytes() * 1000L * MILLI / bytesPerSecond;
        times.add(new Asked(now, lineFree + trip / 2));
      }
      most = Math.max(most, chunks.stream().mapToLong(ChunkQueue.Chunk::bytes).sum());
      Asked first = times.remove();
      now = first.arrivesNanos();
      copied += chunks.remove().bytes();
      window.arrived(first.atNanos(), now);
    }
    queues.sort(null);
    double share = copied * 1e9 / now / bytesPerSecond;
    return new Outcome(share, queues.get(queues.size() / 2), most, window.chunkBytes());
  }

  @ParameterizedTest
  @CsvSource({"30, 50", "30, 200", "80, 200", "80, 1000", "250, 100", "10, 1000"})
  void aDistantSourceFillsTheLineButNotItsQueue(long tripMillis, long megabits) {
    Outcome copy = copy(HEAP, tripMillis * MILLI, megabits * 125_000, () -> MILLI / 5);
    assertThat(copy.share()).isGreaterThan(0.9);
    assertThat(copy.queueNanos()).isLessThan(tripMillis * MILLI / 3);
  }

  @Test
  void aDelayThatIsNotItsOwnDoesNotStarveIt() {
    assertThat(copy(HEAP, 30 * MILLI, 25_000_000, () -> 100 * MILLI).share()).isGreaterThan(0.8);
  }

  @Test
  void pausesOfTheSourceAreNotTakenForAQueue() {
    SplittableRandom random = new SplittableRandom(1);
    LongSupplier pausing = () -> random.nextInt(20) == 0 ? random.nextLong(20 * MILLI) : 0;
    assertThat(copy(HEAP, 30 * MILLI, 25_000_000, pausing).share()).isGreaterThan(0.8);
  }

  @Test
  void aNearSourceGetsTheLargestChunksUnlessItsLineIsNarrow() {
    assertThat(copy(HEAP, 0, 300_000_000, () -> MILLI).lastChunkBytes()).isEqualTo(CHUNK);
    Outcome narrow = copy(HEAP, 0, 187_500, () -> MILLI);
    assertThat(narrow.share()).isGreaterThan(0.95);
    assertThat(narrow.lastChunkBytes()).isEqualTo(16 << 10);
  }

  @Test
  void theHeapAndAMaximumBoundIt() {
    long rate = 1_000_000_000;
    assertThat(copy(HEAP, 500 * MILLI, rate, () -> 0).mostInFlight()).isEqualTo(16L * CHUNK);
    assertThat(copy(HEAP / 4, 500 * MILLI, rate, () -> 0).mostInFlight()).isEqualTo(8L * CHUNK);
  }
}

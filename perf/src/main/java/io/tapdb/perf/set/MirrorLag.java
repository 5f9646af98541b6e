// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.driver.TapCollection;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.bson.Document;

/**
 * Watches a collection that only grows, and its mirror. The lag is the time since the origin had
 * more documents than the mirror has now.
 */
final class MirrorLag implements AutoCloseable {
  private static final long LOOK_MILLIS = 50;

  private record Size(long nanos, long documents) {}

  private final TapCollection<Document> origin;
  private final TapCollection<Document> mirror;
  private final Deque<Size> unreached = new ArrayDeque<>();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final Future<?> looking;
  private volatile long longestNanos;

  /** Begins to watch. */
  MirrorLag(TapCollection<Document> origin, TapCollection<Document> mirror) {
    this.origin = origin;
    this.mirror = mirror;
    this.looking = timer.scheduleWithFixedDelay(this::look, 0, LOOK_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void look() {
    long documents = origin.estimatedDocumentCount();
    long now = System.nanoTime();
    unreached.add(new Size(now, documents));
    long mirrored = mirror.estimatedDocumentCount();
    unreached.removeIf(size -> size.documents() <= mirrored);
    if (!unreached.isEmpty()) {
      longestNanos = Math.max(longestNanos, now - unreached.getFirst().nanos());
    }
  }

  double longestSeconds() {
    if (looking.isDone()) {
      throw new IllegalStateException("the lag was not measured", looking.exceptionNow());
    }
    return longestNanos / 1e9;
  }

  @Override
  public void close() {
    timer.close();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Creates the timestamps that writes put into documents: the second of the clock and a counter.
 * Each is greater than the last, even if the clock goes back. Thread-safe.
 */
public final class Timestamps implements LongSupplier {
  private final InstantSource clock;
  private final AtomicLong last = new AtomicLong();

  public Timestamps(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public long getAsLong() {
    long second = (clock.millis() / 1000) << 32;
    return last.updateAndGet(
        before -> (Long.compareUnsigned(second, before) > 0 ? second : before) + 1);
  }
}

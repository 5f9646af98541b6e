// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.stream;

import io.tapdb.harness.stream.StreamReaders;
import io.tapdb.perf.transaction.Work;
import java.time.Duration;
import java.util.function.Supplier;

/** Work while change streams are open. */
final class NextToStreams implements Work {
  private final Work work;
  private final Supplier<StreamReaders> open;
  private StreamReaders readers;

  /**
   * Work that runs while streams are open.
   *
   * @param open opens them, before each interval
   */
  NextToStreams(Work work, Supplier<StreamReaders> open) {
    this.work = work;
    this.open = open;
  }

  @Override
  public void begin() {
    readers = open.get();
  }

  @Override
  public void end() {
    readers.check();
    readers.close();
  }

  @Override
  public void run() throws Exception {
    work.run();
  }

  @Override
  public Duration cpuTime() {
    return work.cpuTime();
  }
}

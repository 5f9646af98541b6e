// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * Whether the processors have had time to spare. The JVM measures from one question to the next,
 * whoever asks, so questions in quick succession share an answer.
 */
final class ProcessorLoad {
  /** Below this share of their time, processors count as idle. */
  private static final double BUSY = 0.75;

  private static final long ANSWER_NANOS = 50_000_000;

  private static long askedNanos = System.nanoTime() - ANSWER_NANOS;
  private static boolean wereIdle;

  private ProcessorLoad() {}

  /** Where the system does not tell, the load is negative, which counts as idle. */
  static synchronized boolean wereIdle() {
    long now = System.nanoTime();
    if (now - askedNanos >= ANSWER_NANOS) {
      askedNanos = now;
      wereIdle =
          ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getCpuLoad() < BUSY;
    }
    return wereIdle;
  }
}

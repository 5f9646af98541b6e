// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import java.lang.management.ManagementFactory;

/** The memory of the machine, and a node's default share of it. */
public final class MachineMemory {
  /** Sized so that a machine runs three members of a set with room to spare. */
  private static final int SHARE_OF_MEMORY_ENGINE = 8;

  private static final long MIN = 64L << 20;

  private MachineMemory() {}

  static long totalBytes() {
    return ManagementFactory.getOperatingSystemMXBean()
            instanceof com.sun.management.OperatingSystemMXBean system
        ? system.getTotalMemorySize()
        : Runtime.getRuntime().maxMemory() * 12;
  }

  /** Default off-heap memory of the memory engine. */
  static long memoryEngineBytes() {
    return Math.max(MIN, totalBytes() / SHARE_OF_MEMORY_ENGINE);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import com.sun.management.UnixOperatingSystemMXBean;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.oplog.OplogSettings;
import java.lang.management.ManagementFactory;

/**
 * Divides the limit of open files between stores and connections. Connections get what the stores
 * leave, so clients may be refused but never keep a node from writing.
 *
 * @param max the operating system's limit, sockets included
 */
record OpenFiles(long max) {
  /** A minimum, so that a node can always be inspected. */
  private static final int MIN_CONNECTIONS = 32;

  /** The operating system's limit; unlimited if it does not report one. */
  static OpenFiles ofProcess() {
    return new OpenFiles(
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
            ? unix.getMaxFileDescriptorCount()
            : Long.MAX_VALUE);
  }

  /**
   * The number of connections that fit next to the stores. A fifth of all files stays free for
   * other members, metrics and the process itself.
   *
   * @param wanted the number that fits into memory
   */
  int connections(int wanted, OplogSettings oplog) {
    long segments = (oplog.maxBytes() + oplog.reserveBytes()) / oplog.segmentBytes() + 1;
    long left = max / 5 * 4 - StoreSettings.openFiles(max) - segments;
    return (int) Math.min(wanted, Math.max(left, MIN_CONNECTIONS));
  }

  /** The additional connections reserved for other members. */
  int memberConnections() {
    return Math.clamp(max / 20, 8, 128);
  }
}

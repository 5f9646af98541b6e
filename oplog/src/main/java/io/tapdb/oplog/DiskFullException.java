// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import java.io.IOException;
import java.util.List;

/**
 * There is no room for a write, because the disk is full or the system refuses resources. Nothing
 * is damaged, and the write can be retried once there is room.
 */
public final class DiskFullException extends IOException {
  private static final long serialVersionUID = 1L;

  /**
   * What the C library says for ENOSPC, EDQUOT, EMFILE, ENFILE and EROFS. Neither the JDK nor
   * RocksDB passes on the error numbers; the launcher makes sure that the messages are in English.
   */
  private static final List<String> REFUSALS =
      List.of("No space left on", "quota exceeded", DiskErrors.FILE_LIMIT, "Read-only file system");

  public DiskFullException(String message) {
    super(message);
  }

  /**
   * Whether a failed write with this message lacked space or resources, rather than hitting a
   * broken disk.
   */
  public static boolean isReportedBy(String message) {
    return message != null && REFUSALS.stream().anyMatch(message::contains);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import java.util.List;

/** Tells the errors of a disk from those of the process, such as too many open files. */
public final class DiskErrors {
  /** What the C library says for EIO, and for the two errors of a damaged file system. */
  private static final List<String> OF_MEDIUM =
      List.of("Input/output error", "Structure needs cleaning", "Bad message");

  private DiskErrors() {}

  /** Whether a read has failed because the disk does not deliver what was written. */
  public static boolean isOfMedium(Exception failure) {
    return isOfMedium(String.valueOf(failure.getMessage()));
  }

  /** The same for the text of an error. */
  public static boolean isOfMedium(String message) {
    return OF_MEDIUM.stream().anyMatch(message::contains);
  }
}

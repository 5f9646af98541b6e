// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Tells the errors of a disk from those of the process, such as too many open files. */
public final class DiskErrors {
  /** What the C library says for EIO, and for the two errors of a damaged file system. */
  private static final List<String> OF_MEDIUM =
      List.of("Input/output error", "Structure needs cleaning", "Bad message");

  /** What it says for EMFILE, and begins with for ENFILE. */
  static final String FILE_LIMIT = "Too many open files";

  private static final int MAX_CAUSES = 10;

  private DiskErrors() {}

  /** Whether a read has failed because the disk does not deliver what was written. */
  public static boolean isOfMedium(Exception failure) {
    return isOfMedium(String.valueOf(failure.getMessage()));
  }

  /** Whether a failure, or its cause, is that no more files can be opened. */
  public static boolean isOfFileLimit(Throwable failure) {
    // the chain of causes may contain a cycle
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .anyMatch(each -> String.valueOf(each.getMessage()).contains(FILE_LIMIT));
  }

  /** Like {@link #isOfMedium(Exception)}, for the text of an error. */
  public static boolean isOfMedium(String message) {
    return OF_MEDIUM.stream().anyMatch(message::contains);
  }
}

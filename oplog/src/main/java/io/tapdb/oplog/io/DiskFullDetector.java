// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog.io;

import io.tapdb.oplog.DiskErrors;
import io.tapdb.oplog.DiskFullException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Distinguishes a full disk, an exceeded quota or a lack of descriptors from a failing disk.
 *
 * <p>Java passes on the system's message but not its error number, and the message is in the locale
 * of the process. So this class gets the message from a write to {@code /dev/full}, and checks the
 * free space if a failure has another message.
 *
 * <p>A disk that has become read-only counts as failed here, unlike in the stores: nothing would
 * ever be committed, and once this node ends, another one can become primary.
 */
final class DiskFullDetector {
  private static final Path ALWAYS_FULL = Path.of("/dev/full");
  private static final List<String> WORDS = List.of("No space left", "quota exceeded");
  private static final String FAILURE = "Input/output error";

  private DiskFullDetector() {}

  /**
   * The failure, as a {@link DiskFullException} if there was no room.
   *
   * @param directory the directory that was written to
   * @param wanted how many bytes were to be written
   */
  static IOException asDiskFull(IOException failure, Path directory, long wanted) {
    String text = String.valueOf(failure.getMessage());
    if (failure instanceof DiskFullException || text.contains(FAILURE)) {
      return failure;
    }
    boolean full =
        WORDS.stream().anyMatch(text::contains)
            || DiskErrors.isOfFileLimit(failure)
            || text.contains(localMessage())
            || hasLessThan(wanted, directory);
    if (!full) {
      return failure;
    }
    DiskFullException reported = new DiskFullException(text);
    reported.initCause(failure);
    return reported;
  }

  /** The message of a write to a full device on this system, in any language. */
  static String localMessage() {
    try (FileChannel full = FileChannel.open(ALWAYS_FULL, StandardOpenOption.WRITE)) {
      full.write(ByteBuffer.allocate(1));
    } catch (IOException reported) {
      if (Files.exists(ALWAYS_FULL) && reported.getMessage() != null) {
        return reported.getMessage();
      }
    }
    return WORDS.getFirst();
  }

  /** The free space. A {@code FileStore} would need a descriptor, to read the mount table. */
  static long usableBytes(Path directory) throws IOException {
    long free = directory.toFile().getUsableSpace();
    // 0 also stands for an error, which only the file store names
    return free > 0 || directory.toFile().getTotalSpace() > 0
        ? free
        : Files.getFileStore(directory).getUsableSpace();
  }

  private static boolean hasLessThan(long wanted, Path directory) {
    try {
      return usableBytes(directory) < wanted;
    } catch (IOException unknown) {
      return false;
    }
  }
}

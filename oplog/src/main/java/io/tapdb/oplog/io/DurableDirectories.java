// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog.io;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Creates directories whose names survive a power failure, which takes an fsync of the parent
 * directory.
 */
public final class DurableDirectories {
  private DurableDirectories() {}

  /** Creates a directory and its missing parents; each is on disk when this returns. */
  public static Path create(Path directory) throws IOException {
    return createWith(directory);
  }

  /** The same for a directory that only its owner may enter; one that exists stays as it is. */
  public static Path createPrivate(Path directory) throws IOException {
    return createWith(
        directory,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  private static Path createWith(Path directory, FileAttribute<?>... attributes)
      throws IOException {
    Path parent = directory.toAbsolutePath().getParent();
    if (!Files.isDirectory(directory) && parent != null) {
      if (!Files.exists(parent)) {
        create(parent);
      }
      Files.createDirectories(directory, attributes);
      force(parent);
    }
    return directory;
  }

  /** Makes the directory's list of files durable. */
  public static void force(Path directory) throws IOException {
    try (FileChannel names = FileChannel.open(directory, StandardOpenOption.READ)) {
      names.force(true);
    } catch (FileSystemException named) {
      throw named;
    } catch (IOException failed) {
      throw new IOException(
          "the directory " + directory + " cannot be synced: " + failed.getMessage(), failed);
    }
  }
}

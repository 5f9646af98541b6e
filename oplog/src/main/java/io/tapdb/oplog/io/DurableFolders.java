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
 * Creates folders whose names survive a power failure, which takes an fsync of the parent folder.
 */
public final class DurableFolders {
  private DurableFolders() {}

  /** Creates a folder and its missing parents; each is on disk when this returns. */
  public static Path create(Path folder) throws IOException {
    return createWith(folder);
  }

  /** The same for a folder that only its owner may enter; one that exists stays as it is. */
  public static Path createPrivate(Path folder) throws IOException {
    return createWith(
        folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  private static Path createWith(Path folder, FileAttribute<?>... attributes) throws IOException {
    Path parent = folder.toAbsolutePath().getParent();
    if (!Files.isDirectory(folder) && parent != null) {
      if (!Files.exists(parent)) {
        create(parent);
      }
      Files.createDirectories(folder, attributes);
      force(parent);
    }
    return folder;
  }

  /** Makes the folder's list of files durable. */
  public static void force(Path folder) throws IOException {
    try (FileChannel names = FileChannel.open(folder, StandardOpenOption.READ)) {
      names.force(true);
    } catch (FileSystemException named) {
      throw named;
    } catch (IOException failed) {
      throw new IOException(
          "the folder " + folder + " cannot be synced: " + failed.getMessage(), failed);
    }
  }
}

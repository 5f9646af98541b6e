// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import io.tapdb.engine.io.FileTrees;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/**
 * Loads the native code of RocksDB, which must be a file.
 *
 * <p>By default RocksDB unpacks it into the system's temporary directory and removes it at a normal
 * exit; a killed process leaves it there, and every start adds another one.
 */
public final class RocksLibrary {
  private static final String FILES = "librocksdbjni*";

  private RocksLibrary() {}

  /**
   * Loads it once per class loader from a file that is deleted when this returns.
   *
   * @param directory exists, and is emptied at the next start if the process is killed meanwhile;
   *     {@code ROCKSDB_SHAREDLIB_DIR} takes precedence
   */
  public static synchronized void load(Path directory) throws IOException {
    String shared = System.getenv("ROCKSDB_SHAREDLIB_DIR");
    if (shared == null || shared.isEmpty()) {
      loadFrom(directory);
    } else if (Files.isDirectory(Path.of(shared)) && Files.isWritable(Path.of(shared))) {
      // every copy of RocksDB unpacks to the same name, and only one class loader may have a file
      Path own = Files.createTempDirectory(Path.of(shared), "tapdb-");
      try {
        loadFrom(own);
      } finally {
        FileTrees.delete(own);
      }
    }
    RocksDB.loadLibrary();
  }

  private static void loadFrom(Path directory) throws IOException {
    try {
      NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
    } catch (UnsatisfiedLinkError refused) {
      // the disk may be mounted noexec; RocksDB's own choice is tried next
    }
    // a loaded library no longer needs its file name
    try (DirectoryStream<Path> unpacked = Files.newDirectoryStream(directory, FILES)) {
      for (Path file : unpacked) {
        Files.deleteIfExists(file);
      }
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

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
   * Loads it once per process from a file that is deleted when this returns.
   *
   * @param directory exists, and is emptied at the next start if the process is killed meanwhile
   */
  public static synchronized void load(Path directory) throws IOException {
    if (System.getenv("ROCKSDB_SHAREDLIB_DIR") == null) {
      try {
        NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
      } catch (UnsatisfiedLinkError refused) {
        // the disk may be mounted noexec; RocksDB's own choice is tried below
      }
    }
    // a loaded library no longer needs its file name
    try (DirectoryStream<Path> unpacked = Files.newDirectoryStream(directory, FILES)) {
      for (Path file : unpacked) {
        Files.deleteIfExists(file);
      }
    }
    RocksDB.loadLibrary();
  }
}

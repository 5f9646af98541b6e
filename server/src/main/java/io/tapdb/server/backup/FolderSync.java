// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.backup;

import io.tapdb.oplog.io.DurableFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Syncs the folders of a backup, where the file system can. Shared folders of virtual machines and
 * some network drives cannot; a backup there goes on after one warning. Thread-safe.
 */
final class FolderSync {
  /** One fsync of a folder. */
  interface Call {
    void force(Path folder) throws IOException;
  }

  private final Call call;
  private final Consumer<String> warn;
  private final AtomicBoolean warned = new AtomicBoolean();

  FolderSync(Consumer<String> warn) {
    this(DurableFolders::force, warn);
  }

  FolderSync(Call call, Consumer<String> warn) {
    this.call = call;
    this.warn = warn;
  }

  /** Whether a folder can be synced, as those of a node must. */
  static boolean isPossible(Path folder) throws IOException {
    FolderSync trial = new FolderSync(warning -> {});
    trial.force(folder);
    return !trial.warned.get();
  }

  /** Makes the list of a folder's files durable. */
  void force(Path folder) throws IOException {
    try {
      call.force(folder);
    } catch (IOException failed) {
      if (!isUnsupported(failed)) {
        throw failed;
      }
      if (!warned.getAndSet(true)) {
        warn.accept(
            failed.getMessage()
                + ". The backup goes on; after a power failure soon after it, run restore --check");
      }
    }
  }

  /** The JDK passes on what the C library says for EINVAL and ENOTSUP, but not the numbers. */
  private static boolean isUnsupported(IOException failed) {
    return Stream.of("Invalid argument", "Operation not supported")
        .anyMatch(String.valueOf(failed.getMessage())::endsWith);
  }

  /** Creates a folder and its missing parents, durably. */
  void create(Path folder) throws IOException {
    Path parent = folder.toAbsolutePath().getParent();
    if (!Files.isDirectory(folder) && parent != null) {
      if (!Files.exists(parent)) {
        create(parent);
      }
      Files.createDirectories(folder);
      force(parent);
    }
  }
}

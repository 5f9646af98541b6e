// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import io.tapdb.engine.io.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * The directory of a stable store and those next to it, by suffix: {@code .import} is being copied
 * from another member, {@code .old} has been replaced by such a copy, {@code .checkpoint} is being
 * copied by others.
 *
 * <p>A copy replaces the store in steps, each durable before the next; if a crash interrupts them,
 * the next start completes them. Until the copy is marked complete the old store is used, from then
 * on the copy. An incomplete copy is kept, so that it can be continued.
 */
final class StoreDirectories {
  /**
   * The JDK reads into an array through a native buffer of the same size, which each thread keeps.
   * A small one stays in the processor's cache.
   */
  private static final int READ_BYTES = 256 << 10;

  static final String COMPLETE = "COMPLETE";

  private static final int FORCED_AT_ONCE = 8;

  private final Path base;

  StoreDirectories(Path base) {
    this.base = base;
  }

  /** Creates a directory that only its owner may enter, unless it exists. */
  static void create(Path directory) throws IOException {
    Files.createDirectories(
        directory,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  private Path beside(String end) {
    return base.resolveSibling(base.getFileName() + end);
  }

  Path imported() {
    return beside(".import");
  }

  Path checkpoints() {
    return beside(".checkpoint");
  }

  /** The directory that the next start will open. */
  Path present() {
    return Files.exists(imported().resolve(COMPLETE)) ? imported() : base;
  }

  /** Completes what a crash interrupted and deletes leftovers; called while nothing is open. */
  void tidy() throws IOException {
    if (Files.exists(imported().resolve(COMPLETE))) {
      swap();
    }
    Path old = beside(".old");
    if (Files.exists(base.resolve(COMPLETE))) {
      // only the last steps were missing
      Files.delete(base.resolve(COMPLETE));
    }
    FileTrees.delete(old);
  }

  /** Marks the copy complete and replaces the store by it, which is closed. */
  void replace() throws IOException {
    forceAll(imported());
    Files.createFile(imported().resolve(COMPLETE));
    FileTrees.force(imported().resolve(COMPLETE));
    FileTrees.force(imported());
    tidy();
  }

  private void swap() throws IOException {
    Path old = beside(".old");
    if (Files.exists(base)) {
      FileTrees.delete(old);
      Files.move(base, old, StandardCopyOption.ATOMIC_MOVE);
      FileTrees.force(base.getParent());
    }
    Files.move(imported(), base, StandardCopyOption.ATOMIC_MOVE);
    FileTrees.force(base.getParent());
  }

  /** Several at a time, so that they share the commits of the file system's journal. */
  private static void forceAll(Path directory) throws IOException {
    List<CompletableFuture<Void>> forced = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(FORCED_AT_ONCE)) {
      for (Path file : list(directory)) {
        forced.add(CompletableFuture.runAsync(() -> forceUnchecked(file), threads));
      }
      forced.forEach(CompletableFuture::join);
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof UncheckedIOException unforced
          ? unforced.getCause()
          : new IOException(failed.getCause());
    }
  }

  private static void forceUnchecked(Path file) {
    try {
      FileTrees.force(file);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }

  /** Reads into the buffer until it is full or the file ends; returns the number of bytes. */
  static int read(Path file, long offset, ByteBuffer into) throws IOException {
    int begin = into.position();
    int end = into.limit();
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      for (int read = 0; read >= 0 && into.position() < end; ) {
        into.limit(Math.min(end, into.position() + READ_BYTES));
        read = channel.read(into, offset + into.position() - begin);
      }
    }
    return into.position() - begin;
  }

  /** The file of that name in a directory; the name may come from an untrusted source. */
  static Path file(Path directory, String name) throws IOException {
    boolean plain =
        !name.isEmpty()
            && !name.equals(COMPLETE)
            && !name.startsWith(".")
            && name.chars().allMatch(StoreDirectories::isPlain);
    if (!plain) {
      throw new IOException("'" + name + "' is not the name of a file of a store");
    }
    return directory.resolve(name);
  }

  private static boolean isPlain(int c) {
    return c < 128 && (Character.isLetterOrDigit(c) || c == '-' || c == '_' || c == '.');
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import io.tapdb.backup.client.BackupDirectory;
import io.tapdb.backup.client.BackupDisk;
import io.tapdb.backup.source.StoredFile;
import io.tapdb.backupstore.objects.DirectorySync;
import io.tapdb.engine.store.io.StoreFileCheck;
import io.tapdb.oplog.io.BulkWriter;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A backup directory in the file system. Finished files are synced on a thread of their own, while
 * the next ones arrive.
 */
public final class DirectoryDisk implements BackupDisk {
  private static final int MAX_UNSETTLED = 32;

  private static final Executor SYNCING =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory());

  private final Path directory;
  private final DirectorySync sync;
  private final Deque<CompletableFuture<Void>> unsettled = new ArrayDeque<>();
  private final Set<Path> renamedIn = new HashSet<>();
  private final BulkWriter drafts = new BulkWriter();

  DirectoryDisk(Path directory, DirectorySync sync) {
    this.directory = directory;
    this.sync = sync;
  }

  /**
   * A directory to write backups into. If it is new, only its owner can read it: it has all data.
   *
   * @param warn is told once if its file system cannot sync directories
   */
  public static BackupDirectory writable(Path directory, Consumer<String> warn) throws IOException {
    return writable(directory, new DirectorySync(warn));
  }

  static BackupDirectory writable(Path directory, DirectorySync sync) throws IOException {
    if (!Files.exists(directory)) {
      sync.create(directory);
      try {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
      } catch (UnsupportedOperationException | FileSystemException withoutPermissions) {
        // as on a FAT drive
      }
    }
    if (Files.isDirectory(directory.resolve("oplog"))) {
      throw new IOException(directory + " is the data directory of a node; give another --dir");
    }
    return existing(directory, sync);
  }

  /** A directory to read backups from. */
  public static BackupDirectory existing(Path directory) throws IOException {
    return existing(directory, new DirectorySync(warning -> {}));
  }

  private static BackupDirectory existing(Path directory, DirectorySync sync) throws IOException {
    if (!Files.isDirectory(directory)) {
      throw new IOException(
          directory + (Files.exists(directory) ? " is not a directory" : " does not exist"));
    }
    return new BackupDirectory(new DirectoryDisk(directory, sync));
  }

  /** The message of a failure; that of a file system is often just the path. */
  public static String explain(Throwable failure) {
    if (!(failure instanceof FileSystemException file) || file.getReason() != null) {
      return String.valueOf(failure.getMessage());
    }
    return file.getFile()
        + switch (file) {
          case NoSuchFileException missing -> " does not exist";
          case AccessDeniedException denied -> " may not be read or written by this user";
          case FileAlreadyExistsException taken -> " is in the way";
          case NotDirectoryException plain -> " is not a directory";
          default -> " cannot be used";
        };
  }

  /** A failed read, write or fsync names no file by itself. */
  private static IOException at(Path file, IOException failed) {
    return failed instanceof FileSystemException
        ? failed
        : new IOException(file + ": " + failed.getMessage(), failed);
  }

  @Override
  public Map<String, Long> list(String subdirectory) throws IOException {
    Map<String, Long> found = new TreeMap<>();
    try (Stream<Path> files = Files.list(directory.resolve(subdirectory))) {
      files
          .filter(Files::isRegularFile)
          .forEach(file -> found.put(file.getFileName().toString(), file.toFile().length()));
    } catch (NoSuchFileException none) {
      // subdirectories are created with their first file
    }
    return found;
  }

  @Override
  public InputStream read(String name) throws IOException {
    Path file = directory.resolve(name);
    try {
      return new BufferedInputStream(new Reading(file));
    } catch (NoSuchFileException none) {
      return null;
    }
  }

  @Override
  public Draft draft() throws IOException {
    return new Writing(
        directory.resolve(StoredFile.DIRECTORY).resolve(DRAFT + UUID.randomUUID()), true);
  }

  @Override
  public void settle() throws IOException {
    while (!unsettled.isEmpty()) {
      settleOldest();
    }
    for (Path each : renamedIn) {
      sync.force(each);
    }
    renamedIn.clear();
  }

  private void settleOldest() throws IOException {
    try {
      unsettled.remove().join();
    } catch (CompletionException failed) {
      throw new IOException(explain(failed.getCause().getCause()), failed);
    }
  }

  @Override
  public CompletableFuture<Void> verify(StoredFile file, boolean beingRead) {
    return StoreFileCheck.verifyBehind(
        CompletableFuture.allOf(unsettled.toArray(CompletableFuture<?>[]::new)),
        directory.resolve(file.path()),
        file.name(),
        beingRead);
  }

  @Override
  public Output create(String name) throws IOException {
    Writing file = new Writing(directory.resolve(name), false);
    sync.force(file.path.toAbsolutePath().getParent());
    return file;
  }

  @Override
  public void delete(String name) throws IOException {
    if (Files.deleteIfExists(directory.resolve(name))) {
      sync.force(directory.resolve(name).toAbsolutePath().getParent());
    }
  }

  @Override
  public Closeable lock(String name) throws IOException {
    FileChannel channel = open(directory.resolve(name));
    try {
      if (channel.tryLock() != null) {
        return channel;
      }
    } catch (OverlappingFileLockException byThisProcess) {
      // held, as by any other
    }
    channel.close();
    return null;
  }

  private FileChannel open(Path file) throws IOException {
    try {
      sync.create(file.toAbsolutePath().getParent());
      return FileChannel.open(
          file,
          StandardOpenOption.CREATE,
          StandardOpenOption.WRITE,
          StandardOpenOption.TRUNCATE_EXISTING);
    } catch (FileSystemException refused) {
      throw new IOException(explain(refused), refused);
    }
  }

  @Override
  public String show(String name) {
    return directory.resolve(name).toString();
  }

  @Override
  public String address() {
    return directory.toAbsolutePath().normalize().toString();
  }

  /** For a buffer, which reads only arrays. */
  private static final class Reading extends FilterInputStream {
    private final Path file;

    Reading(Path file) throws IOException {
      super(Files.newInputStream(file));
      this.file = file;
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
      try {
        return super.read(into, from, length);
      } catch (IOException failed) {
        throw at(file, failed);
      }
    }
  }

  private final class Writing implements Draft {
    private final Path path;
    private final FileChannel channel;
    private final boolean draft;
    private long written;
    private boolean finished;

    Writing(Path path, boolean draft) throws IOException {
      this.path = path;
      this.channel = open(path);
      this.draft = draft;
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      if (draft) {
        drafts.write(path, written, bytes, from, length);
        written += length;
        return;
      }
      ByteBuffer buffer = ByteBuffer.wrap(bytes, from, length);
      try {
        while (buffer.hasRemaining()) {
          channel.write(buffer);
        }
      } catch (IOException failed) {
        throw at(path, failed);
      }
    }

    @Override
    public void force() throws IOException {
      if (draft) {
        drafts.await();
      }
      try {
        channel.force(false);
      } catch (IOException failed) {
        throw at(path, failed);
      }
    }

    @Override
    public void finish(String name) throws IOException {
      if (unsettled.size() >= MAX_UNSETTLED) {
        settleOldest();
      }
      finished = true;
      Path named = directory.resolve(name).toAbsolutePath();
      renamedIn.add(named.getParent());
      unsettled.add(
          drafts
              .written()
              .whenCompleteAsync((done, failed) -> rename(named, failed == null), SYNCING));
    }

    private void rename(Path named, boolean isComplete) {
      try (channel) {
        if (isComplete) {
          channel.force(false);
          Files.move(path, named, StandardCopyOption.ATOMIC_MOVE);
        }
      } catch (IOException failed) {
        throw new UncheckedIOException(at(named, failed));
      }
    }

    @Override
    public void close() throws IOException {
      if (!finished) {
        channel.close();
        if (draft) {
          drafts.awaitQuietly();
          Files.deleteIfExists(path);
        }
      }
    }
  }
}

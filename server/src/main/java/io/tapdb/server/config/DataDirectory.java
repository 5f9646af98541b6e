// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import io.tapdb.oplog.io.DurableDirectories;
import io.tapdb.replica.level.DirectoryMark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The data directory of a node, locked by one process at a time. It contains {@code FORMAT}, {@code
 * ROOM}, {@code tapdb.lock}, {@code oplog/}, {@code base/}, {@code local/}, {@code scratch/} and
 * {@code rollback/}. The directories that it creates are private to their owner, so data are
 * private also in a data directory that somebody else has created.
 */
public final class DataDirectory implements AutoCloseable {
  /**
   * The subdirectory in which a restore builds the data; named like none of a user's, as it is
   * deleted.
   */
  public static final String RESTORING = "tapdb.restoring";

  /** The subdirectory that exists while a restore moves them into place. */
  public static final String RESTORED = "tapdb.restored";

  private static final String LOCK_FILE = "tapdb.lock";
  private static final String SCRATCH = "scratch";

  /**
   * Real paths of the directories that this process has locked. POSIX releases a file lock as soon
   * as the process closes any descriptor of that file, so the lock file of a locked directory must
   * not be opened again.
   */
  private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

  private final Path path;
  private final Path held;
  private final FileChannel channel;
  private final FileLock lock;
  private final DirectoryFormat format;
  private final List<String> lost;

  private DataDirectory(
      Path path,
      Path held,
      FileChannel channel,
      FileLock lock,
      DirectoryFormat format,
      List<String> lost) {
    this.format = format;
    this.path = path;
    this.held = held;
    this.channel = channel;
    this.lock = lock;
    this.lost = lost;
  }

  /**
   * Locks the directory, and creates it if it is missing.
   *
   * @param engine the storage engine that will use it
   * @throws IOException if another process has locked it, or it has another format or storage
   *     engine; the message says which
   */
  public static DataDirectory open(Path path, String engine) throws IOException {
    create(path);
    MongodDirectory.refuse(path);
    Path held = path.toRealPath();
    if (!HELD.add(held)) {
      throw inUse(path, String.valueOf(ProcessHandle.current().pid()));
    }
    try {
      return open(path, held, engine);
    } catch (IOException | RuntimeException refused) {
      HELD.remove(held);
      throw refused;
    }
  }

  private static void create(Path path) throws IOException {
    try {
      DurableDirectories.createPrivate(path);
    } catch (NoSuchFileException impossible) {
      // the file system has no room for directories of users, as /proc
      throw new IOException(
          "the data directory " + path + " cannot be created there; give another --dbpath",
          impossible);
    }
  }

  private static DataDirectory open(Path path, Path held, String engine) throws IOException {
    FileChannel channel =
        FileChannel.open(
            path.resolve(LOCK_FILE),
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE);
    try {
      FileLock lock = lock(path, channel);
      checkNotRestoring(path);
      List<String> lost = lost(path);
      DirectoryFormat format = DirectoryFormat.open(path, engine);
      for (String part : new String[] {"oplog", "base", "local", SCRATCH, "rollback"}) {
        DurableDirectories.createPrivate(path.resolve(part));
      }
      empty(path.resolve(SCRATCH));
      return new DataDirectory(path, held, channel, lock, format, lost);
    } catch (IOException refused) {
      channel.close();
      throw refused;
    }
  }

  /** Data that a restore has not touched yet can still be used. */
  private static void checkNotRestoring(Path path) throws IOException {
    if (Files.exists(path.resolve(RESTORED))
        || (Files.exists(path.resolve(RESTORING)) && !Files.exists(path.resolve("oplog")))) {
      throw new IOException(
          "a restore into " + path + " is not complete; wait for it, or run tapdb restore again");
    }
  }

  /**
   * Files and directories that every start creates and that are missing although the oplog has
   * entries.
   */
  private static List<String> lost(Path path) throws IOException {
    Path oplog = path.resolve("oplog");
    if (!Files.isDirectory(oplog) || isEmpty(oplog)) {
      return List.of();
    }
    return Stream.of(DirectoryFormat.FILE, "base", "local")
        .filter(part -> !Files.exists(path.resolve(part)))
        .toList();
  }

  private static boolean isEmpty(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.findAny().isEmpty();
    }
  }

  /** Parts that were missing from a directory with data and have been created again, empty. */
  public List<String> lost() {
    return lost;
  }

  /** Whether any user of the machine may enter the directory and a part of it that has data. */
  public boolean isOpenToOthers() {
    return othersMayEnter(path)
        && Stream.of("oplog", "base", "local", "rollback")
            .anyMatch(part -> othersMayEnter(path.resolve(part)));
  }

  private static boolean othersMayEnter(Path directory) {
    try {
      return Files.getPosixFilePermissions(directory).contains(PosixFilePermission.OTHERS_EXECUTE);
    } catch (IOException unknown) {
      return false;
    }
  }

  private static FileLock lock(Path path, FileChannel channel) throws IOException {
    FileLock lock = channel.tryLock();
    if (lock == null) {
      throw inUse(path, holder(path));
    }
    channel.truncate(0);
    channel.write(
        ByteBuffer.wrap(
            (ProcessHandle.current().pid() + "\n").getBytes(StandardCharsets.US_ASCII)));
    return lock;
  }

  /**
   * The id of the process that uses the directory, or null if there is none. Nothing is changed,
   * and a node can start at any time after this.
   */
  public static String processUsing(Path path) throws IOException {
    Path lockFile = path.resolve(LOCK_FILE);
    if (HELD.contains(path.toRealPath())) {
      return String.valueOf(ProcessHandle.current().pid());
    }
    if (!Files.exists(lockFile)) {
      return null;
    }
    try (FileChannel channel = FileChannel.open(lockFile, StandardOpenOption.READ);
        FileLock free = channel.tryLock(0, Long.MAX_VALUE, true)) {
      return free == null ? holder(path) : null;
    }
  }

  private static IOException inUse(Path path, String process) {
    return new IOException(
        "the data directory "
            + path
            + " is in use by process "
            + process
            + "; stop that one first or give another --dbpath");
  }

  private static String holder(Path path) throws IOException {
    return Files.readString(path.resolve(LOCK_FILE), StandardCharsets.US_ASCII).strip();
  }

  /** Removes temporary files that a killed process left behind. */
  private static void empty(Path scratch) throws IOException {
    try (Stream<Path> left = Files.walk(scratch)) {
      for (Path each : left.sorted(Comparator.reverseOrder()).toList()) {
        if (!each.equals(scratch)) {
          Files.delete(each);
        }
      }
    }
  }

  /** Keeps out versions that could not read the directory. */
  public DirectoryMark mark() {
    return format;
  }

  public Path path() {
    return path;
  }

  public Path part(String name) {
    return path.resolve(name);
  }

  @Override
  public void close() throws IOException {
    try {
      lock.release();
      channel.close();
    } finally {
      HELD.remove(held);
    }
  }
}

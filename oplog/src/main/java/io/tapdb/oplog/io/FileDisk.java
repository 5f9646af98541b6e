// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog.io;

import io.tapdb.oplog.DiskErrors;
import io.tapdb.oplog.DiskFullException;
import io.tapdb.oplog.LogDisk;
import io.tapdb.oplog.LogFile;
import io.tapdb.oplog.TwinFile;
import io.tapdb.oplog.UnreadableFileException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * The files of one directory.
 *
 * <p>New files get their blocks before use, mostly by being filled with zeros ({@link ZeroFill}):
 * appending into existing blocks costs a fraction of growing a file. They get their name only when
 * they are complete, so no file is ever found half written. Linux guarantees a file name only after
 * an fsync of the directory, so creating, replacing and deleting do that.
 *
 * <p>Next to the segments, a reserve file holds room for small files: votes and truncations must
 * not fail because the disk is full. It is deleted when that room is needed, and created again with
 * the next segment or by {@link #ensureReserve}. For the same reason they wait for a file
 * descriptor if none is free.
 */
public final class FileDisk implements LogDisk {
  private static final int CHUNK = 1 << 20;

  /** A sync of the log waits for all that the disk was given before, so it gets no more at once. */
  private static final int BURST_BYTES = 2 * CHUNK;

  /** Freeing blocks is quicker than writing them. */
  private static final int FREED_BYTES = 2 * BURST_BYTES;

  private static final String NEW_SUFFIX = ".new";
  private static final String HALF_MADE = ".log" + NEW_SUFFIX;
  private static final String ROOM = "ROOM";
  private static final int ROOM_BYTES = 64 * 1024;

  private final Path directory;
  private final boolean sparse;
  private final boolean syncs;
  private final Blocks blocks;
  private final ZeroFill fill = new ZeroFill();

  /** Gives files their room on the disk without writing to them. */
  public interface Blocks {
    /** For a system that cannot. */
    Blocks NONE = (file, size) -> false;

    /** Makes an empty file that long, with zeros; false if that fails for any reason. */
    boolean reserve(Path file, long size);
  }

  /** Creates the directory if it does not exist, and deletes incomplete segments in it. */
  public FileDisk(Path directory) throws IOException {
    this(directory, false, true, Blocks.NONE);
  }

  /**
   * The same with choices.
   *
   * @param sparse whether new files get their blocks only as they are written, for a log that is
   *     likely to stay short
   * @param syncs false for files that need not outlive the running system, whose page cache keeps
   *     them when a process ends
   */
  public FileDisk(Path directory, boolean sparse, boolean syncs, Blocks blocks) throws IOException {
    this.blocks = blocks;
    this.syncs = syncs;
    this.sparse = sparse;
    this.directory = DurableDirectories.create(directory);
    for (String name : list()) {
      if (name.endsWith(HALF_MADE) && !TwinFile.isTwin(name)) {
        Files.delete(directory.resolve(name));
      }
    }
  }

  @Override
  public List<String> list() throws IOException {
    return Descriptors.await(this::listOnce);
  }

  private List<String> listOnce() throws IOException {
    try (Stream<Path> paths = Files.list(directory)) {
      return paths
          .map(path -> path.getFileName().toString())
          .filter(name -> !name.equals(ROOM))
          .toList();
    }
  }

  @Override
  public LogFile create(String name, long size) throws IOException {
    try {
      ensureReserve();
      return make(name, size);
    } catch (IOException failure) {
      Files.deleteIfExists(directory.resolve(name + NEW_SUFFIX));
      Files.deleteIfExists(directory.resolve(name));
      throw DiskFullDetector.asDiskFull(failure, directory, size);
    }
  }

  private LogFile make(String name, long size) throws IOException {
    Path fresh = directory.resolve(name + NEW_SUFFIX);
    FileChannel channel =
        FileChannel.open(
            fresh,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE);
    try {
      FileOfDisk file = new FileOfDisk(directory.resolve(name), channel, size, syncs);
      boolean isFilled = fill.fillsNext(size) || !blocks.reserve(fresh, size);
      for (long at = sparse ? size - 1 : 0; isFilled && at < size; at += BURST_BYTES) {
        ZeroFill.write(file, at, Math.min(size, at + BURST_BYTES));
        if (at + BURST_BYTES < size) {
          file.force();
        }
      }
      force(channel);
      Files.move(fresh, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
      force();
      return fill.watch(file, isFilled);
    } catch (IOException failure) {
      channel.close();
      throw failure;
    }
  }

  /** Makes sure that there is room for a small file even if the disk fills up. */
  public void ensureReserve() throws IOException {
    if (!Files.exists(directory.resolve(ROOM))) {
      byte[] bytes = new byte[ROOM_BYTES];
      // zeros would take no room on a file system that compresses
      new Random(1).nextBytes(bytes);
      put(ROOM, bytes);
    }
  }

  @Override
  public LogFile open(String name) throws IOException {
    FileChannel channel =
        FileChannel.open(
            directory.resolve(name), StandardOpenOption.READ, StandardOpenOption.WRITE);
    return new FileOfDisk(directory.resolve(name), channel, channel.size(), syncs);
  }

  @Override
  public LogFile openUncached(String name) throws IOException {
    return UncachedFile.open(directory.resolve(name));
  }

  @Override
  public byte[] readUncached(String name) throws IOException {
    try {
      return UncachedFile.readAll(directory.resolve(name));
    } catch (NoSuchFileException missing) {
      return null;
    }
  }

  @Override
  public void delete(String name) throws IOException {
    Files.deleteIfExists(directory.resolve(name));
    force();
  }

  /** A file system that discards freed blocks would keep the disk busy with all of them at once. */
  @Override
  public void retire(String name, LogFile file) throws IOException {
    try (FileChannel last = openIfOnlyLink(directory.resolve(name))) {
      // the log's readers find the file closed; another process that has it open finds it cut
      LogDisk.super.retire(name, file);
      if (last != null) {
        freeInBursts(last);
      }
    }
  }

  /** Null if the file may have another name, under which it has to stay whole. */
  private static FileChannel openIfOnlyLink(Path file) {
    try {
      return Files.getAttribute(file, "unix:nlink").equals(1)
          ? FileChannel.open(file, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)
          : null;
    } catch (IOException | UnsupportedOperationException unknown) {
      return null;
    }
  }

  private void freeInBursts(FileChannel deleted) {
    try {
      for (long size = deleted.size() - FREED_BYTES; size > 0; size -= FREED_BYTES) {
        force(deleted.truncate(size));
      }
    } catch (IOException refused) {
      // closing the file frees the rest
    }
  }

  @Override
  public byte[] read(String name) throws IOException {
    Path path = directory.resolve(name);
    return Files.exists(path) ? Descriptors.await(() -> Files.readAllBytes(path)) : null;
  }

  @Override
  public void replace(String name, byte[] content) throws IOException {
    try {
      put(name, content);
    } catch (DiskFullException full) {
      if (!Files.deleteIfExists(directory.resolve(ROOM))) {
        throw full;
      }
      force();
      put(name, content);
    }
  }

  private void put(String name, byte[] content) throws IOException {
    Path fresh = directory.resolve(name + NEW_SUFFIX);
    try {
      try (FileChannel channel =
          Descriptors.await(
              () ->
                  FileChannel.open(
                      fresh,
                      StandardOpenOption.CREATE,
                      StandardOpenOption.TRUNCATE_EXISTING,
                      StandardOpenOption.WRITE))) {
        new FileOfDisk(fresh, channel, content.length, syncs).write(0, content, 0, content.length);
        force(channel);
      }
      Files.move(fresh, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException failure) {
      Files.deleteIfExists(fresh);
      throw DiskFullDetector.asDiskFull(failure, directory, content.length);
    }
    force();
  }

  @Override
  public void force() throws IOException {
    if (syncs) {
      Descriptors.await(
          () -> {
            DurableDirectories.force(directory);
            return directory;
          });
    }
  }

  private void force(FileChannel file) throws IOException {
    if (syncs) {
      file.force(true);
    }
  }

  @Override
  public long usableBytes() throws IOException {
    return DiskFullDetector.usableBytes(directory);
  }

  /** One open file. */
  static final class FileOfDisk implements LogFile {
    private final Path directory;
    private final String name;
    private final FileChannel channel;
    private final long size;
    private final boolean syncs;

    FileOfDisk(Path file, FileChannel channel, long size, boolean syncs) {
      this.syncs = syncs;
      this.directory = file.toAbsolutePath().getParent();
      this.name = file.getFileName().toString();
      this.channel = channel;
      this.size = size;
    }

    @Override
    public long size() {
      return size;
    }

    @Override
    public void read(long position, byte[] into, int offset, int length) throws IOException {
      ByteBuffer buffer = ByteBuffer.wrap(into, offset, length);
      while (buffer.hasRemaining()) {
        int end = buffer.limit();
        buffer.limit(Math.min(end, buffer.position() + CHUNK));
        if (read(buffer, position + buffer.position() - offset) < 0) {
          throw new EOFException("the file " + name + " ends before byte " + (position + length));
        }
        buffer.limit(end);
      }
    }

    private int read(ByteBuffer into, long position) throws IOException {
      try {
        return channel.read(into, position);
      } catch (IOException failure) {
        throw DiskErrors.isOfMedium(failure) ? new UnreadableFileException(name, failure) : failure;
      }
    }

    @Override
    public void write(long position, byte[] from, int offset, int length) throws IOException {
      ByteBuffer buffer = ByteBuffer.wrap(from, offset, length);
      try {
        while (buffer.hasRemaining()) {
          // the JDK copies a heap buffer into a cached direct one of the same size: keep it small
          int end = buffer.limit();
          buffer.limit(Math.min(end, buffer.position() + CHUNK));
          channel.write(buffer, position + buffer.position() - offset);
          buffer.limit(end);
        }
      } catch (IOException failure) {
        throw DiskFullDetector.asDiskFull(failure, directory, length);
      }
    }

    @Override
    public void force() throws IOException {
      try {
        if (syncs) {
          channel.force(false);
        }
      } catch (IOException failure) {
        throw DiskFullDetector.asDiskFull(failure, directory, 1);
      }
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog.io;

import io.tapdb.oplog.LogDisk;
import io.tapdb.oplog.LogFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The files of a directory that must not change: everything that writes is refused. */
public final class ReadOnlyDisk implements LogDisk, Closeable {
  private final Path directory;
  private final List<FileChannel> opened = new ArrayList<>();

  public ReadOnlyDisk(Path directory) {
    this.directory = directory;
  }

  @Override
  public List<String> list() throws IOException {
    try (Stream<Path> paths = Files.list(directory)) {
      return paths.map(path -> path.getFileName().toString()).toList();
    }
  }

  @Override
  public LogFile open(String name) throws IOException {
    FileChannel channel = FileChannel.open(directory.resolve(name), StandardOpenOption.READ);
    opened.add(channel);
    return new FileDisk.FileOfDisk(directory.resolve(name), channel, channel.size(), false);
  }

  @Override
  public byte[] read(String name) throws IOException {
    Path path = directory.resolve(name);
    return Files.exists(path) ? Files.readAllBytes(path) : null;
  }

  /** Does nothing, since nothing is written. */
  @Override
  public void force() {}

  @Override
  public long usableBytes() throws IOException {
    return DiskFullDetector.usableBytes(directory);
  }

  @Override
  public LogFile create(String name, long size) {
    throw refused(name);
  }

  @Override
  public void delete(String name) {
    throw refused(name);
  }

  @Override
  public void replace(String name, byte[] content) {
    throw refused(name);
  }

  private UnsupportedOperationException refused(String name) {
    return new UnsupportedOperationException(directory.resolve(name) + " is open for reading only");
  }

  /** Closes every file that was opened. */
  @Override
  public void close() throws IOException {
    for (FileChannel channel : opened) {
      channel.close();
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import io.tapdb.engine.io.FileTrees;
import io.tapdb.engine.store.Checkpoint;
import io.tapdb.engine.store.EntriesFile;
import io.tapdb.engine.store.StableSnapshot;
import io.tapdb.oplog.OpTime;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A checkpoint in its own directory, which is deleted when it is closed. */
final class DirectoryCheckpoint implements Checkpoint {
  private static final int BUFFER_BYTES = 1 << 20;

  private final long id;
  private final Path directory;
  private final String format;
  private final OpTime at;
  private final List<FileInfo> files = new ArrayList<>();

  DirectoryCheckpoint(long id, Path directory, String format, OpTime at) throws IOException {
    this.id = id;
    this.directory = directory;
    this.format = format;
    this.at = at;
    for (Path file : StoreDirectories.list(directory)) {
      files.add(new FileInfo(file.getFileName().toString(), Files.size(file)));
    }
  }

  /** Writes all entries of a state into a new directory. */
  static Checkpoint ofEntries(long id, StableSnapshot snapshot, Path directory) throws IOException {
    Files.createDirectories(directory);
    try (OutputStream out =
        new BufferedOutputStream(
            Files.newOutputStream(directory.resolve(EntriesFile.NAME)), BUFFER_BYTES)) {
      EntriesFile.write(snapshot, out);
    } catch (IOException | StoreDamagedException failure) {
      FileTrees.delete(directory);
      throw failure;
    }
    return new DirectoryCheckpoint(id, directory, EntriesFile.FORMAT, snapshot.flushed());
  }

  @Override
  public long id() {
    return id;
  }

  @Override
  public OpTime at() {
    return at;
  }

  @Override
  public String format() {
    return format;
  }

  @Override
  public List<FileInfo> files() {
    return List.copyOf(files);
  }

  @Override
  public int read(String name, long offset, byte[] into, int from, int length) throws IOException {
    int read =
        StoreDirectories.read(
            StoreDirectories.file(directory, name), offset, ByteBuffer.wrap(into, from, length));
    if (read < length
        && files.stream()
            .anyMatch(each -> each.name().equals(name) && each.length() > offset + read)) {
      throw new IOException("the file " + name + " has become shorter");
    }
    return read;
  }

  @Override
  public void close() throws IOException {
    FileTrees.delete(directory);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.io;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.sort.KeyedDoc;
import io.tapdb.document.sort.Scratch;
import io.tapdb.document.sort.Spill;
import io.tapdb.invariant.io.LargeBuffers;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Sorted runs and scratch space in temporary files of a directory, deleted when they are closed.
 */
public final class FileSpill implements Spill {
  private static final int BUFFER_BYTES = 1 << 16;

  private final Path directory;

  public FileSpill(Path directory) {
    this.directory = directory;
  }

  @Override
  public KeyedRows write(KeyedRows rows) {
    Path file = null;
    try {
      file = Files.createTempFile(directory, "sort-", ".run");
      // not truncated: ext4 would write all of it when it is closed, ahead of the oplog's next sync
      try (DataOutputStream out =
          new DataOutputStream(
              new BufferedOutputStream(
                  Files.newOutputStream(file, StandardOpenOption.WRITE), BUFFER_BYTES))) {
        for (KeyedDoc row = rows.next(); row != null; row = rows.next()) {
          write(out, row);
        }
      }
      return new Run(file);
    } catch (IOException failure) {
      delete(file);
      throw noRoom(failure);
    } catch (RuntimeException interrupted) {
      delete(file);
      throw interrupted;
    }
  }

  private static void write(DataOutputStream out, KeyedDoc row) throws IOException {
    Doc document = Metadata.pack(row.document());
    out.writeInt(row.key().length);
    out.write(row.key());
    out.writeInt(document.length());
    out.write(document.bytes(), document.offset(), document.length());
  }

  @Override
  public Scratch scratch() {
    Path file = null;
    try {
      file = Files.createTempFile(directory, "window-", ".rows");
      return new ScratchFile(file, new RandomAccessFile(file.toFile(), "rw"));
    } catch (IOException failure) {
      delete(file);
      throw noRoom(failure);
    }
  }

  private static TapdbException noRoom(IOException failure) {
    return new TapdbException(
        ErrorCode.OUT_OF_DISK_SPACE,
        "the sort could not use the disk: "
            + failure.getMessage()
            + "; sort fewer documents or use an index");
  }

  private static void delete(Path file) {
    if (file != null && !file.toFile().delete()) {
      // the file is in a directory that is emptied at the next start
      file.toFile().deleteOnExit();
    }
  }

  private static final class Run implements KeyedRows {
    private final Path file;
    private final DataInputStream in;

    Run(Path file) throws IOException {
      this.file = file;
      this.in =
          new DataInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES));
    }

    @Override
    public KeyedDoc next() {
      try {
        byte[] key = LargeBuffers.allocate(in.readInt());
        in.readFully(key);
        byte[] document = LargeBuffers.allocate(in.readInt());
        in.readFully(document);
        return new KeyedDoc(key, Metadata.unpack(new Doc(document)));
      } catch (EOFException end) {
        return null;
      } catch (IOException failure) {
        throw noRoom(failure);
      }
    }

    @Override
    public long heldBytes() {
      return BUFFER_BYTES;
    }

    @Override
    public void close() {
      try {
        in.close();
      } catch (IOException failure) {
        throw noRoom(failure);
      } finally {
        delete(file);
      }
    }
  }

  private record ScratchFile(Path file, RandomAccessFile content) implements Scratch {
    @Override
    public void append(byte[] bytes, int offset, int length) {
      try {
        content.seek(content.length());
        content.write(bytes, offset, length);
      } catch (IOException failure) {
        throw noRoom(failure);
      }
    }

    @Override
    public byte[] read(long position, int length) {
      try {
        byte[] bytes = LargeBuffers.allocate(length);
        content.seek(position);
        content.readFully(bytes);
        return bytes;
      } catch (IOException failure) {
        throw noRoom(failure);
      }
    }

    @Override
    public void close() {
      try {
        content.close();
      } catch (IOException failure) {
        throw noRoom(failure);
      } finally {
        delete(file);
      }
    }
  }
}

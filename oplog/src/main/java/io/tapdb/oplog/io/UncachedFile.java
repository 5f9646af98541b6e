// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog.io;

import io.tapdb.oplog.LogFile;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A file that is read from the disk itself, where the file system can do that. The page cache
 * neither answers for it, which would hide damage, nor loses pages to it.
 */
public final class UncachedFile implements LogFile {
  private static final int MAX_BLOCK_BYTES = 128 << 10;
  private static final int BUFFER_BYTES = 2 * MAX_BLOCK_BYTES;

  /** One for all files, since only a collection frees it. It is its own lock. */
  private static final ByteBuffer BUFFER =
      ByteBuffer.allocateDirect(BUFFER_BYTES + MAX_BLOCK_BYTES).alignedSlice(MAX_BLOCK_BYTES);

  private final FileChannel channel;
  private final long size;
  private final int blockBytes;

  private UncachedFile(FileChannel channel, int blockBytes) throws IOException {
    this.channel = channel;
    this.size = channel.size();
    this.blockBytes = blockBytes;
  }

  /** Opens a file for reading. */
  public static UncachedFile open(Path path) throws IOException {
    try {
      long block = Files.getFileStore(path).getBlockSize();
      if (Long.bitCount(block) == 1 && block <= MAX_BLOCK_BYTES) {
        return new UncachedFile(
            FileChannel.open(path, StandardOpenOption.READ, direct()), (int) block);
      }
    } catch (IOException | UnsupportedOperationException | ReflectiveOperationException refused) {
      // any reason but the lack of direct reads is met again below
    }
    return new UncachedFile(FileChannel.open(path), 1);
  }

  /** The compiler warns of any mention of this class. */
  private static OpenOption direct() throws ReflectiveOperationException {
    return (OpenOption)
        Class.forName("com.sun.nio.file.ExtendedOpenOption").getField("DIRECT").get(null);
  }

  /** The content of a small file. */
  public static byte[] readAll(Path path) throws IOException {
    try (UncachedFile file = open(path)) {
      byte[] content = new byte[Math.toIntExact(file.size())];
      file.read(0, content, 0, content.length);
      return content;
    }
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public void read(long position, byte[] into, int offset, int length) throws IOException {
    for (int done = 0; done < length; ) {
      int before = (int) ((position + done) % blockBytes);
      int wanted = Math.min(length - done, BUFFER_BYTES - before);
      synchronized (BUFFER) {
        BUFFER.clear().limit(Math.ceilDiv(before + wanted, blockBytes) * blockBytes);
        int got = Math.min(wanted, channel.read(BUFFER, position + done - before) - before);
        if (got <= 0) {
          throw new EOFException("the file ends before byte " + (position + length));
        }
        BUFFER.get(before, into, offset + done, got);
        done += got;
      }
    }
  }

  /** Its bytes from the beginning; each read goes to the disk. */
  public InputStream stream() {
    return new InputStream() {
      private long position;

      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
      }

      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        int count = (int) Math.min(length, size - position);
        UncachedFile.this.read(position, into, offset, count);
        position += count;
        return count == 0 && length > 0 ? -1 : count;
      }
    };
  }

  @Override
  public void write(long position, byte[] from, int offset, int length) {
    throw new UnsupportedOperationException("the file is open for reading only");
  }

  /** Does nothing, since nothing is written. */
  @Override
  public void force() {}

  @Override
  public void close() throws IOException {
    channel.close();
  }
}

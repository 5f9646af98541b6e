// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.zip.GZIPInputStream;

/**
 * A file to import, compressed or not according to its name, that reports how much has been read.
 * It can be read twice, even if it is a pipe.
 */
final class InputFile implements AutoCloseable {
  /** Standard input. */
  static final String STANDARD = "-";

  /** How much of a pipe is kept in memory; more than {@link TextInput} needs for an encoding. */
  static final int HEAD = 2 << 20;

  private static final int BUFFER = 1 << 16;

  private final String name;
  private final InputStream raw;

  /** The file itself or the copy of a pipe; null for a pipe without a copy. */
  private SeekableByteChannel file;

  /** The beginning of a pipe without a copy, once it is kept. */
  private byte[] head;

  private boolean isHeadAll;
  private InputStream content;
  private long size = -1;
  private volatile long read;

  private InputFile(String name, InputStream raw) {
    this.name = name;
    this.raw = raw;
  }

  static InputFile open(String name) throws IOException {
    if (name.equals(STANDARD)) {
      return ofPipe(name, System.in);
    }
    Path path = Path.of(name);
    if (!Files.isRegularFile(path)) {
      return ofPipe(name, Files.newInputStream(path));
    }
    SeekableByteChannel file = Files.newByteChannel(path);
    InputFile input = new InputFile(name, Channels.newInputStream(file));
    input.file = file;
    input.size = file.size();
    return input;
  }

  /** What can be read only once. */
  static InputFile ofPipe(String name, InputStream pipe) {
    return new InputFile(name, pipe);
  }

  static boolean isCompressed(String name) {
    return name.toLowerCase(Locale.ROOT).endsWith(".gz");
  }

  /** The content, from where reading has got to. */
  InputStream content() throws IOException {
    if (content == null) {
      begin(raw);
    }
    return content;
  }

  private void begin(InputStream bytes) throws IOException {
    read = 0;
    InputStream counted = new BufferedInputStream(new Counted(bytes), BUFFER);
    content =
        isCompressed(name)
            ? new BufferedInputStream(new GZIPInputStream(counted, BUFFER))
            : counted;
  }

  /**
   * Prepares for {@link #rewind}, before anything is read.
   *
   * @param whole whether the first pass needs all of a long pipe, which is then copied to a
   *     temporary file; otherwise that pass ends with the last line of the {@link #HEAD}
   */
  void keep(boolean whole) throws IOException {
    if (file != null) {
      return;
    }
    byte[] start = raw.readNBytes(HEAD);
    isHeadAll = start.length < HEAD;
    if (whole && !isHeadAll) {
      copy(start);
      rewind();
    } else {
      head = start;
      begin(new ByteArrayInputStream(head, 0, isHeadAll ? head.length : endOfLines(head)));
    }
  }

  private static int endOfLines(byte[] text) {
    int end = text.length;
    while (end > 0 && text[end - 1] != '\n' && text[end - 1] != '\r') {
      end--;
    }
    return end == 0 ? text.length : end;
  }

  /** Only its owner can read the copy, and on Unix it has no name once it is open. */
  private void copy(byte[] start) throws IOException {
    try {
      file =
          Files.newByteChannel(
              Files.createTempFile("tapdb-import", null),
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              StandardOpenOption.DELETE_ON_CLOSE);
      OutputStream out = Channels.newOutputStream(file);
      out.write(start);
      raw.transferTo(out);
      size = file.size();
    } catch (IOException failed) {
      throw new IOException(
          String.format(
              Locale.ROOT,
              "it cannot be copied to %s to see how it writes numbers (%s); with --decimal , or --decimal . it needs no copy",
              System.getProperty("java.io.tmpdir"),
              failed.getMessage()),
          failed);
    }
  }

  /** Goes back to the beginning, after {@link #keep}. */
  void rewind() throws IOException {
    if (content != null) {
      content.close();
    }
    if (file != null) {
      begin(Channels.newInputStream(file.position(0)));
    } else {
      InputStream start = new ByteArrayInputStream(head);
      begin(isHeadAll ? start : new SequenceInputStream(start, raw));
    }
  }

  /** Size of the file, or -1 if unknown. */
  long size() {
    return size;
  }

  /** Number of bytes read so far in this pass. */
  long read() {
    return read;
  }

  @Override
  public void close() throws IOException {
    Closeable copy = file;
    Closeable pass = content;
    try (raw;
        copy;
        pass) {
      content = null;
    }
  }

  /** Counts bytes, and leaves their source open for another pass. */
  private final class Counted extends FilterInputStream {
    private long count;

    Counted(InputStream in) {
      super(in);
    }

    @Override
    public int read() throws IOException {
      int c = super.read();
      count += c < 0 ? 0 : 1;
      read = count;
      return c;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      int got = super.read(into, offset, length);
      count += Math.max(0, got);
      read = count;
      return got;
    }

    @Override
    public void close() {}
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.dump;

import io.tapdb.document.bson.BsonCheck;
import io.tapdb.document.bson.Doc;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Reads documents that follow each other in a file, and checks their structure. */
final class BsonStream implements Closeable {
  private static final int BUFFER_BYTES = 64 << 10;

  /** An oplog entry may be a little larger than a document. */
  private static final int MAX_BYTES = 17 << 20;

  private static final int NESTING = 200;

  private final InputStream in;
  private final String name;
  private long position;

  /** Takes over a stream; {@code name} is what errors call it. */
  BsonStream(InputStream in, String name) {
    this.in = new BufferedInputStream(in, BUFFER_BYTES);
    this.name = name;
  }

  /** The content of a file, which is compressed if its name says so. */
  static InputStream open(Path file) throws IOException {
    InputStream in = Files.newInputStream(file);
    return file.toString().endsWith(".gz") ? unzipped(in, file.toString()) : in;
  }

  static InputStream unzipped(InputStream in, String name) throws IOException {
    try {
      return new GZIPInputStream(in, BUFFER_BYTES);
    } catch (EOFException | ZipException malformed) {
      in.close();
      throw new IOException(name + " is damaged: it does not begin as gzip does", malformed);
    }
  }

  /** Passes on all documents of a file. */
  static void read(Path file, Dump.Sink sink) throws IOException {
    try (BsonStream stream = new BsonStream(open(file), file.toString())) {
      while (!stream.isAtEnd()) {
        sink.accept(stream.document(stream.int32()));
      }
    }
    sink.end();
  }

  boolean isAtEnd() throws IOException {
    in.mark(1);
    boolean isAtEnd = !fill(new byte[1], 0);
    in.reset();
    return isAtEnd;
  }

  int int32() throws IOException {
    return ByteBuffer.wrap(filled(new byte[Integer.BYTES], 0))
        .order(ByteOrder.LITTLE_ENDIAN)
        .getInt();
  }

  /** The document whose length has just been read. */
  Doc document(int length) throws IOException {
    if (length < Doc.EMPTY.length() || length > MAX_BYTES) {
      throw damaged("no document has " + length + " bytes");
    }
    byte[] bytes =
        ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN).putInt(length).array();
    String problem = BsonCheck.problem(filled(bytes, Integer.BYTES), 0, length, NESTING);
    if (problem != null) {
      throw damaged(problem);
    }
    return new Doc(bytes);
  }

  private byte[] filled(byte[] bytes, int from) throws IOException {
    if (!fill(bytes, from)) {
      throw cutOff();
    }
    position += bytes.length - from;
    return bytes;
  }

  private boolean fill(byte[] bytes, int from) throws IOException {
    try {
      return in.readNBytes(bytes, from, bytes.length - from) == bytes.length - from;
    } catch (EOFException early) {
      throw cutOff();
    } catch (ZipException malformed) {
      throw damaged(malformed.getMessage());
    }
  }

  IOException cutOff() {
    return new IOException(name + " is cut off after byte " + position + " of its content");
  }

  IOException damaged(String problem) {
    return new IOException(
        name + " is damaged near byte " + position + " of its content: " + problem);
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
